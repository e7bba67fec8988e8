package io.ringkv.client;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.view.SlotSet;

/** The set of keys for which a subscriber may have missed deletes. */
public final class Gap {
    private final SlotSet slots;
    private final int database;

    Gap(SlotSet slots, int database) {
        this.slots = slots;
        this.database = database;
    }

    /** Whether a delete of this key may have been missed. */
    public boolean covers(byte[] key) {
        return slots.contains(Slots.of(database, key));
    }

    @Override
    public String toString() {
        return "the slots " + slots;
    }
}
