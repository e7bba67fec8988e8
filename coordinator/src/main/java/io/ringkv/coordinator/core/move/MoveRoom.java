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
public final class MoveRoom {
    /** Enough to keep every node sending. */
    private static final int MOST = 2_048;

    private static final int MOST_WITH_A_NEW_NODE = 512;

    /**
     * The limit for slots that get no new replica. If the target changes during their moves, each of them needs another
     * term, so the number is limited.
     */
    private static final int MOST_WITHOUT = 4_096;

    /** A node is new if it has less than 1/8 of its future slots. A node with a replaced disk is new again. */
    private static final int NEW_PART = 8;

    private final int most;
    private final int mostWithNew;

    MoveRoom() {
        this(MOST, MOST_WITH_A_NEW_NODE);
    }

    public MoveRoom(int most, int mostWithNew) {
        this.most = most;
        this.mostWithNew = mostWithNew;
    }

    /**
     * Returns the first of these slots that fit into their primaries' quotas. A primary gets new moves when half of the
     * previous ones are done.
     *
     * @param copied slots that need a transfer to a new replica
     * @param others slots whose pending replica set has only current voters
     * @param takesCopies whether a node has space for transfers
     * @param isWell whether a node accepts all writes; slots without new replicas need nothing else
     */
    SlotSet among(
            SlotSet copied,
            SlotSet others,
            View view,
            PlacedSlots placed,
            Predicate<String> takesCopies,
            Predicate<String> isWell) {
        int atOnce = hasNewNode(view, placed) ? mostWithNew : most;
        return next(copied, atOnce, view, begun(view, true, takesCopies))
                .union(next(others, MOST_WITHOUT, view, begun(view, false, isWell)));
    }

    /**
     * Gives each primary an equal quota. One primary may be unable to reach the new replicas of its slots, and must not
     * block the others.
     */
    private static SlotSet next(
            SlotSet waiting, int atOnce, View view, Map<String, Integer> begunByPrimary) {
        Map<String, BitSet> slotsByPrimary = new TreeMap<>();
        view.shares()
                .forEach(share -> share.slots()
                        .addTo(slotsByPrimary.computeIfAbsent(
                                share.assignment().primary(), node -> new BitSet(SlotSet.SLOTS))));
        slotsByPrimary.values().removeIf(slots -> !SlotSet.of(slots).intersects(waiting));
        Set<String> primaries = new TreeSet<>(slotsByPrimary.keySet());
        primaries.addAll(begunByPrimary.keySet());
        int parts = Math.max(1, primaries.size());
        int each = (atOnce + parts - 1) / parts;
        BitSet next = new BitSet(SlotSet.SLOTS);
        slotsByPrimary.forEach((node, slots) -> {
            int room = each - begunByPrimary.getOrDefault(node, 0);
            if (room >= each / 2) {
                first(SlotSet.of(slots).intersection(waiting), room).addTo(next);
            }
        });
        return SlotSet.of(next);
    }

    /** Returns the slots with the lowest numbers. Slot numbers are unrelated to placement, so every node gets some. */
    private static SlotSet first(SlotSet slots, int count) {
        BitSet some = new BitSet(SlotSet.SLOTS);
        slots.addTo(some);
        int end = 0;
        for (int left = count; left > 0 && some.nextSetBit(end) >= 0; left--) {
            end = some.nextSetBit(end) + 1;
        }
        some.clear(end, SlotSet.SLOTS);
        return SlotSet.of(some);
    }

    /** Counts the moving slots of each primary. Slots that wait for a node that is down or unhealthy do not count. */
    private static Map<String, Integer> begun(View view, boolean copied, Predicate<String> isWell) {
        Map<String, Integer> byPrimary = new TreeMap<>();
        view.shares().stream()
                .filter(share -> !share.assignment().next().isEmpty()
                        && share.assignment().learners().isEmpty() != copied
                        && !PrimarySelector.lacksPrimary(view, share.assignment())
                        && share.assignment().next().stream()
                                .allMatch(voter -> view.isUp(voter) && isWell.test(voter.node())))
                .forEach(share -> byPrimary.merge(
                        share.assignment().primary(), share.slots().size(), Integer::sum));
        return byPrimary;
    }

    private static boolean hasNewNode(View view, PlacedSlots placed) {
        Map<String, Integer> has = new LinkedHashMap<>();
        for (View.Share share : view.shares()) {
            share.assignment().voters().stream()
                    .filter(view::isUp)
                    .forEach(voter -> has.merge(voter.node(), share.slots().size(), Integer::sum));
        }
        Map<String, Integer> gets = new LinkedHashMap<>();
        placed.all()
                .forEach((nodes, slots) ->
                        nodes.forEach(node -> gets.merge(node, slots.size(), Integer::sum)));
        return view.members().stream()
                .filter(member -> member.state() == MemberState.UP)
                .map(Member::id)
                .anyMatch(
                        node -> has.getOrDefault(node, 0) < gets.getOrDefault(node, 0) / NEW_PART);
    }
}
