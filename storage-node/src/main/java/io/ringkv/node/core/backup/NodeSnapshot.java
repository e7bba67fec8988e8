package io.ringkv.node.core.backup;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.port.RowSnapshot;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.keys.ListedKeys;
import io.ringkv.protocol.record.Row;

import java.util.ArrayList;
import java.util.List;

/** A snapshot of the rows of this node's slots, which a client reads page by page. A page has keys of one database. */
final class NodeSnapshot {
    /** About a millisecond of work. */
    private static final int ROWS_MAX = 250;

    private static final int BYTES_MAX = 1 << 20;

    private final RowSnapshot rows;
    private final long atMs;
    private boolean hasUnreadRow;
    private long read;
    private Reply lastPage = Reply.ok();

    NodeSnapshot(RowSnapshot rows, long atMs) {
        this.rows = rows;
        this.atMs = atMs;
    }

    /** @param page counts from 0; the previous page can be read again, because its reply may have been lost */
    Reply read(long page) {
        if (page == read - 1) {
            return lastPage;
        }
        if (page != read) {
            return Reply.error(ErrorCode.BAD_ARGUMENT, "page " + read + " comes next, not " + page);
        }
        if (rows.isInvalidated()) {
            return Reply.error(
                    ErrorCode.TOO_LARGE,
                    "so many keys changed while the backup was read that this node could not keep their old"
                            + " values; take it when the write load is lower");
        }
        read++;
        lastPage = next();
        return lastPage;
    }

    private Reply next() {
        List<ListedKey> keys = new ArrayList<>();
        int database = -1;
        long bytes = 0;
        for (int steps = 0; steps < ROWS_MAX && bytes < BYTES_MAX; steps++) {
            hasUnreadRow = hasUnreadRow || rows.next();
            if (!hasUnreadRow) {
                rows.close();
                return page(database, keys).with("last", 1);
            }
            int rowDatabase = Slots.databaseOf(rows.slot());
            if (database >= 0 && rowDatabase != database) {
                break;
            }
            database = rowDatabase;
            hasUnreadRow = false;
            byte[] key = rows.key();
            Row row = Rows.verified(rows.slot(), key, rows.row());
            if (row.isPut() && !row.hasExpiredAt(atMs)) {
                ListedKey listed = ListedKey.of(key, row);
                keys.add(listed);
                bytes += listed.bytes();
            }
        }
        return page(database, keys);
    }

    private static Reply page(int database, List<ListedKey> keys) {
        return Reply.ok().with("db", Math.max(0, database)).withBlock(ListedKeys.encode(keys));
    }

    void close() {
        rows.close();
    }
}
