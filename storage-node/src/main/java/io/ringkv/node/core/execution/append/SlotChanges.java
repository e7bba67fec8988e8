package io.ringkv.node.core.execution.append;

import io.ringkv.model.record.RequestResult;
import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.message.Message;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Everything that a batch of cross-slot transactions changes in one slot. */
public final class SlotChanges {
    /** The reply that a retry of a request gets. */
    public record StoredResult(Key key, RequestId id, byte[] reply) {}

    private final Map<Key, Row> rows = new LinkedHashMap<>();
    private final List<StoredResult> results = new ArrayList<>(0);
    private final List<Message> messages = new ArrayList<>(0);
    private boolean flushes;

    /** Returns the new rows of keys and pages. They get their versions when they are written. */
    public Map<Key, Row> rows() {
        return rows;
    }

    public List<StoredResult> results() {
        return results;
    }

    public List<Message> messages() {
        return messages;
    }

    /** Whether all keys of the slot are deleted before the rows are written. */
    public boolean flushes() {
        return flushes;
    }

    public SlotChanges addFlush() {
        flushes = true;
        return this;
    }

    public boolean isEmpty() {
        return rows.isEmpty() && results.isEmpty() && messages.isEmpty() && !flushes;
    }

    /** Returns the size of the rows, their keys and the stored replies. */
    public long bytes() {
        return rows.entrySet().stream()
                        .mapToLong(row ->
                                row.getKey().bytes().length + row.getValue().length())
                        .sum()
                + results.stream().mapToLong(result -> result.reply.length).sum();
    }

    /** Adds later changes. They may include a flush only if there are no earlier ones. */
    public void addAll(SlotChanges later) {
        rows.putAll(later.rows);
        results.addAll(later.results);
        messages.addAll(later.messages);
        flushes |= later.flushes;
    }

    /** Returns the result that these changes store for a request. It has no version yet. */
    public @Nullable StoredRequestId findResult(Key key, RequestId id) {
        for (StoredResult result : results) {
            if (result.id.equals(id) && result.key.equals(key)) {
                return new StoredRequestId(id, Version.NONE, RequestResult.REPLIED, result.reply);
            }
        }
        return null;
    }
}
