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

    private final WholeStrings strings;
    private final PrimaryRole role;
    private final Scope scope;
    private final Version through;

    /** {@link Version#NONE} after a gap. */
    private Version from;

    private byte @Nullable [] after;

    /** @param position the subscriber's position in the slot */
    ChangeScan(WholeStrings strings, PrimaryRole role, Scope scope, Version position) {
        this.strings = strings;
        this.role = role;
        this.scope = scope;
        this.from = Positions.isGap(role, position) ? Version.NONE : position;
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
        if (!from.isNone() && from.compareTo(role.slot().watermarks().purged()) < 0) {
            // Tombstones that were not read yet have been purged meanwhile, so start over.
            from = Version.NONE;
            after = null;
        }
        SlotChangeBatch changes = new SlotChangeBatch(role, from.isNone() && after == null);
        int slot = role.slot().number();
        try (RowCursor cursor = new KeyRows(strings.rows(), slot, after)) {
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
                    Row verified = Rows.verified(slot, after, cursor.row());
                    changes.add(verified.listed(after, strings.read(slot, verified)));
                }
            }
        }
        return changes;
    }

    private boolean isWanted(Row row) {
        Version version = row.version();
        return version.compareTo(from) > 0
                && version.compareTo(through) <= 0
                && !row.isBelow(role.slot().watermarks().flushed())
                && (row.holdsKey() || row.isTombstone() && !from.isNone());
    }
}
