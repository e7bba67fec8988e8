package io.ringkv.node.core.transfer;

import io.ringkv.node.core.rows.Key;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.rows.StoredKey;
import io.ringkv.node.core.rows.StoredKeys;
import io.ringkv.node.core.slot.Slot;
import io.ringkv.node.core.slot.SlotWatermarks;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.StoredRequestId;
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
public final class ChunkReader implements AutoCloseable {
    private final Rows rows;
    private final Slot slot;
    private final byte @Nullable [] after;
    private final @Nullable Version newerThan;
    private final byte @Nullable [] last;
    private final int bytesMax;
    private final SlotWatermarks watermarksAtStart;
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
    ChunkReader(
            Rows rows,
            Slot slot,
            byte @Nullable [] after,
            @Nullable SyncedRange within,
            int bytesMax) {
        this.rows = rows;
        this.slot = slot;
        this.after = after;
        this.newerThan = within == null ? null : within.version();
        this.last = within == null ? null : within.through();
        this.bytesMax = bytesMax;
        this.watermarksAtStart = slot.watermarks();
        this.keys = new StoredKeys(rows, slot.number(), after);
        this.changed = slot.collectChanges();
        this.next = keys.next();
    }

    /** Reads up to {@code keysMax} keys. Returns the number read, which is smaller only at the end of the chunk. */
    public int read(int keysMax) {
        int count = 0;
        while (!done && count < keysMax) {
            StoredKey stored = next;
            if (stored == null || isAfter(last, stored.key())) {
                through = last;
                end();
            } else if (bytes >= bytesMax) {
                end();
            } else {
                count++;
                if (newerThan == null || isNewer(stored, newerThan)) {
                    read.add(stored);
                    bytes += TransferChunk.bytes(stored);
                }
                through = stored.key();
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
    public TransferChunk chunk() {
        List<StoredKey> current = changed.isEmpty() && watermarksAtStart.equals(slot.watermarks())
                ? read
                : rereadChanged();
        // Fail here, because the receiver would reject a corrupt row on every retry.
        current.forEach(stored -> Rows.requireIntact(slot.number(), stored));
        return new TransferChunk(
                newerThan != null,
                slot.position(),
                slot.digest(),
                slot.watermarks(),
                after,
                through,
                current);
    }

    private List<StoredKey> rereadChanged() {
        TreeMap<byte[], StoredKey> current = new TreeMap<>(Arrays::compareUnsigned);
        TreeSet<byte[]> keysToReread = new TreeSet<>(Arrays::compareUnsigned);
        boolean areWatermarksRaised = !watermarksAtStart.equals(slot.watermarks());
        for (StoredKey stored : read) {
            current.put(stored.key(), stored);
            if (areWatermarksRaised && mayBePurged(stored)) {
                keysToReread.add(stored.key());
            }
        }
        for (Key key : changed) {
            boolean isBefore = after != null && !isAfter(after, key.bytes());
            if (!isBefore && !isAfter(through, key.bytes())) {
                keysToReread.add(key.bytes());
            }
        }
        for (StoredKey stored : StoredKeys.of(rows, slot.number(), after, keysToReread)) {
            if (stored.row() == null && stored.ids().isEmpty()) {
                current.remove(stored.key());
            } else {
                current.put(stored.key(), stored);
            }
        }
        return List.copyOf(current.values());
    }

    /** Whether raising a watermark may have removed the key's tombstone or request ids. */
    private static boolean mayBePurged(StoredKey stored) {
        return stored.row() == null
                || !stored.ids().isEmpty()
                || Row.of(stored.row()).isTombstone();
    }

    /** @param end null for the end of the slot */
    private static boolean isAfter(byte @Nullable [] end, byte[] key) {
        return end != null && Arrays.compareUnsigned(key, end) > 0;
    }

    private static boolean isNewer(StoredKey stored, Version than) {
        boolean isNewer =
                stored.row() != null && Row.of(stored.row()).version().compareTo(than) > 0;
        for (byte[] id : stored.ids()) {
            isNewer = isNewer || StoredRequestId.decode(id).version().compareTo(than) > 0;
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
