package io.ringkv.node.core.execution.buffer;

import io.ringkv.model.record.Row;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.redis.collection.StringValue;
import io.ringkv.redis.tree.DamagedCollectionException;
import io.ringkv.redis.tree.Page;
import io.ringkv.redis.tree.PageId;

import org.jspecify.annotations.Nullable;

/** Reads strings within one event loop turn, for scans and change feeds, which cannot lock a slot. */
public record WholeStrings(Rows rows, int bytesMax) {
    /** Returns the string of a key's newest row; null if the key must be reported without a value, like a collection. */
    public byte @Nullable [] read(int slot, Row row) {
        try {
            return StringValue.whole(row, id -> page(slot, id), bytesMax);
        } catch (DamagedCollectionException e) {
            // The client gets this error when it reads the key, and the other keys stay readable.
            return null;
        }
    }

    private @Nullable Page page(int slot, PageId id) {
        return Page.of(rows.peek(new Key(slot, id.rowKey(slot))));
    }
}
