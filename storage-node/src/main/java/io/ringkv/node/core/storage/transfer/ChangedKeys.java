package io.ringkv.node.core.storage.transfer;

import io.ringkv.model.memory.Reservation;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.slot.LogTail;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.slot.SlotWatcher;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The keys in which a receiver's slot may differ from this node's, in order, for the length of one transfer. They are
 * collected from the {@link LogTail} in steps, and later writes are added. If the tail is too short or memory runs out,
 * the set is incomplete, and the transfer continues with a scan.
 */
public final class ChangedKeys implements SlotWatcher, AutoCloseable {
    /** An entry of a tree, and the header of an array. */
    private static final int BYTES_PER_KEY = 64;

    /** Sorting this many keys costs as much as reading one row. */
    private static final int CHANGES_PER_STEP = 4;

    private final Slot slot;
    private final CommonPosition common;
    private final Reservation memory;
    private final Runnable onIncomplete;
    private final TreeSet<byte[]> changedHere = new TreeSet<>(Arrays::compareUnsigned);
    private final TreeSet<byte[]> discarded = new TreeSet<>(Arrays::compareUnsigned);
    private LogTail.@Nullable Cursor uncollected;
    private byte @Nullable [] sentThrough;
    private boolean isComplete = true;

    ChangedKeys(
            Slot slot,
            CommonPosition common,
            LogTail tail,
            Reservation memory,
            Runnable onIncomplete) {
        this.slot = slot;
        this.common = common;
        this.memory = memory;
        this.onIncomplete = onIncomplete;
        this.uncollected = tail.changesOf(slot);
        slot.watch(this);
    }

    /** Adds a key that the receiver has written after the common position. Returns false if there is no memory for it. */
    public boolean addDiscarded(byte[] key) {
        return add(discarded, key);
    }

    private boolean add(NavigableSet<byte[]> keys, byte[] key) {
        if (keys.add(key) && !memory.tryAdd(bytes(key))) {
            keys.remove(key);
            return false;
        }
        return true;
    }

    private static long bytes(byte[] key) {
        return (long) BYTES_PER_KEY + key.length;
    }

    /** Continues to read the tail. Returns the steps taken, which are fewer only if nothing is left to collect. */
    int collect(int stepsMax) {
        int changes = 0;
        for (; uncollected != null && changes / CHANGES_PER_STEP < stepsMax; changes++) {
            collectNext(uncollected);
        }
        return changes / CHANGES_PER_STEP;
    }

    private void collectNext(LogTail.Cursor changes) {
        if (!changes.next()) {
            abandon();
            return;
        }
        byte[] key = changes.key();
        Version before = changes.before();
        if (key != null && !add(changedHere, key)) {
            abandon();
        } else if (before != null && before.compareTo(common.version()) <= 0) {
            uncollected = null;
        }
    }

    @Override
    public void changing(Key key) {
        boolean isAhead =
                sentThrough == null || Arrays.compareUnsigned(key.bytes(), sentThrough) > 0;
        if (isComplete && isAhead && !add(changedHere, key.bytes())) {
            abandon();
        }
    }

    private void abandon() {
        isComplete = false;
        uncollected = null;
        changedHere.clear();
        memory.resize(discarded.stream().mapToLong(ChangedKeys::bytes).sum());
        onIncomplete.run();
    }

    boolean isComplete() {
        return isComplete;
    }

    /** Whether the rest of the slot must be sent, because not even a scan can tell which keys differ. */
    public boolean needsAllKeys() {
        return !isComplete && !common.isScannable();
    }

    /** Forgets the keys of the chunks that have been sent. */
    void sentThrough(byte[] key) {
        sentThrough = key;
        while (!changedHere.isEmpty() && Arrays.compareUnsigned(changedHere.first(), key) <= 0) {
            memory.release(bytes(changedHere.first()));
            changedHere.pollFirst();
        }
    }

    /**
     * Returns the next key; null if there is none.
     *
     * @param key null for the start of the slot
     */
    byte @Nullable [] after(byte @Nullable [] key) {
        byte[] here = after(changedHere, key);
        byte[] there = after(discarded, key);
        return here == null || there != null && Arrays.compareUnsigned(there, here) < 0
                ? there
                : here;
    }

    private static byte @Nullable [] after(NavigableSet<byte[]> keys, byte @Nullable [] key) {
        return key == null ? keys.ceiling(new byte[0]) : keys.higher(key);
    }

    @Override
    public void close() {
        slot.unwatch(this);
        changedHere.clear();
        discarded.clear();
        memory.releaseAll();
    }
}
