package io.ringkv.coordinator.core.loss;

import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.metadata.MetadataRecord.LossAccepted;
import io.ringkv.coordinator.core.metadata.Target;
import io.ringkv.coordinator.core.placement.PlacedSlots;
import io.ringkv.hashing.Shards;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;

/**
 * Builds new replica sets for slots that have lost a majority of their stores. The same nodes stay in the set, with
 * their current disks, except for nodes that leave the cluster. A surviving store becomes primary if there is one.
 */
final class ReplacementReplicaSets {
    private final View view;
    private final NodeStates nodeStates;
    private final Target target;
    private final IntFunction<List<Disk>> survivors;
    private final PlacedSlots placed;

    /**
     * @param target the nodes on which data belongs from then on
     * @param survivors returns the surviving stores of a slot's replica sets
     */
    ReplacementReplicaSets(
            View view, NodeStates nodeStates, Target target, IntFunction<List<Disk>> survivors) {
        this.view = view;
        this.nodeStates = nodeStates;
        this.target = target;
        this.survivors = survivors;
        this.placed = PlacedSlots.compute(target, view.virtualNodes());
    }

    /** Returns the new replica sets of all slots that can restart now. */
    List<LossAccepted.ReplacementSlots> of(SlotSet slots) {
        Map<LossAccepted.ReplacementSet, BitSet> slotsBySet = new LinkedHashMap<>();
        slots.forEach(slot -> {
            LossAccepted.ReplacementSet newSet = of(slot);
            if (newSet != null) {
                slotsBySet
                        .computeIfAbsent(newSet, key -> new BitSet(SlotSet.SLOTS))
                        .set(slot);
            }
        });
        List<LossAccepted.ReplacementSlots> result = new ArrayList<>();
        slotsBySet.forEach((newSet, slotBits) ->
                result.add(new LossAccepted.ReplacementSlots(newSet, SlotSet.of(slotBits))));
        return result;
    }

    /** Returns null if no store that could be the slot's primary is present. */
    private LossAccepted.@Nullable ReplacementSet of(int slot) {
        List<Disk> stores = survivors.apply(slot);
        List<Disk> voters = sameNodes(slot, stores);
        if (voters.isEmpty()) {
            voters = fromTarget(slot);
        }
        // The surviving stores may belong to an earlier replica set only. They then serve the slot
        // again, and it moves once more.
        if (!stores.isEmpty() && Collections.disjoint(voters, stores)) {
            voters = onePerNode(stores);
        }
        String primary = voters.stream()
                .filter(voter -> stores.isEmpty() || stores.contains(voter))
                .filter(voter -> nodeStates.isPresent(view, voter))
                .map(Disk::node)
                .findFirst()
                .orElse(null);
        return primary == null ? null : new LossAccepted.ReplacementSet(voters, stores, primary);
    }

    /** Two shards of a node have a store of the slot while it moves between them. */
    private static List<Disk> onePerNode(List<Disk> stores) {
        Map<String, Disk> byNode = new LinkedHashMap<>();
        stores.forEach(store -> byNode.putIfAbsent(Shards.nodeOf(store.node()), store));
        return List.copyOf(byNode.values());
    }

    private List<Disk> sameNodes(int slot, List<Disk> stores) {
        Assignment assignment = Objects.requireNonNull(view.assignment(slot));
        List<Disk> voters = new ArrayList<>();
        for (Disk voter : assignment.voters()) {
            Member member = view.member(voter.node());
            Disk currentDisk = member == null ? voter : new Disk(voter.node(), member.dataId());
            if (stores.contains(currentDisk) || !target.isLeaving(currentDisk.node())) {
                voters.add(currentDisk);
            }
        }
        return voters;
    }

    /** Returns the target's replica set for a slot that has lost all its stores and nodes. */
    private List<Disk> fromTarget(int slot) {
        List<Disk> voters = new ArrayList<>();
        for (String id : placed.of(slot)) {
            Member member = view.member(id);
            if (member != null && member.isUp()) {
                voters.add(new Disk(id, member.dataId()));
            }
        }
        return voters;
    }
}
