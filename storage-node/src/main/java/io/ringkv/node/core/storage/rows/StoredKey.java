package io.ringkv.node.core.storage.rows;

import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.protocol.record.RequestId;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Everything that a slot stores for one key. Only the complete state determines the outcome of each request, so a slot
 * transfer sends all of it or nothing.
 *
 * @param row null if only request ids are left
 * @param ids the rows of the request ids, in order
 */
public record StoredKey(byte[] key, byte @Nullable [] row, List<byte[]> ids) {
    /** Combines two stored states of this key: the newer row, and the ids of both. A damaged row is ignored. */
    public StoredKey newestWith(int slot, StoredKey other) {
        boolean otherIsNewer = other.row != null
                && Row.of(other.row).intactFor(slot, key)
                && (row == null
                        || Row.of(other.row).version().compareTo(Row.of(row).version()) > 0);
        Map<RequestId, byte[]> both = new LinkedHashMap<>();
        other.ids.forEach(id -> both.put(StoredRequestId.decode(id).id(), id));
        ids.forEach(id -> both.put(StoredRequestId.decode(id).id(), id));
        return new StoredKey(key, otherIsNewer ? other.row : row, List.copyOf(both.values()));
    }
}
