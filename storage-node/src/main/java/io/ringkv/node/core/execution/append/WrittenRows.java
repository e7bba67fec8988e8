package io.ringkv.node.core.execution.append;

import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.model.record.Row;

/** Counts the rows that this process has written as a primary. Maintenance sets its rate by them. */
public final class WrittenRows {
    private long newKeys;
    private long expiringKeys;
    private long newPages;
    private long tombstones;
    private long tombstoneBytes;

    WrittenRows() {}

    void add(ReplicatedRecord record) {
        Row row = record.row();
        if (row.isTombstone()) {
            tombstones++;
            tombstoneBytes += record.key().length + row.bytes().length;
        } else if (row.isPage()) {
            newPages += record.replacesLive() ? 0 : 1;
        } else if (row.holdsKey()) {
            newKeys += record.replacesLive() ? 0 : 1;
            expiringKeys += row.nextExpiryMs() == Row.NEVER ? 0 : 1;
        }
    }

    public long newKeys() {
        return newKeys;
    }

    /** Returns the number of writes of keys that expire, or that have fields which do. */
    public long expiringKeys() {
        return expiringKeys;
    }

    public long newPages() {
        return newPages;
    }

    public long tombstones() {
        return tombstones;
    }

    public long tombstoneBytes() {
        return tombstoneBytes;
    }
}
