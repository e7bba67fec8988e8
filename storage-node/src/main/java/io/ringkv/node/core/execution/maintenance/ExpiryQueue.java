package io.ringkv.node.core.execution.maintenance;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.node.core.storage.rows.Key;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.IntConsumer;

/** The keys that expire next, so that they can be deleted on time. If there are too many, those that expire last are left out. */
final class ExpiryQueue {
    private static final int ENTRY_BYTES = 160;
    private static final int DROPS_MAX = 1_000;

    private record Entry(long expiryMs, long number, Key key) {}

    private final NavigableSet<Entry> byTime = new TreeSet<>(
            Comparator.comparingLong(Entry::expiryMs).thenComparingLong(Entry::number));
    private final Map<Key, Entry> byKey = new LinkedHashMap<>();
    private final Reservation memory;
    private final IntConsumer onDropped;
    private long lastNumber;

    /** @param onDropped gets the slot of each key that is left out */
    ExpiryQueue(MemoryAccount account, IntConsumer onDropped) {
        this.onDropped = onDropped;
        this.memory = account.reservation(Purpose.EXPIRIES);
    }

    void put(Key key, long expiryMs) {
        remove(key);
        Entry entry = new Entry(expiryMs, ++lastNumber, key);
        byKey.put(key, entry);
        byTime.add(entry);
        memory.add(ENTRY_BYTES + key.bytes().length);
    }

    /** Drops some entries if the memory budget needs their memory. */
    void shrink() {
        for (int i = 0; i < DROPS_MAX && memory.mustShrink(); i++) {
            Entry last = byTime.last();
            remove(last.key);
            onDropped.accept(last.key.slot());
        }
    }

    void remove(Key key) {
        Entry entry = byKey.remove(key);
        if (entry != null) {
            byTime.remove(entry);
            memory.release(ENTRY_BYTES + key.bytes().length);
        }
    }

    /** Removes and returns the first key, unless it expires after this time. */
    @Nullable
    Key poll(long nowMs) {
        if (byTime.isEmpty() || byTime.first().expiryMs > nowMs) {
            return null;
        }
        Key first = byTime.first().key;
        remove(first);
        return first;
    }
}
