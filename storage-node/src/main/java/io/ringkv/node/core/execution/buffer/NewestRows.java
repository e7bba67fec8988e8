package io.ringkv.node.core.execution.buffer;

import io.ringkv.model.record.Row;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.redis.command.KeyUsage;
import io.ringkv.redis.tree.Page;
import io.ringkv.redis.tree.PageReader;
import io.ringkv.script.StoppedException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/** The source from which an operation reads the rows that it has not read yet. */
@FunctionalInterface
public interface NewestRows {
    int READ_AHEAD_BYTES = 256 << 10;

    /** Returns the newest row of a key, which may be a tombstone; null if the key has none. */
    @Nullable
    Row find(Key key);

    /** Like {@link #find}, but the row may {@linkplain Row#lacksValue lack its value}. */
    default @Nullable Row findMetadata(Key key) {
        return find(key);
    }

    /** See {@link PageReader#read}. */
    default @Nullable Page readPage(Key key) {
        return Page.of(find(key));
    }

    /** See {@link PageReader#readsCache}. */
    default boolean readsCache() {
        return false;
    }

    /** An operation that has locked its keys has just used them. */
    default KeyUsage usageOf(Key key) {
        return KeyUsage.JUST_USED;
    }

    /** Returns the newest rows of several keys without their values, in the order of the keys. */
    default List<@Nullable Row> findWithoutValues(List<Key> keys) {
        List<@Nullable Row> found = new ArrayList<>(keys.size());
        for (Key key : keys) {
            found.add(findWithoutValue(key));
        }
        return found;
    }

    default @Nullable Row findWithoutValue(Key key) {
        Row row = findMetadata(key);
        return row == null ? null : row.withoutValue();
    }

    /** Returns the rows of the first keys, as many as is cheap to read at once. Stops before a key without a row. */
    default List<Row> findFirst(List<Key> keys) {
        List<Row> found = new ArrayList<>(keys.size());
        long bytes = 0;
        for (Key key : keys) {
            Row row = bytes < READ_AHEAD_BYTES ? find(key) : null;
            if (row == null) {
                break;
            }
            found.add(row);
            bytes += row.length();
        }
        return found;
    }

    /**
     * Returns some of the slot's keys with values, in order, from this one on; none only at the end. Listing keys takes
     * long, so on the event loop it stops the operation, which then continues in the background.
     */
    default List<byte[]> keysFrom(byte[] first) {
        throw new StoppedException();
    }
}
