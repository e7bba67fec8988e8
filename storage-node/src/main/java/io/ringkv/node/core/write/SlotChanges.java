package io.ringkv.node.core.write;

import io.ringkv.node.core.rows.Key;
import io.ringkv.protocol.message.Message;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.Row;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Everything that a batch of cross-slot transactions changes in one slot.
 *
 * @param rows the new rows of keys and pages; they get their versions when they are written
 */
public record SlotChanges(Map<Key, Row> rows, List<StoredResult> results, List<Message> messages) {
    /** The reply that a retry of a request gets. */
    public record StoredResult(Key key, RequestId id, byte[] reply) {}

    public SlotChanges() {
        this(new LinkedHashMap<>(), new ArrayList<>(0), new ArrayList<>(0));
    }

    public boolean isEmpty() {
        return rows.isEmpty() && results.isEmpty() && messages.isEmpty();
    }
}
