package io.ringkv.node.core.execution.background;

import io.ringkv.hashing.Slots;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.KeyLists;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.port.KeyCursor;

import java.util.ArrayList;
import java.util.List;

/** Finds the next keys of one of the databases 1–15. Passing the keys of a flush may take many event loop turns. */
final class SlotKeys {
    private static final int KEYS_PER_TURN = 1_000;
    private static final int BYTES_PER_TURN = 1 << 20;

    private final Rows rows;
    private final KeyLists lists;
    private final Slot slot;
    private final List<byte[]> found = new ArrayList<>();
    private byte[] from;
    private boolean isDone;

    SlotKeys(Rows rows, KeyLists lists, Slot slot, byte[] from) {
        this.rows = rows;
        this.lists = lists;
        this.slot = slot;
        this.from = from;
    }

    /** Whether some keys were found, or there are none. */
    boolean isDone() {
        return isDone;
    }

    List<byte[]> found() {
        return found;
    }

    void read() {
        int number = slot.number();
        long bytes = 0;
        try (KeyCursor cursor = lists.open(Slots.databaseOf(number), from, false)) {
            for (int read = 0; slot.counts().keys() > 0 && cursor.next(); read++) {
                from = cursor.key();
                if (read == KEYS_PER_TURN || bytes >= BYTES_PER_TURN) {
                    isDone = !found.isEmpty();
                    return;
                }
                Row row = slot.counts().flushedKeys() > 0 ? rows.peek(new Key(number, from)) : null;
                bytes += from.length + (row == null ? 0 : row.length());
                if (row == null || !row.isFlushed()) {
                    found.add(from);
                }
            }
        }
        isDone = true;
    }
}
