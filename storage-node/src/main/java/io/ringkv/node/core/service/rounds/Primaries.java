package io.ringkv.node.core.service.rounds;

import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.cluster.peer.ReplyOrLoss;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The nodes that are primaries of slots, including this node, and a uniform way to send a request to each. */
public final class Primaries {
    /** Handles the requests that this node sends to itself. */
    @FunctionalInterface
    public interface LocalHandler {
        void request(long now, Request subRequest, Consumer<Reply> onReply);
    }

    /** Refuses a request from a node with another view. */
    public static final Reply VIEW_CHANGED =
            Reply.error(ErrorCode.STALE_EPOCH, "the cluster view is changing; try again");

    private static final Reply UNREACHABLE = Reply.error(
            ErrorCode.UNAVAILABLE,
            "the primary of some keys cannot be reached; see the nodes with: kv status");

    private final NodeConfig config;
    private final DurableView views;
    private final Peers peers;
    private final LocalHandler local;
    private List<String> all = List.of();
    private List<String> ofDatabase0 = List.of();
    private long epoch = -1;

    public Primaries(NodeConfig config, DurableView views, Peers peers, LocalHandler local) {
        this.config = config;
        this.views = views;
        this.peers = peers;
        this.local = local;
    }

    public View view() {
        return views.view();
    }

    public long epoch() {
        return views.epoch();
    }

    /** Returns the nodes in the order of their ids; none while the cluster has not formed. */
    public List<String> all() {
        View view = views.view();
        if (!views.accepting() || !view.formed()) {
            return List.of();
        }
        if (epoch != view.epoch()) {
            epoch = view.epoch();
            all = of(SlotSet.ALL);
            ofDatabase0 = of(SlotSet.HASH_SLOTS);
        }
        return all;
    }

    public List<String> ofDatabase0() {
        return all().isEmpty() ? List.of() : ofDatabase0;
    }

    /** Returns the primaries of these slots, in the order of their ids; none while this node has no view. */
    public List<String> of(SlotSet slots) {
        Set<String> ids = new TreeSet<>();
        if (views.accepting()) {
            views.view().assignedSlots().stream()
                    .filter(assigned -> assigned.slots().intersects(slots))
                    .forEach(assigned -> ids.add(assigned.assignment().primary()));
        }
        return List.copyOf(ids);
    }

    /** Divides slots among their primaries, in the order of their ids. */
    public static Map<String, SlotSet> slotsByPrimary(View view, SlotSet slots) {
        Map<String, SlotSet> byPrimary = new TreeMap<>();
        for (View.AssignedSlots assigned : view.assignedSlots()) {
            SlotSet own = assigned.slots().intersection(slots);
            if (!own.isEmpty()) {
                byPrimary.merge(assigned.assignment().primary(), own, SlotSet::union);
            }
        }
        return byPrimary;
    }

    public List<String> of(int slot) {
        Assignment assignment = views.accepting() ? views.view().assignment(slot) : null;
        return assignment == null ? List.of() : List.of(assignment.primary());
    }

    /** Returns this shard, and the other shards of this node that are primaries. */
    public List<String> ofThisNode() {
        return Stream.concat(Stream.of(config.id()), all().stream().filter(config::isOfThisNode))
                .distinct()
                .toList();
    }

    /** Sends a request to each of these nodes. */
    public Round ask(long now, Collection<String> nodes, Function<String, Request> requests) {
        return ask(now, nodes, requests, (round, reply) -> {});
    }

    /** @param afterReply runs once the round has each reply, which may be before this returns */
    public Round ask(
            long now,
            Collection<String> nodes,
            Function<String, Request> requests,
            BiConsumer<Round, Reply> afterReply) {
        Round round = new Round(epoch(), List.copyOf(nodes));
        for (String node : round.nodes()) {
            send(now, node, requests.apply(node), reply -> {
                round.add(node, reply);
                afterReply.accept(round, reply);
            });
        }
        return round;
    }

    /** @param onReply receives the reply, or an error if the node cannot be reached */
    public void send(long now, String node, Request subRequest, Consumer<Reply> onReply) {
        if (node.equals(config.id())) {
            local.request(now, subRequest, onReply);
            return;
        }
        Peer peer = peers.get(node);
        if (peer == null || !peer.ready()) {
            onReply.accept(UNREACHABLE);
            return;
        }
        peer.sendRequest(subRequest, new ReplyOrLoss(onReply, UNREACHABLE));
    }
}
