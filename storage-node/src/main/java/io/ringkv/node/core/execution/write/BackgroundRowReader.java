package io.ringkv.node.core.execution.write;

import io.ringkv.node.core.execution.buffer.NewestRows;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.KeyLists;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.port.Background;
import io.ringkv.protocol.record.Row;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * The rows of a slot for an operation that is evaluated on a background thread. Each read is delegated to the event
 * loop. The operation has locked the slot, so the rows are as they were when it started.
 */
record BackgroundRowReader(Rows rows, KeyLists keyLists, Slot slot, Background.CoreAccess core)
        implements NewestRows {
    /** The number of rows that are read in one event loop turn. */
    private static final int ROWS_PER_TURN = 200;

    private static final class RowHolder {
        @Nullable
        Row row;
    }

    @Override
    public @Nullable Row find(Key key) {
        RowHolder holder = new RowHolder();
        core.read(() -> holder.row = rows.find(slot.number(), key));
        return holder.row;
    }

    @Override
    public List<@Nullable Row> findWithoutValues(List<Key> keys) {
        List<@Nullable Row> found = new ArrayList<>(keys.size());
        for (int from = 0; from < keys.size(); from += ROWS_PER_TURN) {
            List<Key> batch = keys.subList(from, Math.min(keys.size(), from + ROWS_PER_TURN));
            NewestRows direct = key -> rows.find(slot.number(), key);
            core.runOnLoop(() -> found.addAll(direct.findWithoutValues(batch)));
        }
        return found;
    }

    @Override
    public List<Row> findFirst(List<Key> keys) {
        List<Row> found = new ArrayList<>();
        // Reading through a large collection must not push everything else out of the row cache.
        NewestRows direct = key -> rows.peek(slot.number(), key);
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
