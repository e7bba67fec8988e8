package io.ringkv.node.core.maintenance;

import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.recovery.PrimaryRoles;
import io.ringkv.node.core.rows.Key;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.write.WritePath;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.protocol.record.PageKeys;
import io.ringkv.protocol.record.Row;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Deletes the rows below the flush marks of this primary's slots, a bounded number per event loop turn. These are ordinary
 * deletes, which free pages, keep request ids and reach the change feed. A new primary finds the rest by the slot's count.
 */
public final class FlushedKeyCollector {
    private static final int BYTES_PER_TURN = 1 << 20;

    private static final int TURNS_PER_TICK = 20;

    /** Older tombstones are purged at once, or those of a large flush would double the store's index. */
    private static final int UNPURGED_MAX = 10_000;

    /** @param after the last key that was read; null at the start of the slot */
    private record Task(PrimaryRole role, byte @Nullable [] after) {}

    private record Deleted(PrimaryRole role, int keys) {}

    private final Rows rows;
    private final WritePath writes;
    private final Purges purges;
    private final RolePasses passes;
    private final long backlogBytesMax;
    private final CollectorPace pace = new CollectorPace(TURNS_PER_TICK);

    /** Fewer than one purge removes, and only a few with the tiny pages of tests. */
    private final int rowsPerTurn;

    private final Set<PrimaryRole> rolesWithTask = new LinkedHashSet<>();
    private final Deque<Task> tasks = new ArrayDeque<>();

    /** Tasks whose slot cannot be written at the moment. They are tried again at the next tick. */
    private final List<Task> postponed = new ArrayList<>();

    private final Deque<Deleted> unpurged = new ArrayDeque<>();
    private int unpurgedKeys;

    private int rowsLeft;
    private long bytesLeft;

    public FlushedKeyCollector(
            PrimaryRoles roles, Rows rows, WritePath writes, Purges purges, NodeConfig config) {
        this.rows = rows;
        this.writes = writes;
        this.purges = purges;

        this.passes = RolePasses.quick(roles);
        this.backlogBytesMax = config.bounds().peerBacklogBytes() / 256;
        this.rowsPerTurn = config.bounds().pageBytes() / 16;
        writes.internal.onFlush(this::enqueue);
    }

    private void enqueue(List<PrimaryRole> roles) {
        for (PrimaryRole role : roles) {
            if (role.slot().counts().flushedKeys() > 0 && rolesWithTask.add(role)) {
                tasks.add(new Task(role, null));
            }
        }
    }

    public void tick(long now) {
        pace.tick(writes.admission.full());
        tasks.addAll(postponed);
        postponed.clear();
        enqueue(passes.due(now));
        if (tasks.isEmpty()) {
            unpurged.clear();
            unpurgedKeys = 0;
        }
    }

    /** Whether there is more to delete in the next turn. */
    public boolean hasPendingWork() {
        return !tasks.isEmpty() && pace.mayContinue();
    }

    /** Deletes at full speed until the next tick. Returns whether there is anything to delete. */
    boolean hurry() {
        pace.hurry();
        return hasPendingWork();
    }

    public void endTurn(long now) {
        if (tasks.isEmpty() || !pace.tryStartTurn(now)) {
            return;
        }
        bytesLeft = BYTES_PER_TURN;
        for (rowsLeft = rowsPerTurn; hasBudget() && !tasks.isEmpty(); rowsLeft--) {
            Task task = tasks.remove();
            PrimaryRole role = task.role;
            if (role.hasEnded() || role.slot().counts().flushedKeys() == 0) {
                rolesWithTask.remove(role);
            } else if (mayWrite(role)) {
                step(task);
            } else {
                postponed.add(task);
            }
        }
        while (unpurgedKeys > UNPURGED_MAX) {
            Deleted oldest = unpurged.remove();
            unpurgedKeys -= oldest.keys;
            purges.purge(oldest.role, oldest.role.replicatedToAll());
        }
    }

    private boolean hasBudget() {
        return rowsLeft > 0 && bytesLeft > 0;
    }

    private boolean mayWrite(PrimaryRole role) {
        return role.active()
                && !role.switchingTerm()
                && !writes.isLocked(role)
                && role.followersKeepUp(backlogBytesMax);
    }

    private void step(Task task) {
        PrimaryRole role = task.role;
        long before = role.slot().counts().flushedKeys();
        byte[] last = deleteSome(role, task.after);
        if (last == null) {
            rolesWithTask.remove(role);
        } else {
            tasks.add(new Task(role, last));
        }
        int deleted = (int) (before - role.slot().counts().flushedKeys());
        if (deleted > 0) {
            pace.awaitReplicas(role);
            unpurged.add(new Deleted(role, deleted));
            unpurgedKeys += deleted;
        }
    }

    /** Returns the key after which to continue; null at the end of the slot. */
    private byte @Nullable [] deleteSome(PrimaryRole role, byte @Nullable [] after) {
        int slot = role.slotNumber();
        try (RowCursor cursor = rows.scan(RowSpace.DATA, slot, after)) {
            while (cursor.next()) {
                byte[] key = cursor.key();
                if (PageKeys.isReserved(key)) {
                    return PageKeys.skipFrom(key);
                }
                Row row = Rows.verified(slot, key, cursor.row());
                if (row.isBelow(role.slot().watermarks().flushed())) {
                    writes.internal.delete(role, new Key(slot, key), row);
                }
                rowsLeft--;
                bytesLeft -= key.length + row.length();
                if (!hasBudget()) {
                    return key;
                }
            }
        }
        return null;
    }
}
