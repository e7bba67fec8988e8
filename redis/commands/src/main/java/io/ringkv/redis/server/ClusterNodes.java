package io.ringkv.redis.server;

import io.ringkv.hashing.Digests;
import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A view as clients of a Redis Cluster see it: this node, and every node that is the primary of some slots. This node also
 * claims the slots of nodes that have no port for such clients, and forwards their requests. If one node has all slots, its
 * replicas are listed too, because a client that knows no other node could not find the next primary.
 *
 * @param all sorted by the nodes' own ids
 */
record ClusterNodes(long epoch, List<Node> all) {
    /** Consecutive slots, both ends included. */
    record Range(int from, int to) {
        int size() {
            return to - from + 1;
        }
    }

    /**
     * One node.
     *
     * @param id in the format of Redis
     * @param port for clients in cluster mode
     * @param nodePort where nodes talk to each other
     * @param isSelf whether this is the node that the client is connected to
     * @param primary the id of the node whose replica it is; null for a primary
     */
    record Node(
            String id,
            String host,
            int port,
            int nodePort,
            boolean isUp,
            boolean isSelf,
            @Nullable String primary,
            List<Range> slots) {
        int slotCount() {
            return slots.stream().mapToInt(Range::size).sum();
        }
    }

    /** Parses a node's reply to {@code GET_VIEW}. Returns null if the node is in no cluster yet. */
    static @Nullable ClusterNodes of(Reply reply) {
        byte[] text = reply.block();
        View view = text == null ? View.none() : ViewCodec.decode(text);
        String self = String.valueOf(reply.field("node"));
        Map<String, Member> listed = new TreeMap<>();
        for (Member member : view.members()) {
            if (member.id().equals(self)) {
                int port = (int) reply.longField("cluster-port", 0);
                listed.put(self, member.withState(MemberState.UP).withClusterPort(port));
            } else if (member.clusterPort() != 0 && member.state() != MemberState.REMOVED) {
                listed.put(member.id(), member);
            }
        }
        if (!listed.containsKey(self)) {
            return null;
        }
        Map<String, BitSet> slots = slots(view, listed, self);
        Map<String, String> primaries = primariesOfReplicas(view, slots.keySet());
        return new ClusterNodes(
                view.epoch(),
                // A client sends KEYS to every listed node, and fails if one is gone.
                // It refreshes its node list only after a command for one of that node's slots.
                listed.values().stream()
                        .filter(member -> member.id().equals(self)
                                || slots.containsKey(member.id())
                                || member.isUp() && primaries.containsKey(member.id()))
                        .map(member -> node(
                                member,
                                member.id().equals(self),
                                primaries.get(member.id()),
                                slots.getOrDefault(member.id(), new BitSet())))
                        .toList());
    }

    private static Map<String, BitSet> slots(View view, Map<String, Member> listed, String self) {
        Map<String, BitSet> slots = new TreeMap<>();
        for (View.AssignedSlots assigned : view.assignedSlots()) {
            String primary = assigned.assignment().primary();
            String server = listed.containsKey(primary) ? primary : self;
            SlotSet hashSlots = assigned.slots().intersection(SlotSet.HASH_SLOTS);
            if (!hashSlots.isEmpty()) {
                hashSlots.addTo(slots.computeIfAbsent(server, node -> new BitSet(Slots.COUNT)));
            }
        }
        return slots;
    }

    private static Map<String, String> primariesOfReplicas(View view, Set<String> servers) {
        Map<String, String> primaries = new TreeMap<>();
        Assignment any = view.assignment(0);
        if (servers.size() == 1 && any != null) {
            String primary = servers.iterator().next();
            any.voters().forEach(voter -> primaries.put(voter.node(), idOf(primary)));
            primaries.remove(primary);
        }
        return primaries;
    }

    /** Returns the node, followed by its replicas. */
    List<Node> withReplicas(Node node) {
        return Stream.concat(
                        Stream.of(node),
                        all.stream().filter(other -> node.id().equals(other.primary())))
                .toList();
    }

    private static Node node(
            Member member, boolean isSelf, @Nullable String primary, BitSet slots) {
        List<Range> ranges = new ArrayList<>();
        for (int from = slots.nextSetBit(0); from >= 0; ) {
            int end = slots.nextClearBit(from);
            ranges.add(new Range(from, end - 1));
            from = slots.nextSetBit(end);
        }
        return new Node(
                idOf(member.id()),
                member.host(),
                member.clusterPort(),
                member.port(),
                member.isUp(),
                isSelf,
                primary,
                ranges);
    }

    /** Returns an id in the format of Redis: 40 hexadecimal digits, always the same for a node. */
    static String idOf(String node) {
        return Digests.sha1Hex(node.getBytes(StandardCharsets.UTF_8));
    }
}
