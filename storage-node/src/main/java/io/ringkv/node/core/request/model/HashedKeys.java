package io.ringkv.node.core.request.model;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.redis.request.DataRequest;

import java.util.List;

/** Keys with their slots and hashes, which are computed once for the prefetch and the execution. */
public final class HashedKeys {
    public static final HashedKeys NONE = new HashedKeys(0, List.of());

    private final int[] slots;
    private final Key[] keys;

    public HashedKeys(int database, List<byte[]> names) {
        slots = new int[names.size()];
        keys = new Key[names.size()];
        for (int i = 0; i < keys.length; i++) {
            slots[i] = Slots.of(database, names.get(i));
            keys[i] = new Key(slots[i], names.get(i));
        }
    }

    private HashedKeys(int slot, Key key) {
        slots = new int[] {slot};
        keys = new Key[] {key};
    }

    public static HashedKeys of(int slot, Key key) {
        return new HashedKeys(slot, key);
    }

    /** Returns all keys of a run, and the first one of any other request. */
    public static HashedKeys of(DataRequest request) {
        if (request.isRun()) {
            return new HashedKeys(request.database(), request.action().keys());
        }
        int slot = request.slot();
        return of(slot, new Key(slot, request.action().key()));
    }

    public int size() {
        return keys.length;
    }

    public int slot(int index) {
        return slots[index];
    }

    public Key key(int index) {
        return keys[index];
    }
}
