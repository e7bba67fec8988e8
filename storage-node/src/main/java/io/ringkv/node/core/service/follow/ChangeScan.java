package io.ringkv.node.core.service.follow;

import io.ringkv.model.record.Row;
import io.ringkv.node.core.execution.buffer.WholeStrings;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.service.scan.KeyRows;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.port.RowCursor;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

/**
 * Scans a slot incrementally for the rows that a subscriber lacks. Rows written after the scan started are skipped,
 * because {@link WrittenKeys} tracks those.
 */
final class ChangeScan {
    /** Counts every scanned row in full, including rows that the subscriber already has. */
    private static final int SCANNED_BYTES_MAX = 256 << 10;

    private final Rows rows;
    private final WholeStrings strings;
    private final PrimaryRole role;
    private final Scope scope;
    private final Version through;
    private Version from;
    private boolean isGap;
    private byte @Nullable [] after;

    /** @param position the subscriber's position in the slot */
    ChangeScan(WholeStrings strings, PrimaryRole role, Scope scope, Version position) {
        this.rows = strings.rows();
        this.strings = strings;
        this.role = role;
        this.scope = scope;
        this.isGap = Positions.isGap(role, position);
        this.from = isGap ? Version.NONE : position;
        this.through = role.newest();
    }

    PrimaryRole role() {
        return role;
    }

    Version through() {
        return through;
    }

    /**
     * Continues the scan. Only the last batch carries the subscriber's new position.
     *
     * @param rowsMax the maximum number of rows to examine
     */
    SlotChangeBatch read(int rowsMax) {
        if (!isGap && from.compareTo(role.slot().watermarks().purged()) < 0) {
            // Tombstones that were not read yet have been purged meanwhile, so start over.
            isGap = true;
            from = Version.NONE;
            after = null;
        }
        SlotChangeBatch changes = new SlotChangeBatch(role);
        if (isGap && after == null) {
            changes.markAfterGap();
        }
        int slot = role.slot().number();
        try (RowCursor cursor = new KeyRows(rows, slot, after)) {
            long scannedBytes = 0;
            for (int read = 0;
                    read < rowsMax && Math.max(scannedBytes, changes.bytes()) < SCANNED_BYTES_MAX;
                    read++) {
                if (!cursor.next()) {
                    changes.advanceTo(through);
                    break;
                }
                after = cursor.key();
                Row row = Row.of(cursor.row());
                scannedBytes += after.length + row.length();
                if (isWanted(row) && scope.contains(cursor.key())) {
                    changes.add(
                            cursor.key(), Rows.verified(slot, cursor.key(), cursor.row()), strings);
                }
            }
        }
        changes.markRead();
        return changes;
    }

    private boolean isWanted(Row row) {
        Version version = row.version();
        return version.compareTo(from) > 0
                && version.compareTo(through) <= 0
                && !row.isBelow(role.slot().watermarks().flushed())
                && (row.holdsKey() || row.isTombstone() && !isGap);
    }
}
