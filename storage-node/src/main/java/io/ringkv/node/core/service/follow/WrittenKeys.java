package io.ringkv.node.core.service.follow;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The most recently written keys of this primary's slots, so that change feeds need not scan for them. At the memory
 * limit, the oldest entries are evicted.
 */
final class WrittenKeys {
    private static final long BYTES_MAX = 4 << 20;
    private static final int ENTRY_OVERHEAD_BYTES = 100;

    private record KeyWrite(long sequence, Key key) {
        int bytes() {
            return ENTRY_OVERHEAD_BYTES + key.bytes().length;
        }
    }

    /** The writes of one slot in one term. They include every key that was written after {@code since}. */
    private static final class SlotWrites {
        final long term;
        long since;
        final Deque<KeyWrite> writes = new ArrayDeque<>(1);

        SlotWrites(long term, long since) {
            this.term = term;
            this.since = since;
        }
    }

    private final @Nullable SlotWrites[] bySlot = new @Nullable SlotWrites[SlotSet.SLOTS];
    /** The slot of each write, oldest first. */
    private final Deque<SlotWrites> order = new ArrayDeque<>();

    private final Reservation memory;

    /** Starts tracking. Earlier writes of these roles are unknown. */
    WrittenKeys(List<PrimaryRole> roles, MemoryAccount account) {
        this.memory = account.reservation(Purpose.CHANGE_FEEDS);
        for (PrimaryRole role : roles) {
            bySlot[role.slot().number()] = new SlotWrites(role.term(), role.lastSequence());
        }
    }

    void add(PrimaryRole role, Key key, long sequence) {
        int slot = role.slot().number();
        SlotWrites slotWrites = bySlot[slot];
        if (slotWrites == null || slotWrites.term != role.term()) {
            slotWrites = new SlotWrites(role.term(), 0);
            bySlot[slot] = slotWrites;
        }
        KeyWrite write = new KeyWrite(sequence, key);
        slotWrites.writes.add(write);
        order.add(slotWrites);
        memory.add(write.bytes());
        while (memory.bytes() > BYTES_MAX || memory.mustShrink()) {
            SlotWrites oldest = order.remove();
            KeyWrite evicted = oldest.writes.remove();
            oldest.since = evicted.sequence;
            memory.release(evicted.bytes());
        }
    }

    void close() {
        memory.releaseAll();
    }

    /**
     * Returns the keys that were written after this sequence of the role's term, with the newest sequence of each, newest
     * first. Returns null if some of them are not known.
     */
    @Nullable
    Map<Key, Long> since(PrimaryRole role, long sequence) {
        SlotWrites slotWrites = bySlot[role.slot().number()];
        boolean isKnown = slotWrites != null && slotWrites.term == role.term();
        if (isKnown && sequence < slotWrites.since) {
            return null;
        }
        Map<Key, Long> keys = new LinkedHashMap<>();
        if (!isKnown) {
            return keys;
        }
        for (Iterator<KeyWrite> writes = slotWrites.writes.descendingIterator();
                writes.hasNext(); ) {
            KeyWrite write = writes.next();
            if (write.sequence <= sequence) {
                break;
            }
            keys.putIfAbsent(write.key, write.sequence);
        }
        return keys;
    }
}
