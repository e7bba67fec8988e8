package io.ringkv.node.core.follow;

import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.rows.Key;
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
    private static final int BYTES_BESIDE_KEY = 100;

    private record Note(long sequence, Key key) {
        int bytes() {
            return BYTES_BESIDE_KEY + key.bytes().length;
        }
    }

    /** The writes of one slot in one term. They include every key that was written after {@code since}. */
    private static final class OfSlot {
        final long term;
        long since;
        final Deque<Note> notes = new ArrayDeque<>(1);

        OfSlot(long term, long since) {
            this.term = term;
            this.since = since;
        }
    }

    private final @Nullable OfSlot[] bySlot = new @Nullable OfSlot[SlotSet.SLOTS];
    /** The slot of each write, oldest first. */
    private final Deque<OfSlot> order = new ArrayDeque<>();

    private long bytes;

    /** Starts tracking. Earlier writes of these roles are unknown. */
    WrittenKeys(List<PrimaryRole> roles) {
        for (PrimaryRole role : roles) {
            bySlot[role.slot().number()] = new OfSlot(role.term(), role.lastSequence());
        }
    }

    void add(PrimaryRole role, Key key, long sequence) {
        int slot = role.slot().number();
        OfSlot of = bySlot[slot];
        if (of == null || of.term != role.term()) {
            of = new OfSlot(role.term(), 0);
            bySlot[slot] = of;
        }
        Note note = new Note(sequence, key);
        of.notes.add(note);
        order.add(of);
        bytes += note.bytes();
        while (bytes > BYTES_MAX) {
            OfSlot oldest = order.remove();
            Note forgotten = oldest.notes.remove();
            oldest.since = forgotten.sequence;
            bytes -= forgotten.bytes();
        }
    }

    /**
     * Returns the keys that were written after this sequence of the role's term, with the newest sequence of each, newest
     * first. Returns null if some of them are not known.
     */
    @Nullable
    Map<Key, Long> since(PrimaryRole role, long sequence) {
        OfSlot of = bySlot[role.slot().number()];
        boolean isKnown = of != null && of.term == role.term();
        if (isKnown && sequence < of.since) {
            return null;
        }
        Map<Key, Long> keys = new LinkedHashMap<>();
        if (!isKnown) {
            return keys;
        }
        for (Iterator<Note> notes = of.notes.descendingIterator(); notes.hasNext(); ) {
            Note note = notes.next();
            if (note.sequence <= sequence) {
                break;
            }
            keys.putIfAbsent(note.key, note.sequence);
        }
        return keys;
    }
}
