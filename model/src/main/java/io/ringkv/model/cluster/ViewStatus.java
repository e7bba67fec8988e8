package io.ringkv.model.cluster;

import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The health of the whole cluster, with reasons, computed from a view. Every process can give this reply. */
public final class ViewStatus {
    private static final String SUSPECT_STORE_REASON =
            "its store may lack its newest writes, after a power failure or a restore from an older disk image;"
                    + " it is being brought in sync";

    private ViewStatus() {}

    /** What the replying process knows beyond the view. */
    public interface LocalKnowledge {
        /** False for a node that is UP in the view, but that the replying process cannot reach. */
        boolean reaches(Member member);

        /** Returns those of the assigned slots in which the member's store may lack its newest writes. */
        default SlotSet suspectSlotsOf(Member member, View.AssignedSlots assigned) {
            return member.suspect() ? assigned.slots() : SlotSet.NONE;
        }

        /** False for a running primary that, as far as is known, reaches too few of the voters. */
        boolean canServe(Assignment assignment);

        /** Returns any other problem of a node, or null. */
        @Nullable
        String problemOf(Member member);

        /** Returns the number of slots that are not served, though their replica set has a majority and a primary. */
        int blockedSlots();

        /** Returns the problems that concern neither nodes nor slots. */
        List<Item> otherReasons();
    }

    /** {@code STATUS}: first the slots without enough replicas, then each node that has a problem. */
    public static Reply of(View view, LocalKnowledge local) {
        int underReplicated = 0;
        int unavailable = local.blockedSlots();
        long wanted = Math.min(view.replicas(), nodes(view));
        for (View.AssignedSlots assigned : view.assignedSlots()) {
            Assignment assignment = assigned.assignment();
            int voters = assignment.voters().size();
            underReplicated +=
                    slotsWithFewerVoters(Math.max(voters, wanted), view, assigned, local);
            unavailable += hasLivePrimary(view, assignment, local)
                    ? slotsWithFewerVoters(Majority.of(voters), view, assigned, local)
                    : assigned.slots().size();
        }
        List<Item> reasons = reasons(view, underReplicated, unavailable, local);
        String health = !view.formed() || unavailable > 0
                ? "UNAVAILABLE"
                : reasons.isEmpty() ? "HEALTHY" : "DEGRADED";
        Reply reply = Reply.ok();
        List<Item> items = new ArrayList<>(reasons);
        items.addAll(firstOfEachNode(view.members().stream()
                .filter(member -> view.formed() && isNew(view, member, local))
                .map(member -> item(
                        "NOTE",
                        member,
                        "is joining at " + member.address() + ", and has no slots yet"))));
        items.addAll(notes(view));
        return reply.withItems(items)
                .with("health", health)
                .with("cluster", view.clusterId())
                .with("name", view.clusterName())
                .with("epoch", view.epoch())
                .with("nodes", nodes(view))
                .with("replicas", view.replicas())
                .with("under-replicated", underReplicated)
                .with("unavailable", unavailable);
    }

    /** Whether the primary's incarnation that the term belongs to is running, and can serve. */
    private static boolean hasLivePrimary(View view, Assignment assignment, LocalKnowledge local) {
        Member primary = view.member(assignment.primary());
        return primary != null
                && primary.state() != MemberState.DOWN
                && primary.incarnation() == assignment.primaryIncarnation()
                && local.reaches(primary)
                && local.canServe(assignment);
    }

    /** Returns how many of these slots have fewer than the needed number of live voters whose store is not suspect. */
    private static int slotsWithFewerVoters(
            long needed, View view, View.AssignedSlots assigned, LocalKnowledge local) {
        List<SlotSet> suspectSlotsOf = new ArrayList<>();
        for (Disk voter : assigned.assignment().voters()) {
            Member holder = view.holder(voter);
            if (holder != null && holder.isUp() && local.reaches(holder)) {
                suspectSlotsOf.add(local.suspectSlotsOf(holder, assigned));
            }
        }
        if (suspectSlotsOf.size() < needed) {
            return assigned.slots().size();
        }
        return suspectSlotsOf.stream().allMatch(SlotSet::isEmpty)
                ? 0
                : assigned.slots()
                        .count(slot -> suspectSlotsOf.stream()
                                        .filter(suspectSlots -> !suspectSlots.contains(slot))
                                        .count()
                                < needed);
    }

    private static long nodes(View view) {
        return view.byNode().members().stream()
                .filter(member -> member.state() != MemberState.REMOVED)
                .count();
    }

    private static List<Item> reasons(
            View view, int underReplicated, int unavailable, LocalKnowledge local) {
        List<Item> reasons = new ArrayList<>();
        if (!view.formed()) {
            reasons.addAll(local.otherReasons());
            if (reasons.isEmpty() || !view.isNone()) {
                reasons.add(Item.of("REASON")
                        .with("forming", "yes")
                        .withText("the cluster has not formed: "
                                + view.byNode().members().size() + " of "
                                + view.replicas() + " nodes have registered"));
            }
            return reasons;
        }
        if (unavailable > 0) {
            reasons.add(
                    slots(
                            unavailable,
                            "these slots lack a majority of their replicas, or a primary that can reach a majority"));
        }
        if (underReplicated > 0) {
            reasons.add(slots(
                    underReplicated, "these slots have fewer live replicas than they should"));
        }
        reasons.addAll(local.otherReasons());
        reasons.addAll(firstOfEachNode(view.members().stream()
                .filter(member ->
                        member.state() != MemberState.REMOVED && !isNew(view, member, local))
                .flatMap(member -> Stream.ofNullable(problemOf(member, local))
                        .map(problem -> item("REASON", member, problem)))));
        return reasons;
    }

    private static @Nullable String problemOf(Member member, LocalKnowledge local) {
        String localProblem = local.problemOf(member);
        if (!member.isUp()) {
            return "is " + member.state() + " at " + member.address()
                    + (localProblem == null ? "" : "; " + localProblem);
        }
        return member.suspect() ? SUSPECT_STORE_REASON : localProblem;
    }

    /** The shards of a node mostly have the same problem. */
    private static List<Item> firstOfEachNode(Stream<Item> items) {
        Map<String, Item> byNode = new LinkedHashMap<>();
        items.forEach(item -> byNode.putIfAbsent(item.field("node"), item));
        return List.copyOf(byNode.values());
    }

    /** Whether the member is joining without a problem, and no slot depends on it. */
    private static boolean isNew(View view, Member member, LocalKnowledge local) {
        return member.state() == MemberState.JOINING
                && local.problemOf(member) == null
                && view.assignedSlots().stream()
                        .allMatch(assigned -> assigned.assignment().voter(member.id()) == null);
    }

    /** Returns notes about a state that is not a fault, but may be unintended. */
    private static List<Item> notes(View view) {
        long nodes = nodes(view);
        if (view.formed() && view.replicas() == 1 && nodes > 1) {
            return List.of(Item.of("NOTE")
                    .withText("the cluster has " + nodes + " nodes, but every key has only one"
                            + " replica, and is lost with its node's disk; to replicate the keys:"
                            + " kv set-replicas " + Math.min(nodes, 3)));
        }
        if (!view.formed() || nodes >= view.replicas()) {
            return List.of();
        }
        return List.of(Item.of("NOTE")
                .withText((nodes == 1 ? "one node" : nodes + " nodes") + " for " + view.replicas()
                        + " replicas: every key has "
                        + (nodes == 1 ? "one copy" : nodes + " copies")
                        + "; start another node, or accept this with: kv set-replicas "
                        + nodes));
    }

    private static Item slots(int count, String reason) {
        return Item.of("REASON").with("slots", count).withText(reason);
    }

    private static Item item(String kind, Member member, String text) {
        return Item.of(kind)
                .with("node", member.node())
                .withText(member.shard() == 0 ? text : "shard " + member.shard() + ": " + text);
    }
}
