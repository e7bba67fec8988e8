package io.ringkv.node.core.transfer;

import io.ringkv.node.core.rows.Key;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.rows.StoredKey;
import io.ringkv.node.core.rows.StoredKeys;
import io.ringkv.node.core.slot.Slot;
import io.ringkv.node.core.slot.SlotScan;
import io.ringkv.node.core.slot.SlotWatcher;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.StoredRequestId;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reads one chunk of a slot transfer incrementally, because a slot may have millions of keys and each step blocks other
 * requests. Keys that are written meanwhile are read again at the end, so the chunk is a point-in-time image of its key
 * range.
 */
public final class ChunkReader implements SlotWatcher, AutoCloseable {
    private final Rows rows;
    private final Slot slot;
    private final byte @Nullable [] after;
    private final @Nullable Version newerThan;
    private final byte @Nullable [] last;
    private final ChunkLimits limits;
    /** The keys that were written after they had been passed. */
    private final TreeSet<byte[]> changed = new TreeSet<>(Arrays::compareUnsigned);

    private final List<StoredKey> read = new ArrayList<>();
    /** The last key that was passed. Null before the first one, and at the end of the slot. */
    private byte @Nullable [] through;

    private int bytes;
    private int seen;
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
            ChunkLimits limits) {
        this.rows = rows;
        this.slot = slot;
        this.after = after;
        this.newerThan = within == null ? null : within.version();
        this.last = within == null ? null : within.through();
        this.limits = limits;
        slot.watch(this);
    }

    /**
     * Continues for a number of steps. A key takes one step, and a large one takes more. Returns the steps taken, which
     * are fewer only at the end of the chunk.
     */
    public int read(int stepsMax) {
        if (done || stepsMax <= 0) {
            return 0;
        }
        int steps = 0;
        // No cursor stays open between turns: the store would have to keep what is overwritten.
        try (StoredKeys keys =
                new StoredKeys(rows, slot.number(), through == null ? after : through)) {
            while (!done && steps < stepsMax) {
                StoredKey stored = keys.next();
                if (stored == null || isAfter(last, stored.key())) {
                    through = last;
                    done = true;
                } else if (isFull()) {
                    done = true;
                } else {
                    steps += 1 + add(stored) / SlotScan.BYTES_PER_STEP;
                }
            }
        }
        return steps;
    }

    private boolean isFull() {
        return bytes >= limits.bytes() || read.size() >= limits.keys() || seen >= limits.keysSeen();
    }

    /** Returns the size of the key. */
    private int add(StoredKey stored) {
        int size = TransferChunk.bytes(stored);
        if (newerThan == null || isNewer(stored, newerThan)) {
            read.add(stored);
            bytes += size;
        }
        seen++;
        through = stored.key();
        return size;
    }

    /** A chunk may wait long for its peer. If too many of its keys are written meanwhile, it ends earlier. */
    @Override
    public void changing(Key key) {
        boolean isPassed = through == null ? done : !isAfter(through, key.bytes());
        if (isPassed && (after == null || isAfter(after, key.bytes()))) {
            changed.add(key.bytes());
            if (changed.size() > limits.keys()) {
                changed.pollLast();
                through = changed.last();
                done = true;
            }
        }
    }

    public boolean done() {
        return done;
    }

    /** Returns the chunk with the current state of its keys. Call only once {@link #done} is true. */
    public TransferChunk chunk() {
        List<StoredKey> current = changed.isEmpty() ? read : rereadChanged();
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
        for (StoredKey stored : read) {
            if (!isAfter(through, stored.key())) {
                current.put(stored.key(), stored);
            }
        }
        for (StoredKey stored : StoredKeys.of(rows, slot.number(), after, changed)) {
            if (stored.row() == null && stored.ids().isEmpty()) {
                current.remove(stored.key());
            } else {
                current.put(stored.key(), stored);
            }
        }
        return List.copyOf(current.values());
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
        slot.unwatch(this);
    }
}
