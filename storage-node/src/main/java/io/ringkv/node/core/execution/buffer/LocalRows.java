package io.ringkv.node.core.execution.buffer;

import io.ringkv.model.record.Row;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.redis.tree.Page;

import org.jspecify.annotations.Nullable;

/** The rows of this shard, for an operation on the event loop. */
public class LocalRows implements NewestRows {
    private final Rows rows;

    public LocalRows(Rows rows) {
        this.rows = rows;
    }

    @Override
    public @Nullable Row find(Key key) {
        return rows.find(key);
    }

    @Override
    public @Nullable Row findMetadata(Key key) {
        return rows.find(key, Rows.Need.METADATA);
    }

    @Override
    public @Nullable Page readPage(Key key) {
        return rows.readPage(key);
    }

    @Override
    public boolean readsCache() {
        return true;
    }
}
