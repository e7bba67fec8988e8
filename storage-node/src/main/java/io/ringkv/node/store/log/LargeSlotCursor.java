package io.ringkv.node.store.log;

import io.ringkv.node.port.RowCursor;
import io.ringkv.node.store.log.index.KeyRef;
import io.ringkv.node.store.log.index.OrderedKeys;
import io.ringkv.node.store.log.segment.RowLocation;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/**
 * A cursor over a slot with many keys, in the order that {@link SortedSlots} maintains. To hide later writes, it records
 * the old locations of the rows that change ahead of it.
 */
final class LargeSlotCursor implements RowCursor, SortedSlots.Watcher {
    private final Scans scans;
    private final OrderedKeys sortedKeys;
    private final int space;
    private final int slot;
    /** The original locations of the rows that have changed since the cursor was opened. */
    private final TreeMap<byte[], Long> oldLocations = new TreeMap<>(Arrays::compareUnsigned);

    private OrderedKeys.@Nullable Cursor keys;
    private long expectedModCount;
    private byte @Nullable [] after;
    private byte @Nullable [] key;
    private long location;
    private boolean ended;

    LargeSlotCursor(
            Scans scans, OrderedKeys sortedKeys, int space, int slot, byte @Nullable [] after) {
        this.scans = scans;
        this.sortedKeys = sortedKeys;
        this.space = space;
        this.slot = slot;
        this.after = after;
    }

    @Override
    public void changed(KeyRef changed, long old) {
        if (changed.slot != slot || changed.space != space) {
            return;
        }
        byte[] bytes =
                Arrays.copyOfRange(changed.bytes, changed.from, changed.from + changed.length);
        if (after == null || Arrays.compareUnsigned(bytes, after) > 0) {
            oldLocations.putIfAbsent(bytes, old);
        }
    }

    @Override
    public boolean next() {
        scans.check();
        key = null;
        while (!ended) {
            byte[] next = nextKey();
            if (next == null) {
                ended = true;
                break;
            }
            after = next;
            Long old = oldLocations.remove(next);
            location = old == null ? scans.location(space, slot, next) : old;
            if (location != RowLocation.NONE) {
                key = next;
                return true;
            }
        }
        return false;
    }

    /** Returns the next key that has a row, or had one. */
    private byte @Nullable [] nextKey() {
        OrderedKeys.Cursor liveKeys = keys;
        if (liveKeys == null || expectedModCount != sortedKeys.modCount()) {
            liveKeys = sortedKeys.cursor(after, false);
            keys = liveKeys;
            expectedModCount = sortedKeys.modCount();
            if (liveKeys.next() && Arrays.equals(liveKeys.key(), after)) {
                liveKeys.next();
            }
        }
        byte[] liveKey = liveKeys.isOnKey() ? liveKeys.key() : null;
        Map.Entry<byte[], Long> changedEntry =
                after == null ? oldLocations.firstEntry() : oldLocations.higherEntry(after);
        if (changedEntry != null
                && (liveKey == null
                        || Arrays.compareUnsigned(changedEntry.getKey(), liveKey) < 0)) {
            return changedEntry.getKey();
        }
        if (liveKey != null) {
            liveKeys.next();
        }
        return liveKey;
    }

    @Override
    public int slot() {
        return slot;
    }

    @Override
    public byte[] key() {
        if (key == null) {
            throw new IllegalStateException("the cursor is not positioned on a row");
        }
        return key;
    }

    @Override
    public byte[] row() {
        return scans.row(space, slot, key(), location);
    }

    @Override
    public void close() {
        ended = true;
        key = null;
        scans.closed(this);
    }
}
