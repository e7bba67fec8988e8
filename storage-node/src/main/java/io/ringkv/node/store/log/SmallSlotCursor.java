package io.ringkv.node.store.log;

import io.ringkv.node.port.RowCursor;
import io.ringkv.node.store.log.segment.RowLocation;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A cursor over a slot with few keys, which are copied and sorted when the cursor is opened. */
final class SmallSlotCursor implements RowCursor {
    private static final int READ_AHEAD_ROWS_MAX = 32;

    private record Entry(byte[] key, long location) {}

    private final Scans scans;
    private final int space;
    private final int slot;
    private final List<Entry> entries = new ArrayList<>();
    private int next;
    private int rowsRead;
    private int nextToReadAhead;
    private @Nullable Entry current;

    SmallSlotCursor(Scans scans, int space, int slot, byte @Nullable [] after) {
        this.scans = scans;
        this.space = space;
        this.slot = slot;
        if (!scans.index().mayHave(space)) {
            return;
        }
        scans.index().forEach(slot, (page, i) -> {
            if (page.space(i) == space && page.location(i) != RowLocation.NONE) {
                byte[] key = page.key(i);
                if (after == null || Arrays.compareUnsigned(key, after) > 0) {
                    entries.add(new Entry(key, page.location(i)));
                }
            }
        });
        entries.sort((a, b) -> Arrays.compareUnsigned(a.key, b.key));
    }

    @Override
    public boolean next() {
        scans.check();
        current = next < entries.size() ? entries.get(next++) : null;
        return current != null;
    }

    @Override
    public int slot() {
        return slot;
    }

    @Override
    public byte[] key() {
        return current().key;
    }

    @Override
    public byte[] row() {
        // Many callers need only a few rows, so the distance grows with the rows that were read.
        int end = Math.min(entries.size(), next + Math.min(rowsRead++, READ_AHEAD_ROWS_MAX));
        for (int i = Math.max(next, nextToReadAhead); i < end; i++) {
            scans.readAhead(entries.get(i).location);
            nextToReadAhead = i + 1;
        }
        return scans.row(space, slot, current().key, current().location);
    }

    private Entry current() {
        if (current == null) {
            throw new IllegalStateException("the cursor is not positioned on a row");
        }
        return current;
    }

    @Override
    public void close() {
        current = null;
        next = entries.size();
        scans.closed(this);
    }
}
