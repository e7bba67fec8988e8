package io.ringkv.protocol.view;

import io.ringkv.hashing.Slots;

import java.util.function.BiPredicate;

/** Tells from a view whether database 0 lies with the transaction log. */
public final class ColocatedSlots {

    private ColocatedSlots() {}

    /**
     * Returns the slots that should keep a common primary: database 0 and the log if all of them have one replica set
     * in one order of preference, and otherwise none.
     */
    public static SlotSet of(View view) {
        return allMatch(view, (slot, log) -> slot.voters().equals(log.voters()))
                ? ConsistencyGroup.SLOTS
                : SlotSet.NONE;
    }

    /** Whether all of database 0 has both the replica set and the primary of the log. */
    public static boolean isComplete(View view) {
        return allMatch(
                view,
                (slot, log) ->
                        slot.voters().equals(log.voters()) && slot.primary().equals(log.primary()));
    }

    static boolean allMatch(View view, BiPredicate<Assignment, Assignment> isWithLog) {
        Assignment log = view.assignment(Slots.TRANSACTION_LOG);
        return log != null
                && view.assignedSlots().stream()
                        .allMatch(each -> isWithLog.test(each.assignment(), log)
                                || !each.slots().intersects(ConsistencyGroup.SLOTS));
    }
}
