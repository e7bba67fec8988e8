package io.ringkv.protocol.view;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Formats;

import java.util.function.BiPredicate;

/** Tells from a view whether database 0 lies with the transaction log. */
public final class ColocatedSlots {
    private static final SlotSet GROUP =
            SlotSet.HASH_SLOTS.union(SlotSet.parse(Integer.toString(Slots.TRANSACTION_LOG)));

    private ColocatedSlots() {}

    /**
     * Returns the slots that should keep a common primary: database 0 and the log if all of them have one replica set
     * in one order of preference, and otherwise none.
     */
    public static SlotSet of(View view) {
        return allMatch(view, (slot, log) -> slot.voters().equals(log.voters()))
                ? GROUP
                : SlotSet.NONE;
    }

    /** Whether all of database 0 has both the replica set and the primary of the log. */
    public static boolean isComplete(View view) {
        return allMatch(
                view,
                (slot, log) ->
                        slot.voters().equals(log.voters()) && slot.primary().equals(log.primary()));
    }

    /**
     * Whether database 0 is a consistency group: its writes are stored in one order, and recovered as a prefix of that
     * order. That holds while one store has the only replica of all its slots, and none of them moves (rule X12).
     */
    public static boolean isConsistencyGroup(View view) {
        return view.format() >= Formats.CONSISTENCY_GROUPS
                && allMatch(
                        view,
                        (slot, log) -> slot.voters().size() == 1
                                && slot.voters().equals(log.voters())
                                && slot.next().isEmpty());
    }

    private static boolean allMatch(View view, BiPredicate<Assignment, Assignment> isWithLog) {
        Assignment log = view.assignment(Slots.TRANSACTION_LOG);
        return log != null
                && view.format() >= Formats.COLOCATION
                && view.assignedSlots().stream()
                        .allMatch(each -> isWithLog.test(each.assignment(), log)
                                || !each.slots().intersects(GROUP));
    }
}
