package io.ringkv.coordinator.core.placement;

import io.ringkv.hashing.Shards;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/**
 * The work needed to get from the current replica sets to those of a placement. For each node it counts the replicas
 * that it has, gains and loses, and estimates the bytes to transfer.
 */
public final class Plan {
    /** The slot counts of one node. */
    private static final class NodeCounts {
        int current;
        int planned;
        int plannedPrimaries;
        int incoming;
        int outgoing;
    }

    private final Map<String, NodeCounts> countsByNode = new TreeMap<>();
    private final long bytesPerSecond;
    private int slots;
    private int transfers;
    private long bytes;

    /** @param slotBytes the approximate size of one replica of each slot */
    public Plan(View view, PlacedSlots placed, long bytesPerSecond, long[] slotBytes) {
        this.bytesPerSecond = bytesPerSecond;
        view.members().forEach(member -> countsOf(member.id()));
        for (View.AssignedSlots share : view.assignedSlots()) {
            Assignment current = share.assignment();
            placed.of(share.slots(), Disk.nodes(current.voters())).forEach((planned, group) -> {
                int newReplicas = add(view, current, planned, group.size());
                group.forEach(slot -> bytes += newReplicas * slotBytes[slot]);
            });
        }
    }

    /** Returns the bytes to copy, for all new replicas together. */
    public long bytes() {
        return bytes;
    }

    private NodeCounts countsOf(String id) {
        return countsByNode.computeIfAbsent(Shards.nodeOf(id), node -> new NodeCounts());
    }

    /** Counts slots with the same assignment. Returns how many new replicas each of them gets. */
    private int add(View view, Assignment current, List<String> planned, int slotCount) {
        int newReplicas = 0;
        for (String id : planned) {
            NodeCounts share = countsOf(id);
            Member member = view.member(id);
            share.planned += slotCount;
            boolean alreadyHolds =
                    member != null && current.voters().contains(new Disk(id, member.dataId()));
            share.incoming += alreadyHolds ? 0 : slotCount;
            newReplicas += alreadyHolds ? 0 : 1;
        }
        if (!planned.isEmpty()) {
            countsOf(planned.get(0)).plannedPrimaries += slotCount;
        }
        for (Disk voter : current.voters()) {
            NodeCounts share = countsOf(voter.node());
            share.current += slotCount;
            share.outgoing += planned.contains(voter.node()) ? 0 : slotCount;
        }
        slots += newReplicas > 0 ? slotCount : 0;
        transfers += newReplicas * slotCount;
        return newReplicas;
    }

    /**
     * @param slotsNeeding returns how many slots need a node, which must not be shut down permanently while there are any
     */
    public Reply addedTo(Reply reply, ToIntFunction<String> slotsNeeding) {
        for (Map.Entry<String, NodeCounts> entry : countsByNode.entrySet()) {
            NodeCounts share = entry.getValue();
            reply = reply.withItem(Item.of("NODE", entry.getKey())
                    .with("slots", share.current)
                    .with("comes", share.incoming)
                    .with("goes", share.outgoing)
                    .with("needed", slotsNeeding.applyAsInt(entry.getKey()))
                    .with("then", share.planned)
                    .with("primaries-then", share.plannedPrimaries));
        }
        Reply withTotals =
                reply.with("slots", slots).with("copies", transfers).with("bytes", bytes);
        return bytesPerSecond == 0
                ? withTotals
                : withTotals.with("seconds", bytes / bytesPerSecond);
    }
}
