package io.ringkv.node.store.log;

import io.ringkv.node.port.RowSnapshot;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.store.log.index.HashPage;
import io.ringkv.node.store.log.index.KeyRef;
import io.ringkv.node.store.log.index.PageMemory;
import io.ringkv.node.store.log.index.SlotIndex;
import io.ringkv.node.store.log.segment.Records;
import io.ringkv.node.store.log.segment.RowLocation;
import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;

/**
 * A snapshot of the rows of some slots. The log never changes a row in place, so the snapshot only records the old
 * locations of rows that change before their slot has been read. The old locations are in an index like the live one. Both are
 * read in hash order, in steps that touch one page of each, so a slot may have any number of keys.
 */
final class LogStoreSnapshot implements RowSnapshot, SortedSlots.Watcher {
    private static final int SPACE = Records.number(RowSpace.DATA);

    /** The recorded location of a key that had no row. */
    private static final long ABSENT = -2;

    private static final long HIGHEST_HASH = -1;

    private record Found(int slot, byte[] key, long location) {}

    private final Scans scans;
    private final BitSet slots = new BitSet(SlotSet.SLOTS);
    private final PageMemory memory;
    private final LogConfig config;
    private final SlotIndex oldLocations;
    private final KeyRef key;
    private final Deque<Found> found = new ArrayDeque<>();
    private boolean isFoundReadAhead;
    private @Nullable Found current;

    /** The slot that is being read; {@link SlotSet#SLOTS} at the end. */
    private int slot;

    /** Keys of that slot with lower hashes have been read. */
    private long hash;

    /** Whether all rows of that slot have been read or queued. */
    private boolean slotExhausted;

    private boolean invalidated;

    /**
     * @param memory that of the live index, which reuses the pages afterwards. Memory of the snapshot's own would be
     *     freed only by a collection of the old generation, and so would pile up from backup to backup.
     */
    LogStoreSnapshot(Scans scans, SlotSet slots, long seed, PageMemory memory, LogConfig config) {
        this.scans = scans;
        this.memory = memory;
        this.config = config;
        this.oldLocations = new SlotIndex(memory, seed);
        this.key = new KeyRef(seed);
        slots.addTo(this.slots);
        seekSlot(0);
    }

    private void seekSlot(int first) {
        int next = slots.nextSetBit(first);
        slot = next < 0 ? SlotSet.SLOTS : next;
        hash = 0;
        slotExhausted = false;
    }

    @Override
    public void changed(KeyRef changed, long old) {
        // A row of the current slot that the cursor has passed may still be asked for by key.
        if (changed.slot >= slot
                && changed.space == SPACE
                && slots.get(changed.slot)
                && oldLocations.get(changed) == RowLocation.NONE) {
            long usedBytes = memory.usedBytes();
            oldLocations.put(changed, old == RowLocation.NONE ? ABSENT : old);
            countChangeFrom(usedBytes);
        }
        if (slot < SlotSet.SLOTS && !config.hasMemoryForSnapshots()) {
            invalidated = true;
            end();
        }
    }

    private void countChangeFrom(long usedBytes) {
        if (memory.usedBytes() != usedBytes) {
            config.snapshotBytes().addAndGet(memory.usedBytes() - usedBytes);
        }
    }

    private void leaveSlot() {
        long usedBytes = memory.usedBytes();
        oldLocations.clear(slot);
        countChangeFrom(usedBytes);
        seekSlot(slot + 1);
    }

    @Override
    public boolean isInvalidated() {
        return invalidated;
    }

    @Override
    public boolean next() {
        requireValid();
        while (found.isEmpty() && slot < SlotSet.SLOTS) {
            if (slotExhausted) {
                leaveSlot();
            } else {
                readHashRange();
            }
        }
        current = found.poll();
        return current != null;
    }

    @Override
    public byte @Nullable [] find(int slotOfKey, byte[] bytes) {
        requireValid();
        long old = oldLocations.get(key.set(SPACE, slotOfKey, bytes));
        long location = old == RowLocation.NONE ? scans.location(SPACE, slotOfKey, bytes) : old;
        return location == ABSENT || location == RowLocation.NONE
                ? null
                : scans.row(SPACE, slotOfKey, bytes, location);
    }

    private void requireValid() {
        scans.check();
        if (invalidated) {
            throw new IllegalStateException("the snapshot was invalidated");
        }
    }

    /**
     * Finds the rows in the next hash range, which lies within one page of the live index and one page of the old
     * locations.
     */
    private void readHashRange() {
        long last = highestHashOf(scans.index().page(slot, hash));
        long lastOld = highestHashOf(oldLocations.page(slot, hash));
        last = Long.compareUnsigned(last, lastOld) < 0 ? last : lastOld;
        HashPage livePage = scans.index().page(slot, hash);
        for (int i = livePage == null ? -1 : livePage.count() - 1;
                i >= 0 && livePage != null;
                i--) {
            if (loadIfUnread(livePage, i, last) && oldLocations.get(key) == RowLocation.NONE) {
                add(livePage.location(i));
            }
        }
        HashPage oldPage = oldLocations.page(slot, hash);
        for (int i = oldPage == null ? -1 : oldPage.count() - 1; i >= 0 && oldPage != null; i--) {
            if (loadIfUnread(oldPage, i, last) && oldPage.location(i) != ABSENT) {
                add(oldPage.location(i));
            }
        }
        isFoundReadAhead = false;
        slotExhausted = last == HIGHEST_HASH;
        hash = last + 1;
    }

    /** Returns the highest hash of the page that covers the current hash. */
    private long highestHashOf(@Nullable HashPage page) {
        return page == null ? HIGHEST_HASH : page.hashAfter(hash) - 1;
    }

    /**
     * Whether an entry has a row and is in the unread hash range through {@code last}. As a side effect, sets {@code
     * key} to the entry's key.
     */
    private boolean loadIfUnread(HashPage page, int i, long last) {
        if (page.space(i) != SPACE || page.location(i) == RowLocation.NONE) {
            return false;
        }
        byte[] bytes = page.key(i);
        key.set(SPACE, slot, bytes);
        return Long.compareUnsigned(key.hash, hash) >= 0
                && Long.compareUnsigned(key.hash, last) <= 0;
    }

    private void add(long location) {
        found.add(new Found(slot, key.bytes, location));
    }

    @Override
    public int slot() {
        return current().slot;
    }

    @Override
    public byte[] key() {
        return current().key;
    }

    @Override
    public byte[] row() {
        if (!isFoundReadAhead) {
            isFoundReadAhead = true;
            found.forEach(later -> scans.readAhead(later.location));
        }
        return scans.row(SPACE, current().slot, current().key, current().location);
    }

    private Found current() {
        if (current == null) {
            throw new IllegalStateException("the cursor is not positioned on a row");
        }
        return current;
    }

    @Override
    public void skipTo(int first) {
        while (slot < first) {
            leaveSlot();
        }
        found.clear();
        current = null;
    }

    private void end() {
        skipTo(SlotSet.SLOTS);
    }

    @Override
    public void close() {
        end();
        scans.closed(this);
    }
}
