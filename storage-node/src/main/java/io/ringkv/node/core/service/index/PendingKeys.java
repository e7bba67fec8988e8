package io.ringkv.node.core.service.index;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.view.SlotSet;

import java.util.LinkedHashSet;
import java.util.Set;

/** The keys whose documents an index must get again, each once, in the order of their first change. */
final class PendingKeys {
    private static final int KEY_BYTES = 120;
    private static final int KEYS_MAX = 1 << 18;

    private final Set<Key> keys = new LinkedHashSet<>();
    private final Reservation memory;
    private long added;

    PendingKeys(MemoryAccount account) {
        memory = account.reservation(Purpose.INDEXES);
    }

    int size() {
        return keys.size();
    }

    /** Returns a number for {@link #hasTaken}. */
    long mark() {
        return added;
    }

    /** Whether all keys that were added before the mark have been taken. */
    boolean hasTaken(long mark) {
        return added - size() >= mark;
    }

    /** Returns false if there is no space for the key. */
    boolean tryAdd(Key key) {
        if (size() < KEYS_MAX && memory.fits(bytesOf(key))) {
            add(key);
        }
        return keys.contains(key);
    }

    void add(Key key) {
        if (keys.add(key)) {
            added++;
            memory.add(bytesOf(key));
        }
    }

    private static long bytesOf(Key key) {
        return (long) KEY_BYTES + key.bytes().length;
    }

    Key takeFirst() {
        Key key = keys.iterator().next();
        keys.remove(key);
        memory.release(bytesOf(key));
        return key;
    }

    boolean hasKeyIn(SlotSet slots) {
        return !keys.isEmpty() && keys.stream().anyMatch(key -> slots.contains(key.slot()));
    }

    /** Invalidates the marks of this queue. */
    void moveTo(PendingKeys target, SlotSet slots) {
        keys.removeIf(key -> {
            boolean moves = slots.contains(key.slot());
            if (moves) {
                memory.release(bytesOf(key));
                target.add(key);
            }
            return moves;
        });
    }

    void clear() {
        keys.clear();
        memory.releaseAll();
    }
}
