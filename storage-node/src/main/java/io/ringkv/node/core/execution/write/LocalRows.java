package io.ringkv.node.core.execution.write;

import io.ringkv.model.record.Row;
import io.ringkv.node.core.execution.buffer.NewestRows;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.redis.tree.Page;

import org.jspecify.annotations.Nullable;

/** The rows of one slot of this shard, for an operation on the event loop. */
class LocalRows implements NewestRows {
    private final Rows source;
    private final int slotNumber;

    LocalRows(Rows source, int slotNumber) {
        this.source = source;
        this.slotNumber = slotNumber;
    }

    @Override
    public @Nullable Row find(Key key) {
        return source.find(slotNumber, key);
    }

    @Override
    public @Nullable Row findMetadata(Key key) {
        return source.find(slotNumber, key, Rows.Need.METADATA);
    }

    @Override
    public @Nullable Page readPage(Key key) {
        return source.readPage(slotNumber, key);
    }

    @Override
    public boolean readsCache() {
        return true;
    }
}
