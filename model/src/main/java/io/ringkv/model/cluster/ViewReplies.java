package io.ringkv.model.cluster;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;

import java.util.stream.Collectors;

/** The replies that any process builds from its view, so that they are worded the same everywhere. */
public final class ViewReplies {
    private ViewReplies() {}

    /** {@code GET_VIEW}: returns only the epoch if the client's view is up to date. */
    public static Reply view(View view, long ifNewer) {
        Reply reply = Reply.ok().with("epoch", view.epoch());
        return view.epoch() > ifNewer ? reply.withBlock(ViewCodec.encode(view)) : reply;
    }

    /** A node's reply to a verb that only coordinators serve. It lists the known coordinators. */
    public static Reply coordinatorOnlyError(View view, Verb verb) {
        String known = view.coordinators().stream()
                .map(Coordinator::address)
                .collect(Collectors.joining(" or "));
        return Reply.error(
                ErrorCode.UNSUPPORTED,
                verb + " is not served by a storage node; ask a coordinator"
                        + (known.isEmpty() ? "" : ": " + known));
    }

    /** {@code LIST_NODES}: one item for each node. */
    public static Reply nodes(View ofShards) {
        View view = ofShards.byNode();
        Reply reply = Reply.ok();
        for (Member m : view.members()) {
            Load load = Load.of(view, m.id());
            reply = reply.withItem(Item.of("NODE", m.id(), m.address())
                    .with("zone", word(m.zone()))
                    .with("weight", m.weight())
                    .with("state", m.state().name())
                    .with("slots", load.slots)
                    .with("comes", load.incoming)
                    .with("goes", load.outgoing)
                    .with("primaries", load.primaries)
                    .with("store", m.suspect() ? "doubtful" : "whole"));
        }
        return reply.with("epoch", view.epoch()).with("nodes", view.members().size());
    }

    /** A node's slot counts: as a voter, incoming and outgoing by pending replica sets, and as the primary. */
    private record Load(int slots, int incoming, int outgoing, int primaries) {
        static Load of(View view, String node) {
            int slots = 0;
            int incoming = 0;
            int outgoing = 0;
            int primaries = 0;
            for (View.AssignedSlots group : view.assignedSlots()) {
                Assignment assignment = group.assignment();
                int slotCount = group.slots().size();
                boolean isVoter = assignment.voter(node) != null;
                boolean willBeVoter = assignment.next().isEmpty()
                        ? isVoter
                        : Disk.nodes(assignment.next()).contains(node);
                slots += isVoter ? slotCount : 0;
                incoming += willBeVoter && !isVoter ? slotCount : 0;
                outgoing += isVoter && !willBeVoter ? slotCount : 0;
                primaries += assignment.primary().equals(node) ? slotCount : 0;
            }
            return new Load(slots, incoming, outgoing, primaries);
        }
    }

    /** {@code GET_NODES_FOR_KEY}: the primary first, then the replicas in ring order. */
    public static Reply nodesFor(View ofShards, int slot) {
        View view = ofShards.byNode();
        Assignment assignment = view.assignment(slot);
        if (assignment == null && view.formed()) {
            return Reply.error(
                    ErrorCode.UNAVAILABLE, "this slot is about to be assigned; try again");
        }
        if (assignment == null) {
            return Reply.error(
                    ErrorCode.UNAVAILABLE,
                    "the cluster has not formed yet: too few nodes have registered, or some are still joining;"
                            + " start more nodes, or wait for --form-after");
        }
        Reply reply = Reply.ok();
        Member primary = view.member(assignment.primary());
        if (primary != null) {
            reply = reply.withItem(nodeItem("PRIMARY", primary));
        }
        for (Disk voter : assignment.voters()) {
            Member member = view.member(voter.node());
            if (member != null && !voter.node().equals(assignment.primary())) {
                reply = reply.withItem(nodeItem("REPLICA", member));
            }
        }
        for (Disk learner : assignment.learners()) {
            Member member = view.member(learner.node());
            if (member != null) {
                reply = reply.withItem(nodeItem("LEARNER", member));
            }
        }
        return reply.with("epoch", view.epoch()).with("slot", slot);
    }

    private static Item nodeItem(String role, Member member) {
        return Item.of(role, member.id(), member.address())
                .with("zone", word(member.zone()))
                .with("state", member.state().name());
    }

    private static String word(String text) {
        return text.isEmpty() ? "-" : text;
    }
}
