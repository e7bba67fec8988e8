package io.ringkv.node.store.log;

import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSnapshot;
import io.ringkv.node.store.log.index.KeyRef;
import io.ringkv.node.store.log.index.OrderedKeys;
import io.ringkv.node.store.log.index.SlotIndex;
import io.ringkv.node.store.log.segment.StoreGuard;
import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;

import java.util.IdentityHashMap;

/** Opens cursors over slots, and finds and reads rows for them. */
final class Scans {
    private final StoreGuard guard;
    private final LogState content;
    private final RowReader rows;
    private final KeyRef key;
    private final long seed;
    private final IdentityHashMap<RowCursor, Long> open = new IdentityHashMap<>();
    private long opened;

    Scans(StoreGuard guard, LogState content, RowReader rows, long seed) {
        this.guard = guard;
        this.content = content;
        this.rows = rows;
        this.key = new KeyRef(seed);
        this.seed = seed;
    }

    RowCursor open(int space, int slot, byte @Nullable [] after) {
        guard.check();
        OrderedKeys order = content.orders.of(space, slot);
        opened++;
        if (order == null) {
            RowCursor small = new SmallSlotCursor(this, space, slot, after);
            open.put(small, opened);
            return small;
        }
        LargeSlotCursor cursor = new LargeSlotCursor(this, order, space, slot, after);
        open.put(cursor, opened);
        content.orders.opened(cursor);
        return cursor;
    }

    /** @param snapshotBytesMax memory for the old locations of rows that change before they are read */
    RowSnapshot freeze(SlotSet slots, long snapshotBytesMax) {
        guard.check();
        LogStoreSnapshot frozen = new LogStoreSnapshot(this, slots, seed, snapshotBytesMax);
        open.put(frozen, ++opened);
        content.orders.opened(frozen);
        return frozen;
    }

    void closed(RowCursor cursor) {
        open.remove(cursor);
        if (cursor instanceof SlotOrders.Watcher watcher) {
            content.orders.closed(watcher);
        }
    }

    /** Returns how many cursors have been opened. */
    long opened() {
        return opened;
    }

    /** Whether all cursors that were opened up to this value of {@link #opened()} are closed. */
    boolean allClosed(long first) {
        return open.values().stream().noneMatch(number -> number <= first);
    }

    void check() {
        guard.check();
    }

    SlotIndex index() {
        return content.index;
    }

    long location(int space, int slot, byte[] bytes) {
        return content.index.get(key.set(space, slot, bytes));
    }

    byte[] row(int space, int slot, byte[] bytes, long location) {
        return rows.row(key.set(space, slot, bytes), location);
    }
}
