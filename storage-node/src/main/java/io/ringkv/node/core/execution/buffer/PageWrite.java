package io.ringkv.node.core.execution.buffer;

import io.ringkv.model.record.PageKeys;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.tree.PageContent;
import io.ringkv.redis.tree.PageId;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/**
 * A change of an internal row. It gets its version when it is appended to the slot's log.
 *
 * @param before the row that is replaced, possibly without its value; null if there is none
 * @param content null to delete the row
 */
public record PageWrite(
        Key key, @Nullable Row before, @Nullable PageContent content) {
    /** @param content null to delete the row */
    public static PageWrite of(Key key, @Nullable Row before, byte @Nullable [] content) {
        return new PageWrite(
                key, before, content == null ? null : new PageContent.Encoded(content));
    }

    /** Returns the write of a new garbage list. */
    public static PageWrite ofGarbage(int slot, PageId id, List<GarbageList.Item> items) {
        return of(
                new Key(slot, PageKeys.garbageList(slot, id.encode())),
                null,
                GarbageList.encode(items));
    }

    public Row toRow(int slot, Version version) {
        return content == null
                ? Row.tombstone(slot, key.bytes(), version, null)
                : content.toRow(slot, key.bytes(), version);
    }

    public int bytes() {
        return key.bytes().length + (content == null ? 0 : content.length());
    }

    /** Adds the row to changes that get their versions later. */
    public void addTo(int slot, Map<Key, Row> changes) {
        changes.put(key, toRow(slot, Version.NONE));
    }
}
