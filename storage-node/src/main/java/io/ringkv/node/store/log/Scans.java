package io.ringkv.node.store.log;

import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSnapshot;
import io.ringkv.node.store.log.index.KeyRef;
import io.ringkv.node.store.log.index.OrderedKeys;
import io.ringkv.node.store.log.index.PageMemory;
import io.ringkv.node.store.log.index.SlotIndex;
import io.ringkv.node.store.log.segment.StoreGuard;
import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;

import java.util.IdentityHashMap;

/** Opens cursors over slots, and finds and reads rows for them. */
final class Scans {
    private final StoreGuard guard;
    private final LogState logState;
    private final RowReader rows;
    private final ReadAhead readAhead;
    private final KeyRef key;
    private final long seed;
    private final IdentityHashMap<RowCursor, Long> open = new IdentityHashMap<>();
    private long opened;

    Scans(StoreGuard guard, LogState logState, RowReader rows, ReadAhead readAhead, long seed) {
        this.readAhead = readAhead;
        this.guard = guard;
        this.logState = logState;
        this.rows = rows;
        this.key = new KeyRef(seed);
        this.seed = seed;
    }

    RowCursor open(int space, int slot, byte @Nullable [] after) {
        guard.check();
        OrderedKeys order = logState.orders.of(space, slot);
        opened++;
        if (order == null) {
            RowCursor small = new SmallSlotCursor(this, space, slot, after);
            open.put(small, opened);
            return small;
        }
        LargeSlotCursor cursor = new LargeSlotCursor(this, order, space, slot, after);
        open.put(cursor, opened);
        logState.orders.opened(cursor);
        return cursor;
    }

    RowSnapshot snapshot(SlotSet slots, PageMemory memory, LogConfig config) {
        guard.check();
        LogStoreSnapshot snapshot = new LogStoreSnapshot(this, slots, seed, memory, config);
        open.put(snapshot, ++opened);
        logState.orders.opened(snapshot);
        return snapshot;
    }

    void closeSnapshots() {
        open.keySet().stream()
                .filter(LogStoreSnapshot.class::isInstance)
                .toList()
                .forEach(RowCursor::close);
    }

    void closed(RowCursor cursor) {
        open.remove(cursor);
        if (cursor instanceof SortedSlots.Watcher watcher) {
            logState.orders.closed(watcher);
        }
    }

    /** Returns how many cursors have been opened. */
    long opened() {
        return opened;
    }

    /** Whether all cursors that were opened up to this value of {@link #opened()} are closed. */
    boolean allClosed(long openedCount) {
        return open.values().stream().noneMatch(number -> number <= openedCount);
    }

    void check() {
        guard.check();
    }

    SlotIndex index() {
        return logState.index;
    }

    long location(int space, int slot, byte[] bytes) {
        return logState.index.get(key.set(space, slot, bytes));
    }

    /** Announces that a cursor will probably read this row soon. */
    void readAhead(long location) {
        if (readAhead.isWorthwhile()) {
            readAhead.start(location);
        }
    }

    byte[] row(int space, int slot, byte[] bytes, long location) {
        return rows.row(key.set(space, slot, bytes), location);
    }
}
