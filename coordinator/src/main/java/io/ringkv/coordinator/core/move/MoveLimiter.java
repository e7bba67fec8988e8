package io.ringkv.coordinator.core.move;

import io.ringkv.coordinator.core.liveness.PrimarySelector;
import io.ringkv.coordinator.core.placement.PlacedSlots;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Limits how many slots move at once, because each of them has one more replica to write to. A new node's JIT compiler
 * is busy while it receives its first slots, which slows down other processes on its machine. The limit is therefore
 * lower until the node has some slots.
 */
public final class MoveLimiter {
    /** Enough to keep every node sending. */
    private static final int MOVES_MAX = 2_048;

    private static final int MOVES_WITH_NEW_NODE_MAX = 512;

    /**
     * The limit for slots that get no new replica. If the target changes during their moves, each of them needs another
     * term, so the number is limited.
     */
    private static final int MOVES_WITHOUT_TRANSFER_MAX = 4_096;

    /** A node is new if it has less than 1/8 of its future slots. A node with a replaced disk is new again. */
    private static final int NEW_NODE_DIVISOR = 8;

    private final int movesMax;
    private final int movesWithNewNodeMax;

    MoveLimiter() {
        this(MOVES_MAX, MOVES_WITH_NEW_NODE_MAX);
    }

    public MoveLimiter(int movesMax, int movesWithNewNodeMax) {
        this.movesMax = movesMax;
        this.movesWithNewNodeMax = movesWithNewNodeMax;
    }

    /**
     * Returns the first of these slots that fit into their primaries' quotas. A primary gets new moves when half of the
     * previous ones are done.
     *
     * @param withTransfer slots that need a transfer to a new replica
     * @param withoutTransfer slots whose pending replica set has only current voters
     * @param acceptsTransfers whether a node has space for transfers
     * @param isHealthy whether a node accepts all writes; slots without new replicas need nothing else
     */
    SlotSet select(
            SlotSet withTransfer,
            SlotSet withoutTransfer,
            View view,
            PlacedSlots placed,
            Predicate<String> acceptsTransfers,
            Predicate<String> isHealthy) {
        int limit = hasNewNode(view, placed) ? movesWithNewNodeMax : movesMax;
        return next(withTransfer, limit, view, countMoving(view, true, acceptsTransfers))
                .union(next(
                        withoutTransfer,
                        MOVES_WITHOUT_TRANSFER_MAX,
                        view,
                        countMoving(view, false, isHealthy)));
    }

    /**
     * Gives each primary an equal quota. One primary may be unable to reach the new replicas of its slots, and must not
     * block the others.
     */
    private static SlotSet next(
            SlotSet waiting, int limit, View view, Map<String, Integer> movingByPrimary) {
        Map<String, BitSet> slotsByPrimary = new TreeMap<>();
        view.assignedSlots()
                .forEach(assigned -> assigned.slots()
                        .addTo(slotsByPrimary.computeIfAbsent(
                                assigned.assignment().primary(),
                                node -> new BitSet(SlotSet.SLOTS))));
        slotsByPrimary.values().removeIf(slots -> !SlotSet.of(slots).intersects(waiting));
        Set<String> primaries = new TreeSet<>(slotsByPrimary.keySet());
        primaries.addAll(movingByPrimary.keySet());
        int parts = Math.max(1, primaries.size());
        int quota = (limit + parts - 1) / parts;
        BitSet next = new BitSet(SlotSet.SLOTS);
        slotsByPrimary.forEach((node, slots) -> {
            int available = quota - movingByPrimary.getOrDefault(node, 0);
            if (available >= quota / 2) {
                first(SlotSet.of(slots).intersection(waiting), available).addTo(next);
            }
        });
        return SlotSet.of(next);
    }

    /** Returns the slots with the lowest numbers. Slot numbers are unrelated to placement, so every node gets some. */
    private static SlotSet first(SlotSet slots, int count) {
        BitSet lowest = new BitSet(SlotSet.SLOTS);
        slots.addTo(lowest);
        int end = 0;
        for (int left = count; left > 0 && lowest.nextSetBit(end) >= 0; left--) {
            end = lowest.nextSetBit(end) + 1;
        }
        lowest.clear(end, SlotSet.SLOTS);
        return SlotSet.of(lowest);
    }

    /** Counts the moving slots of each primary. Slots that wait for a node that is down or unhealthy do not count. */
    private static Map<String, Integer> countMoving(
            View view, boolean withTransfer, Predicate<String> isHealthy) {
        Map<String, Integer> byPrimary = new TreeMap<>();
        view.assignedSlots().stream()
                .filter(assigned -> !assigned.assignment().next().isEmpty()
                        && assigned.assignment().learners().isEmpty() != withTransfer
                        && !PrimarySelector.lacksPrimary(view, assigned.assignment())
                        && assigned.assignment().next().stream()
                                .allMatch(
                                        voter -> view.isUp(voter) && isHealthy.test(voter.node())))
                .forEach(assigned -> byPrimary.merge(
                        assigned.assignment().primary(), assigned.slots().size(), Integer::sum));
        return byPrimary;
    }

    private static boolean hasNewNode(View view, PlacedSlots placed) {
        Map<String, Integer> currentSlots = new LinkedHashMap<>();
        for (View.AssignedSlots assigned : view.assignedSlots()) {
            assigned.assignment().voters().stream()
                    .filter(view::isUp)
                    .forEach(voter -> currentSlots.merge(
                            voter.node(), assigned.slots().size(), Integer::sum));
        }
        Map<String, Integer> targetSlots = new LinkedHashMap<>();
        placed.all()
                .forEach((nodes, slots) ->
                        nodes.forEach(node -> targetSlots.merge(node, slots.size(), Integer::sum)));
        return view.members().stream()
                .filter(member -> member.state() == MemberState.UP)
                .map(Member::id)
                .anyMatch(node -> currentSlots.getOrDefault(node, 0)
                        < targetSlots.getOrDefault(node, 0) / NEW_NODE_DIVISOR);
    }
}
