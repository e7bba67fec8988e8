package io.ringkv.node.core.execution.maintenance;

import io.ringkv.model.record.PageKeys;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.execution.write.WritePath;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Deletes the rows below the flush marks of this primary's slots. These are ordinary deletes, which free pages, keep request
 * ids and reach the change feed. A new primary finds the rest by the slot's count.
 */
final class FlushedKeyCollector extends SlotJob<FlushedKeyCollector.Task> {
    private static final int BYTES_PER_STEP = 1 << 20;
    private static final int TURNS_PER_TICK = 20;

    static final class Task {
        /** The last key that was read; null at the start of the slot. */
        byte @Nullable [] after;
    }

    private final Rows rows;
    private final WritePath writes;
    private final RolePasses passes;

    FlushedKeyCollector(MaintenanceContext context, SlotClaims claims) {
        // With the tiny pages of tests, a few keys take several turns too.
        super(
                claims,
                context.config().bounds().pageBytes() / 16,
                new CollectorPace(TURNS_PER_TICK));
        this.rows = context.rows();
        this.writes = context.writes();
        this.passes = RolePasses.quick(context.roles());
        writes.internal.onFlush(this::enqueueFlushed);
    }

    private void enqueueFlushed(List<PrimaryRole> roles) {
        for (PrimaryRole role : roles) {
            if (role.slot().counts().flushedKeys() > 0) {
                enqueue(role, Task::new);
            }
        }
    }

    @Override
    void findWork(long now) {
        enqueueFlushed(passes.due(now));
    }

    /** The scan passes the new keys too. */
    @Override
    long workCaused() {
        return 2 * writes.log.written().newKeys();
    }

    @Override
    int step(long now, PrimaryRole role, Task task, int rowsMax) {
        long before = role.slot().counts().flushedKeys();
        int read = before == 0 ? 0 : deleteSome(role, task, rowsMax);
        long left = role.slot().counts().flushedKeys();
        if (left < before) {
            pace.awaitReplicas(role);
        }
        if (task.after == null || left == 0) {
            finish(role);
        }
        return 1 + read;
    }

    /** Returns the work done. At the end of the slot, the task is at its start again. */
    private int deleteSome(PrimaryRole role, Task task, int rowsMax) {
        int slot = role.slotNumber();
        int read = 0;
        long bytes = 0;
        try (RowCursor cursor = rows.scan(RowSpace.DATA, slot, task.after)) {
            while (cursor.next()) {
                byte[] key = cursor.key();
                if (PageKeys.isReserved(key)) {
                    task.after = PageKeys.skipFrom(key);
                    return read;
                }
                Row row = Rows.verified(slot, key, cursor.row());
                if (row.isBelow(role.slot().watermarks().flushed())) {
                    writes.internal.delete(role, new Key(slot, key), row);
                }
                bytes += key.length + row.length();
                if (++read == rowsMax || bytes >= BYTES_PER_STEP) {
                    task.after = key;
                    return rowsMax;
                }
            }
        }
        task.after = null;
        return read;
    }

    @Override
    long backlogOf(PrimaryRole role, Task task) {
        return role.slot().counts().flushedKeys();
    }
}
