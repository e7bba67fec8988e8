package io.ringkv.coordinator.core.placement;

import io.ringkv.coordinator.core.metadata.Target;
import io.ringkv.hashing.Placement;
import io.ringkv.hashing.RingMember;
import io.ringkv.hashing.RingSettings;
import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The placement of all slots on the ring of some members. Slots with the same replica set are grouped. */
public final class PlacedSlots {
    private record Inputs(
            List<RingMember> members,
            int replicas,
            int virtualNodes,
            String primaryRegion,
            boolean colocated) {}

    /**
     * The last result. Forming a cluster and planning its moves need the same placement several times, and computing it
     * takes a tenth of a second in a new process.
     */
    private static volatile @Nullable PlacedSlots last;

    private final Inputs inputs;

    /** The distinct replica sets, and the index of each slot's set. */
    private final List<List<String>> replicaSets;

    private final int[] setIndexOf = new int[SlotSet.SLOTS];
    private final Map<List<String>, SlotSet> slotsOf;

    private PlacedSlots(Inputs inputs) {
        this.inputs = inputs;
        Placement spread = Placement.compute(
                        inputs.members(),
                        new RingSettings(
                                Math.max(1, inputs.replicas()),
                                inputs.virtualNodes(),
                                InitialPlacement.LOAD_BOUND))
                .preferring(inputs.primaryRegion());
        Placement placement = inputs.colocated() ? spread.colocated() : spread;
        Map<List<String>, Integer> indexes = new LinkedHashMap<>();
        for (int slot = 0; slot < SlotSet.SLOTS; slot++) {
            int next = indexes.size();
            setIndexOf[slot] =
                    indexes.computeIfAbsent(placement.replicasOf(slot), replicaSet -> next);
        }
        this.replicaSets = List.copyOf(indexes.keySet());
        this.slotsOf = Collections.unmodifiableMap(grouped(SlotSet.ALL));
    }

    public static PlacedSlots compute(
            List<RingMember> members, int replicas, int virtualNodes, boolean isColocated) {
        return compute(new Inputs(List.copyOf(members), replicas, virtualNodes, "", isColocated));
    }

    public static PlacedSlots compute(Target target, int virtualNodes) {
        return compute(new Inputs(
                target.members(),
                target.replicas(),
                virtualNodes,
                target.primaryRegion(),
                target.colocation().isColocated()));
    }

    private static PlacedSlots compute(Inputs inputs) {
        PlacedSlots placed = last;
        if (placed == null || !placed.inputs.equals(inputs)) {
            placed = new PlacedSlots(inputs);
            last = placed;
        }
        return placed;
    }

    /** Returns the nodes of a slot, the preferred primary first. */
    public List<String> of(int slot) {
        return replicaSets.get(setIndexOf[slot]);
    }

    /** Returns all slots, grouped by their nodes, with the preferred primary first. */
    public Map<List<String>, SlotSet> all() {
        return slotsOf;
    }

    /**
     * Returns these slots, grouped by their nodes, with the preferred primary first.
     *
     * @param expected the probable nodes of most of them, which speeds up the search
     */
    public Map<List<String>, SlotSet> of(SlotSet slots, List<String> expected) {
        SlotSet inExpected = slotsOf.getOrDefault(expected, SlotSet.NONE);
        SlotSet elsewhere = slots.without(inExpected);
        Map<List<String>, SlotSet> placed =
                elsewhere.isEmpty() ? new LinkedHashMap<>() : grouped(elsewhere);
        SlotSet asExpected = elsewhere.isEmpty() ? slots : slots.intersection(inExpected);
        if (!asExpected.isEmpty()) {
            placed.put(expected, asExpected);
        }
        return placed;
    }

    /**
     * Groups slots by their nodes, in the order of their lowest slots. It finds replica sets by index, because hashing
     * a list for each slot would take most of the time.
     */
    Map<List<String>, SlotSet> grouped(SlotSet slots) {
        @Nullable BitSet[] slotsBySetIndex = new @Nullable BitSet[replicaSets.size()];
        List<Integer> found = new ArrayList<>();
        slots.forEach(slot -> {
            int setIndex = setIndexOf[slot];
            BitSet slotBits = slotsBySetIndex[setIndex];
            if (slotBits == null) {
                slotBits = new BitSet(SlotSet.SLOTS);
                slotsBySetIndex[setIndex] = slotBits;
                found.add(setIndex);
            }
            slotBits.set(slot);
        });
        Map<List<String>, SlotSet> grouped = new LinkedHashMap<>();
        for (int setIndex : found) {
            BitSet slotBits = slotsBySetIndex[setIndex];
            if (slotBits != null) {
                grouped.put(replicaSets.get(setIndex), SlotSet.of(slotBits));
            }
        }
        return grouped;
    }
}
