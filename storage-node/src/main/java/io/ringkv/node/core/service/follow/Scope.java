package io.ringkv.node.core.service.follow;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.view.SlotSet;

import java.util.Arrays;

/** The scope of a subscription: the keys of one database with a prefix, which may be empty. */
record Scope(int database, byte[] prefix) {
    /** Returns the slots that can have such keys. */
    SlotSet slots() {
        if (database == 0 && !Slots.hasTag(prefix)) {
            return SlotSet.HASH_SLOTS;
        }
        return SlotSet.parse(Integer.toString(Slots.of(database, prefix)));
    }

    boolean contains(byte[] key) {
        return key.length >= prefix.length
                && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    }
}
