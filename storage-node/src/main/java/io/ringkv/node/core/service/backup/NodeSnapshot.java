package io.ringkv.node.core.service.backup;

import io.ringkv.hashing.Slots;
import io.ringkv.model.keys.CollectionPart;
import io.ringkv.model.keys.PartBuilder;
import io.ringkv.model.record.PageKeys;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.port.RowSnapshot;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.keys.KeyText;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.keys.ListedKeys;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.redis.collection.CollectionDump;
import io.ringkv.redis.collection.StringValue;
import io.ringkv.redis.tree.DamagedCollectionException;
import io.ringkv.redis.tree.Page;
import io.ringkv.redis.tree.PageReader;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * A snapshot of the rows of this node's slots, which a client reads page by page. A page has keys of one database:
 * strings in its block, and a {@link CollectionPart} in each item.
 */
final class NodeSnapshot {
    /** About a millisecond of work. Passing an internal row takes one step. */
    private static final int STEPS_MAX = 4_000;

    private static final int STEPS_PER_ROW = 16;
    private static final int BYTES_MAX = 1 << 20;

    private static final Reply CLIENT_TOO_OLD = Reply.error(
            ErrorCode.WRONG_TYPE,
            "the cluster has collections, such as hashes, which this version of kv cannot back up; use the"
                    + " version that the servers run");

    private record OpenCollection(CollectionDump dump, PartBuilder parts, Version version) {}

    private final RowSnapshot rows;
    private final Version[] flushMarks = new Version[SlotSet.SLOTS];
    private final long atMs;
    private final String shards;

    /** A longer paged string is sent in parts, like a collection. */
    private final int wholeBytesMax;

    private boolean hasUnreadRow;

    /** The collection in the current row, until all its parts are read. */
    private @Nullable OpenCollection collection;

    private int steps;
    private long read;
    private Reply lastPage = Reply.ok();

    /** @param shards the value of {@link Backups#SHARDS} */
    NodeSnapshot(
            RowSnapshot rows,
            List<PrimaryRole> roles,
            long atMs,
            String shards,
            int wholeBytesMax) {
        this.wholeBytesMax = wholeBytesMax;
        this.shards = shards;
        this.rows = rows;
        this.atMs = atMs;
        roles.forEach(
                role -> flushMarks[role.slotNumber()] = role.slot().watermarks().flushed());
    }

    /**
     * @param page counts from 0; the previous page can be read again, because its reply may have been lost
     * @param takesCollections whether the client knows them; an older one would leave them out
     */
    Reply read(long page, boolean takesCollections) {
        Reply reply = read(page);
        return takesCollections || reply.items().isEmpty() ? reply : CLIENT_TOO_OLD;
    }

    private Reply read(long page) {
        if (page == read - 1 || lastPage.isError()) {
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
        try {
            lastPage =
                    page == 0 && !shards.equals("0") ? next().with(Backups.SHARDS, shards) : next();
        } catch (DamagedCollectionException e) {
            lastPage = Reply.error(
                    ErrorCode.COMMAND_FAILED,
                    "the collection " + KeyText.of(rows.key()) + " in database "
                            + Slots.databaseOf(rows.slot())
                            + " has lost some of its data; delete or restore that key, and start a new backup");
        }
        return lastPage;
    }

    private Reply next() {
        List<ListedKey> strings = new ArrayList<>();
        List<Item> parts = new ArrayList<>();
        int database = -1;
        long bytes = 0;
        for (steps = 0; steps < STEPS_MAX && bytes < BYTES_MAX; ) {
            hasUnreadRow = hasUnreadRow || rows.next();
            if (!hasUnreadRow) {
                rows.close();
                return page(database, strings, parts).with("last", 1);
            }
            int rowDatabase = Slots.databaseOf(rows.slot());
            if (database >= 0 && rowDatabase != database) {
                break;
            }
            database = rowDatabase;
            if (collection == null) {
                bytes += readRow(strings);
            }
            if (collection != null && collection.dump.prepare()) {
                Item item = Item.of("PART").with("v", collection.version.toString());
                byte[] part = nextPart(collection).encode();
                parts.add(item.withBlock(part));
                bytes += part.length;
            }
            hasUnreadRow = collection != null;
        }
        return page(database, strings, parts);
    }

    /** Adds the current row if it is a string, or opens it if it is a collection. Returns the bytes added. */
    private int readRow(List<ListedKey> strings) {
        byte[] key = rows.key();
        if (PageKeys.isReserved(key)) {
            steps++;
            return 0;
        }
        steps += STEPS_PER_ROW;
        int slot = rows.slot();
        Row row = Rows.verified(slot, key, rows.row());
        ValueType type = row.type();
        if (type == null || row.hasExpiredAt(atMs) || row.isBelow(flushMarks[slot])) {
            return 0;
        }
        PageReader pages = id -> treePage(slot, id.rowKey(slot));
        byte[] string = StringValue.whole(row, pages, wholeBytesMax);
        if (string != null) {
            ListedKey listed = row.listed(key, string);
            strings.add(listed);
            return listed.bytes();
        }
        collection = new OpenCollection(
                new CollectionDump(key, row, pages),
                new PartBuilder(key, type, row.expiryMs()),
                row.version());
        return 0;
    }

    private @Nullable Page treePage(int slot, byte[] key) {
        steps += STEPS_PER_ROW;
        byte[] stored = rows.find(slot, key);
        return stored == null ? null : Page.of(Rows.verified(slot, key, stored));
    }

    private CollectionPart nextPart(OpenCollection open) {
        while (open.dump.hasNext() && !open.parts.isFull()) {
            open.parts.add(CollectionPart.withoutKey(open.dump.next(PartBuilder.BYTES)));
        }
        boolean more = open.dump.hasNext();
        collection = more ? open : null;
        return open.parts.build(more);
    }

    private static Reply page(int database, List<ListedKey> strings, List<Item> parts) {
        return Reply.ok()
                .withItems(parts)
                .with("db", Math.max(0, database))
                .withBlock(ListedKeys.encode(strings));
    }

    void close() {
        rows.close();
    }
}
