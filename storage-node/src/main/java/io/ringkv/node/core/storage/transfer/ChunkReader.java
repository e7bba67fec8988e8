package io.ringkv.node.core.storage.transfer;

import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.KeyLookup;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.rows.StoredKey;
import io.ringkv.node.core.storage.rows.StoredKeys;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.slot.SlotScan;
import io.ringkv.node.core.storage.slot.SlotWatcher;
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
    private @Nullable Version newerThan;
    private @Nullable ChangedKeys differing;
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

    /** Reads only these keys instead of scanning, as long as they are complete. Call it before {@link #read}. */
    public ChunkReader restrictedTo(@Nullable ChangedKeys keys) {
        differing = keys;
        if (keys != null && after != null) {
            keys.sentThrough(after);
        }
        return this;
    }

    /**
     * Continues for a number of steps. A key takes one step, and a large one takes more. Returns the steps taken, which
     * are fewer only at the end of the chunk.
     */
    public int read(int stepsMax) {
        if (done || stepsMax <= 0) {
            return 0;
        }
        ChangedKeys keys = differing;
        if (keys == null) {
            return scan(stepsMax);
        }
        int steps = keys.collect(stepsMax);
        if (steps == stepsMax) {
            return steps;
        }
        if (keys.isComplete()) {
            return steps + lookUp(keys, stepsMax - steps);
        }
        if (keys.needsAllKeys()) {
            // A chunk is either incremental or not, so one that has started ends here.
            done = through != null;
            if (!done) {
                newerThan = null;
                differing = null;
            }
        }
        return steps + scan(stepsMax - steps);
    }

    private byte @Nullable [] passed() {
        return through == null ? after : through;
    }

    private int lookUp(ChangedKeys keys, int stepsMax) {
        int steps = 0;
        try (KeyLookup lookup = new KeyLookup(rows, slot.number(), passed())) {
            while (!done && steps < stepsMax) {
                byte[] key = keys.after(passed());
                if (key == null) {
                    endRange();
                } else if (admits(key)) {
                    steps += pass(lookup.of(key), true);
                }
            }
        }
        return steps;
    }

    private int scan(int stepsMax) {
        int steps = 0;
        // No cursor stays open between turns: the store would have to keep what is overwritten.
        try (StoredKeys keys = new StoredKeys(rows, slot.number(), passed())) {
            StoredKey stored = keys.next();
            while (!done && steps < stepsMax) {
                byte[] discarded = differing == null ? null : differing.after(passed());
                if (discarded != null && (stored == null || isAfter(discarded, stored.key()))) {
                    steps += admits(discarded)
                            ? pass(new StoredKey(discarded, null, List.of()), true)
                            : 0;
                } else if (stored == null) {
                    endRange();
                } else if (admits(stored.key())) {
                    boolean isSent = newerThan == null
                            || isNewer(stored, newerThan)
                            || Arrays.equals(discarded, stored.key());
                    steps += pass(stored, isSent);
                    stored = steps < stepsMax ? keys.next() : null;
                }
            }
        }
        return steps;
    }

    /** Returns whether the next key belongs to this chunk, and ends the chunk if not. */
    private boolean admits(byte[] key) {
        if (isAfter(last, key)) {
            endRange();
        } else {
            done = bytes >= limits.bytes()
                    || read.size() >= limits.keys()
                    || seen >= limits.keysSeen();
        }
        return !done;
    }

    private void endRange() {
        through = last;
        done = true;
    }

    /** Returns the steps that the key has taken. */
    private int pass(StoredKey stored, boolean isSent) {
        int size = TransferChunk.bytes(stored);
        if (isSent) {
            read.add(stored);
            bytes += size;
        }
        seen++;
        through = stored.key();
        return 1 + size / SlotScan.BYTES_PER_STEP;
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
                slot.counts().flushedKeys(),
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
            if (differing == null && stored.row() == null && stored.ids().isEmpty()) {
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
