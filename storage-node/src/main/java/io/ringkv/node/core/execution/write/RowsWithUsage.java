package io.ringkv.node.core.execution.write;

import io.ringkv.node.core.storage.rows.AccessTimes;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.redis.command.KeyUsage;

/** Local rows that also know how their keys have been used. */
class RowsWithUsage extends LocalRows {
    private final int slot;
    private final AccessTimes accessTimes;
    private final long now;

    RowsWithUsage(Rows rows, int slot, AccessTimes accessTimes, long now) {
        super(rows, slot);
        this.slot = slot;
        this.accessTimes = accessTimes;
        this.now = now;
    }

    @Override
    public KeyUsage usageOf(Key key) {
        return accessTimes.usageOf(now, slot, key);
    }
}
