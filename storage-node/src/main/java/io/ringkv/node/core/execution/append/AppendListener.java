package io.ringkv.node.core.execution.append;

import io.ringkv.model.record.Row;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.storage.rows.Key;

/** Notified of each record that this node appends to a slot's log. The record is not committed yet. */
@FunctionalInterface
public interface AppendListener {
    /** @param row may be a record that changes only the slot's watermarks or request ids, and no key */
    void appended(PrimaryRole role, Key key, Row row);
}
