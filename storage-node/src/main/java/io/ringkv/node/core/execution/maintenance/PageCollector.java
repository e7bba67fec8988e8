package io.ringkv.node.core.execution.maintenance;

import io.ringkv.model.record.PageKeys;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.execution.buffer.GarbageList;
import io.ringkv.node.core.execution.buffer.PageWrite;
import io.ringkv.node.core.execution.write.WritePath;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.redis.tree.Page;
import io.ringkv.redis.tree.PageId;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;

/**
 * Deletes the pages that garbage lists name. Each step is one entry of the slot's log, which deletes pages and shortens their
 * list, so a new primary continues where the old one stopped.
 */
final class PageCollector extends SlotJob<PageCollector.Task> {
    private static final int ROWS_PER_STEP = 128;
    private static final int BYTES_PER_STEP = 1 << 20;

    /** Lists that do not fit into the queues are found later, by a scan of their slot. */
    private static final int QUEUED_MAX = 10_000;

    static final class Task {
        /** The keys of garbage lists. */
        final Deque<byte[]> lists = new ArrayDeque<>(2);

        /** The key after which the scan for further lists continues; null without a scan. */
        byte @Nullable [] scanAfter;
    }

    private final Rows rows;
    private final WritePath writes;
    private final RolePasses passes;
    private int queued;
    private long freed;

    PageCollector(MaintenanceContext context, SlotClaims claims) {
        super(claims, ROWS_PER_STEP, new CollectorPace(Integer.MAX_VALUE));
        this.rows = context.rows();
        this.writes = context.writes();
        this.passes = RolePasses.quick(context.roles());
        writes.log.onNewGarbageList((role, key) -> {
            Task task = enqueue(role, Task::new);
            if (queued < QUEUED_MAX) {
                add(task, key);
            } else {
                startScan(task);
            }
        });
    }

    long freed() {
        return freed;
    }

    private void add(Task task, byte[] list) {
        task.lists.add(list);
        queued++;
    }

    private static void startScan(Task task) {
        task.scanAfter = Objects.requireNonNullElseGet(task.scanAfter, PageKeys::beforeAll);
    }

    @Override
    void removed(Task task) {
        queued -= task.lists.size();
    }

    @Override
    void findWork(long now) {
        for (PrimaryRole role : passes.due(now)) {
            long lists = role.slot().counts().garbageLists();
            Task task = lists == 0 ? null : enqueue(role, Task::new);
            if (task != null && task.lists.size() < lists) {
                startScan(task);
            }
        }
    }

    /** A small collection costs about as much again for its list. */
    @Override
    long workCaused() {
        return 2 * writes.log.written().newPages();
    }

    @Override
    int step(long now, PrimaryRole role, Task task, int rowsMax) {
        int rowsRead = 0;
        if (!task.lists.isEmpty()) {
            queued--;
            rowsRead = collect(role, task, task.lists.remove());
        } else if (task.scanAfter != null) {
            rowsRead = scan(role, task);
        }
        if (task.lists.isEmpty() && task.scanAfter == null) {
            finish(role);
        }
        return 1 + rowsRead;
    }

    @Override
    long backlogOf(PrimaryRole role, Task task) {
        return role.slot().counts().garbageLists();
    }

    /** Returns the number of rows read. */
    private int scan(PrimaryRole role, Task task) {
        int read = 0;
        try (RowCursor cursor = rows.scan(RowSpace.DATA, role.slotNumber(), task.scanAfter)) {
            task.scanAfter = null;
            while (cursor.next() && PageKeys.isGarbageList(cursor.key())) {
                if (Row.of(cursor.row()).isPage()) {
                    add(task, cursor.key());
                }
                if (++read == ROWS_PER_STEP) {
                    task.scanAfter = cursor.key();
                    break;
                }
            }
        }
        return read;
    }

    /** Works from the end of the list, depth first, so that the list stays short. Returns the work done, in rows. */
    private int collect(PrimaryRole role, Task task, byte[] name) {
        int slot = role.slotNumber();
        Key listKey = new Key(slot, name);
        Row list = rows.peek(listKey);
        if (list == null || !list.isPage()) {
            return 0;
        }
        List<GarbageList.Item> items = GarbageList.decode(list.value());
        List<PageWrite> deletes = new ArrayList<>();
        int read = 0;
        long bytes = 0;
        for (; read < ROWS_PER_STEP && bytes < BYTES_PER_STEP && !items.isEmpty(); read++) {
            GarbageList.Item item = items.remove(items.size() - 1);
            Key key = new Key(slot, item.id().rowKey(slot));
            Row page = rows.peek(key);
            if (page != null && page.isPage()) {
                deletes.add(new PageWrite(key, page.withoutValue(), null));
                bytes += page.length();
            }
            addSuccessors(item, page, items);
        }
        freed += deletes.size();
        deletes.add(
                PageWrite.of(listKey, list, items.isEmpty() ? null : GarbageList.encode(items)));
        writes.log.appendPages(role, deletes);
        pace.awaitReplicas(role);
        if (!items.isEmpty()) {
            add(task, name);
        }
        return bytes < BYTES_PER_STEP ? read : ROWS_PER_STEP;
    }

    private static void addSuccessors(
            GarbageList.Item item, @Nullable Row page, List<GarbageList.Item> items) {
        PageId id = item.id();
        if (item.kind() == GarbageList.Kind.RANGE && id.number() > 1) {
            items.add(new GarbageList.Item(item.kind(), id.withNumber(id.number() - 1)));
        } else if (item.kind() == GarbageList.Kind.SUBTREE && page != null && page.isPage()) {
            Page.childrenOf(page.value())
                    .forEach(child -> items.add(new GarbageList.Item(item.kind(), child)));
        }
    }
}
