package io.ringkv.node.core.service.follow;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.SlotSet;

import java.util.Arrays;
import java.util.List;

/** The scope of a subscription: the keys of one database with a prefix, which may be empty. */
record Scope(int database, byte[] prefix) {
    /** @param prefixAt the index of the argument with the prefix, which may be absent */
    static Scope of(Request follow, int prefixAt) {
        List<byte[]> arguments = follow.arguments();
        return new Scope(
                follow.database(),
                arguments.size() > prefixAt ? arguments.get(prefixAt) : new byte[0]);
    }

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
