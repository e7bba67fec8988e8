package io.ringkv.protocol.view;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.legacy.OldFormats;

/**
 * Says whether database 0 and the transaction log are a consistency group. Its slots share one assignment, are replicated in one
 * order, and are recovered from one replica.
 *
 * @param since the term in which the group has formed; 0 if there is none
 * @param isOpen whether operations may commit on several slots in one phase. The slots may separate once a term without such
 *     operations is active (rule S8)
 */
public record ConsistencyGroup(long since, boolean isOpen) {
    public static final ConsistencyGroup NONE = new ConsistencyGroup(0, false);

    public static final SlotSet SLOTS =
            SlotSet.HASH_SLOTS.union(SlotSet.parse(Integer.toString(Slots.TRANSACTION_LOG)));

    public boolean exists() {
        return since != 0;
    }

    public boolean contains(int slot) {
        return exists() && (slot < Slots.COUNT || slot == Slots.TRANSACTION_LOG);
    }

    /** Returns the group of the next view. It forms, opens and closes only with a new term for all its slots. */
    public ConsistencyGroup next(View view, boolean isWanted) {
        Assignment log = view.assignment(Slots.TRANSACTION_LOG);
        if (log == null
                || !OldFormats.hasConsistencyGroups(view)
                || !ColocatedSlots.allMatch(view, Assignment::equals)) {
            return NONE;
        }
        if (log.term() != view.epoch()) {
            return this;
        }
        return new ConsistencyGroup(!exists() && isWanted ? log.term() : since, isWanted);
    }
}
