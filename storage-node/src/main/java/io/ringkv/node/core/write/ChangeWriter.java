package io.ringkv.node.core.write;

import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.rows.Key;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.protocol.record.PageKeys;
import io.ringkv.protocol.record.ReplicatedRecord;
import io.ringkv.protocol.record.RequestResult;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.StoredRequestId;
import io.ringkv.protocol.record.Version;

import java.util.ArrayList;
import java.util.List;

/** Appends changes that were decided on another node, or that no client waits for, as one entry of a slot's log. */
public final class ChangeWriter {
    private final Rows rows;
    private final Writes writes;
    private final SlotLog slotLog;

    ChangeWriter(Rows rows, Writes writes, SlotLog slotLog) {
        this.rows = rows;
        this.writes = writes;
        this.slotLog = slotLog;
    }

    /** @param changes must change at least one row */
    public void write(PrimaryRole role, SlotChanges changes) {
        int slot = role.slotNumber();
        List<ReplicatedRecord> records = new ArrayList<>();
        changes.rows().forEach((key, row) -> {
            Row previous = rows.findReplaced(slot, key);
            if (previous != null || !isDeletedPage(key, row)) {
                Row versioned = row.withVersion(slot, key.bytes(), next(role));
                records.add(writes.multiKey().record(role, key, previous, versioned));
            }
        });
        for (SlotChanges.StoredResult result : changes.results()) {
            Version position = next(role);
            StoredRequestId stored = new StoredRequestId(
                    result.id(), position, RequestResult.REPLIED, result.reply());
            records.add(NoOpWrites.requestIdRecord(slot, result.key(), position, stored));
        }
        for (int i = 0; i < changes.results().size(); i++) {
            writes.multiKey().releaseAcknowledgedIds(role, records);
        }
        slotLog.append(role, records);
        writes.messages().add(role, changes.messages(), null);
    }

    /** One transaction of a batch may delete a page that an earlier one has created. */
    private static boolean isDeletedPage(Key key, Row row) {
        return row.isTombstone() && PageKeys.isReserved(key.bytes());
    }

    private static Version next(PrimaryRole role) {
        return new Version(role.term(), role.nextSequence());
    }
}
