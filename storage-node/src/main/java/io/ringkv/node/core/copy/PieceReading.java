package io.ringkv.node.core.copy;

import io.ringkv.node.core.rows.Key;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.rows.StoredKey;
import io.ringkv.node.core.rows.StoredKeys;
import io.ringkv.node.core.slot.Slot;
import io.ringkv.node.core.slot.SlotMarks;
import io.ringkv.protocol.record.RememberedId;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reads one chunk of a slot transfer incrementally, because a slot may have millions of keys and each step blocks other
 * requests. Keys that are written meanwhile are read again at the end, so the chunk is a point-in-time image of its key
 * range.
 */
public final class PieceReading implements AutoCloseable {
    private final Rows rows;
    private final Slot slot;
    private final byte @Nullable [] after;
    private final @Nullable Version newerThan;
    private final byte @Nullable [] last;
    private final int bytesMax;
    private final SlotMarks marks;
    private final StoredKeys keys;
    private final Set<Key> changed;
    private final List<StoredKey> read = new ArrayList<>();
    private @Nullable StoredKey next;
    private byte @Nullable [] through;
    private int bytes;
    private boolean done;

    /**
     * @param after exclusive; null for the start of the slot
     * @param within the range that the receiver already has, if the chunk starts inside it; the chunk then also ends
     *     inside it
     */
    PieceReading(
            Rows rows,
            Slot slot,
            byte @Nullable [] after,
            @Nullable CopiedPart within,
            int bytesMax) {
        this.rows = rows;
        this.slot = slot;
        this.after = after;
        this.newerThan = within == null ? null : within.version();
        this.last = within == null ? null : within.through();
        this.bytesMax = bytesMax;
        this.marks = slot.marks();
        this.keys = new StoredKeys(rows, slot.number(), after);
        this.changed = slot.collectChanges();
        this.next = keys.next();
    }

    /** Reads up to {@code keysMax} keys. Returns the number read, which is smaller only at the end of the chunk. */
    public int read(int keysMax) {
        int count = 0;
        while (!done && count < keysMax) {
            StoredKey one = next;
            if (one == null || isBehind(last, one.key())) {
                through = last;
                end();
            } else if (bytes >= bytesMax) {
                end();
            } else {
                count++;
                if (newerThan == null || isNewer(one, newerThan)) {
                    read.add(one);
                    bytes += CopyChunk.bytes(one);
                }
                through = one.key();
                next = keys.next();
            }
        }
        return count;
    }

    private void end() {
        done = true;
        keys.close();
    }

    public boolean done() {
        return done;
    }

    /** Returns the chunk with the current state of its keys. Call only once {@link #done} is true. */
    public CopyChunk piece() {
        List<StoredKey> present =
                changed.isEmpty() && marks.equals(slot.marks()) ? read : readAgain();
        // Fail here, because the receiver would reject a corrupt row on every retry.
        present.forEach(one -> Rows.requireIntact(slot.number(), one));
        return new CopyChunk(
                newerThan != null,
                slot.position(),
                slot.digest(),
                slot.marks(),
                after,
                through,
                present);
    }

    private List<StoredKey> readAgain() {
        TreeMap<byte[], StoredKey> present = new TreeMap<>(Arrays::compareUnsigned);
        TreeSet<byte[]> again = new TreeSet<>(Arrays::compareUnsigned);
        boolean areMarksRaised = !marks.equals(slot.marks());
        for (StoredKey one : read) {
            present.put(one.key(), one);
            if (areMarksRaised && mayBeForgotten(one)) {
                again.add(one.key());
            }
        }
        for (Key key : changed) {
            boolean isBefore = after != null && !isBehind(after, key.bytes());
            if (!isBefore && !isBehind(through, key.bytes())) {
                again.add(key.bytes());
            }
        }
        for (StoredKey one : StoredKeys.of(rows, slot.number(), after, again)) {
            if (one.row() == null && one.ids().isEmpty()) {
                present.remove(one.key());
            } else {
                present.put(one.key(), one);
            }
        }
        return List.copyOf(present.values());
    }

    /** Whether raising a watermark may have removed the key's tombstone or request ids. */
    private static boolean mayBeForgotten(StoredKey one) {
        return one.row() == null || !one.ids().isEmpty() || Row.of(one.row()).isTombstone();
    }

    /** @param end null for the end of the slot */
    private static boolean isBehind(byte @Nullable [] end, byte[] key) {
        return end != null && Arrays.compareUnsigned(key, end) > 0;
    }

    private static boolean isNewer(StoredKey one, Version than) {
        boolean isNewer = one.row() != null && Row.of(one.row()).version().compareTo(than) > 0;
        for (byte[] id : one.ids()) {
            isNewer = isNewer || RememberedId.decode(id).version().compareTo(than) > 0;
        }
        return isNewer;
    }

    @Override
    public void close() {
        slot.endCollecting(changed);
        if (!done) {
            end();
        }
    }
}
