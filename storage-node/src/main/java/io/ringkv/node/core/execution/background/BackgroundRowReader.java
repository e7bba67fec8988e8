package io.ringkv.node.core.execution.background;

import io.ringkv.model.record.Row;
import io.ringkv.node.core.execution.buffer.LocalRows;
import io.ringkv.node.core.execution.buffer.NewestRows;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.KeyLists;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.port.Background;
import io.ringkv.redis.tree.Page;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The rows of a slot for an operation that is evaluated on a background thread. Each read is delegated to the event
 * loop. The operation has locked the slot, so the rows are as they were when it started.
 */
public final class BackgroundRowReader implements NewestRows {
    /** The number of rows that are read in one event loop turn. */
    private static final int ROWS_PER_TURN = 200;

    private static final int INNER_PAGE_BYTES_MAX = 256 << 10;

    private static final class RowHolder {
        @Nullable
        Row row;
    }

    private final Rows rows;
    private final KeyLists keyLists;
    private final Slot slot;
    private final Background.CoreAccess core;

    /** Each command of a transaction or script descends through the same inner pages. */
    private final Map<Key, Row> innerPages = new LinkedHashMap<>();

    private long innerPageBytes;

    public BackgroundRowReader(
            Rows rows, KeyLists keyLists, Slot slot, Background.CoreAccess core) {
        this.rows = rows;
        this.keyLists = keyLists;
        this.slot = slot;
        this.core = core;
    }

    @Override
    public @Nullable Row find(Key key) {
        RowHolder holder = new RowHolder();
        holder.row = innerPages.get(key);
        if (holder.row == null) {
            core.read(() -> holder.row = rows.find(key));
            keepIfInnerPage(key, holder.row);
        }
        return holder.row;
    }

    private void keepIfInnerPage(Key key, @Nullable Row row) {
        if (row == null || !Page.isInner(row)) {
            return;
        }
        if (innerPageBytes > INNER_PAGE_BYTES_MAX) {
            innerPages.clear();
            innerPageBytes = 0;
        }
        innerPages.put(key, row);
        innerPageBytes += row.length();
    }

    @Override
    public List<@Nullable Row> findWithoutValues(List<Key> keys) {
        List<@Nullable Row> found = new ArrayList<>(keys.size());
        for (int from = 0; from < keys.size(); from += ROWS_PER_TURN) {
            List<Key> batch = keys.subList(from, Math.min(keys.size(), from + ROWS_PER_TURN));
            NewestRows direct = new LocalRows(rows);
            core.runOnLoop(() -> found.addAll(direct.findWithoutValues(batch)));
        }
        return found;
    }

    @Override
    public List<Row> findFirst(List<Key> keys) {
        List<Row> found = new ArrayList<>();
        // Reading through a large collection must not push everything else out of the row cache.
        NewestRows direct = key -> rows.peek(key);
        core.runOnLoop(() -> found.addAll(direct.findFirst(keys)));
        return found;
    }

    @Override
    public List<byte[]> keysFrom(byte[] first) {
        SlotKeys keys = new SlotKeys(rows, keyLists, slot, first);
        while (!keys.isDone()) {
            core.runOnLoop(keys::read);
        }
        return keys.found();
    }
}
