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

    record Entry(long expiryMs, long number, int slot, Key key) {}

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

    void put(int slot, Key key, long expiryMs) {
        remove(key);
        Entry entry = new Entry(expiryMs, ++lastNumber, slot, key);
        byKey.put(key, entry);
        byTime.add(entry);
        memory.add(ENTRY_BYTES + key.bytes().length);
    }

    /** Drops some entries if the memory budget needs their memory. */
    void shrink() {
        for (int i = 0; i < DROPS_MAX && memory.mustShrink(); i++) {
            Entry last = byTime.last();
            remove(last.key);
            onDropped.accept(last.slot);
        }
    }

    void remove(Key key) {
        Entry entry = byKey.remove(key);
        if (entry != null) {
            byTime.remove(entry);
            memory.release(ENTRY_BYTES + key.bytes().length);
        }
    }

    /** Removes and returns the first entry, unless it expires after this time. */
    @Nullable
    Entry poll(long nowMs) {
        Entry first = byTime.isEmpty() || byTime.first().expiryMs > nowMs ? null : byTime.first();
        if (first != null) {
            remove(first.key);
        }
        return first;
    }
}
