package io.ringkv.node.core.service.index;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.view.SlotSet;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ObjIntConsumer;

/** The keys whose documents an index must get again, each once, in the order of their first change. */
final class PendingKeys {
    private static final int KEY_BYTES = 120;
    private static final int KEYS_MAX = 1 << 18;

    private final Map<Key, Integer> slotsByKey = new LinkedHashMap<>();
    private final Reservation memory;
    private long added;

    PendingKeys(MemoryAccount account) {
        memory = account.reservation(Purpose.INDEXES);
    }

    int size() {
        return slotsByKey.size();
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
    boolean tryAdd(int slot, Key key) {
        if (size() < KEYS_MAX && memory.fits(bytesOf(key))) {
            add(slot, key);
        }
        return slotsByKey.containsKey(key);
    }

    void add(int slot, Key key) {
        if (slotsByKey.put(key, slot) == null) {
            added++;
            memory.add(bytesOf(key));
        }
    }

    private static long bytesOf(Key key) {
        return (long) KEY_BYTES + key.bytes().length;
    }

    /** Removes the oldest key, and passes it on with its slot. */
    void takeFirst(ObjIntConsumer<Key> action) {
        Map.Entry<Key, Integer> first = slotsByKey.entrySet().iterator().next();
        Key key = first.getKey();
        int slot = first.getValue();
        slotsByKey.remove(key);
        memory.release(bytesOf(key));
        action.accept(key, slot);
    }

    boolean hasKeyIn(SlotSet slots) {
        return !slotsByKey.isEmpty() && slotsByKey.values().stream().anyMatch(slots::contains);
    }

    /** Invalidates the marks of this queue. */
    void moveTo(PendingKeys target, SlotSet slots) {
        slotsByKey.entrySet().removeIf(entry -> {
            boolean moves = slots.contains(entry.getValue());
            if (moves) {
                memory.release(bytesOf(entry.getKey()));
                target.add(entry.getValue(), entry.getKey());
            }
            return moves;
        });
    }

    void clear() {
        slotsByKey.clear();
        memory.releaseAll();
    }
}
