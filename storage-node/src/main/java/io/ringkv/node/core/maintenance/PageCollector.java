package io.ringkv.node.core.maintenance;

import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.multikey.GarbageList;
import io.ringkv.node.core.multikey.PageWrite;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.recovery.PrimaryRoles;
import io.ringkv.node.core.rows.Key;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.write.GarbageLimit;
import io.ringkv.node.core.write.WritePath;
import io.ringkv.node.port.RowCursor;
import io.ringkv.node.port.RowSpace;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.PageKeys;
import io.ringkv.protocol.record.Row;
import io.ringkv.redis.tree.Page;
import io.ringkv.redis.tree.PageId;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Deletes the pages that garbage lists name, a bounded number per event loop turn. Each step is one entry of the slot's
 * log, which deletes pages and shortens their list, so a new primary continues where the old one stopped.
 */
public final class PageCollector implements StatsSource {
    private static final int ROWS_PER_STEP = 128;
    private static final int BYTES_PER_STEP = 1 << 20;

    /** A turn that has written pages may delete as many more, so that garbage cannot pile up under load. */
    private static final int ROWS_PER_TURN = 128;

    private static final int ROWS_PER_TURN_MAX = 4_096;

    /** Lists that do not fit into the queue are found later, by a scan of their slot. */
    private static final int QUEUED_MAX = 10_000;

    /**
     * @param key a garbage list; for a scan, the key after which it continues
     * @param isScan whether the task searches the slot for garbage lists
     */
    private record Task(PrimaryRole role, byte[] key, boolean isScan) {}

    private final Rows rows;
    private final WritePath writes;
    private final RolePasses passes;
    private final long backlogBytesMax;
    private final CollectorPace pace = new CollectorPace(Integer.MAX_VALUE);
    private final Deque<Task> tasks = new ArrayDeque<>();

    /** Tasks whose slot cannot be written at the moment. They are tried again at the next tick. */
    private final List<Task> postponed = new ArrayList<>();

    /** The number of tasks of each slot that has any. */
    private final Map<PrimaryRole, Integer> taskCounts = new LinkedHashMap<>();

    private long pagesWrittenBefore;
    private long freed;

    public PageCollector(PrimaryRoles roles, Rows rows, WritePath writes, NodeConfig config) {
        this.rows = rows;
        this.writes = writes;
        this.passes = RolePasses.quick(roles);
        this.backlogBytesMax = config.bounds().peerBacklogBytes() / 4;
        writes.log.onNewGarbageList((role, key) -> enqueue(new Task(role, key, false)));
    }

    @Override
    public Reply addStats(Reply stats) {
        return stats.withItem(StatsSource.count("pages-freed", freed));
    }

    private void enqueue(Task task) {
        if (tasks.size() + postponed.size() < QUEUED_MAX) {
            tasks.add(task);
            taskCounts.merge(task.role, 1, Integer::sum);
        }
    }

    public void tick(long now) {
        pace.tick(writes.admission.full());
        tasks.addAll(postponed);
        postponed.clear();
        for (PrimaryRole role : passes.due(now)) {
            if (role.slot().counts().garbageLists() > 0 && !taskCounts.containsKey(role)) {
                enqueue(new Task(role, PageKeys.beforeAll(), true));
            }
        }
    }

    /** Whether there is more to delete in the next turn. */
    public boolean hasPendingWork() {
        return !tasks.isEmpty() && pace.mayContinue()
                || writes.garbageLimit.hasLockedSlots()
                        && writes.garbageLimit.lockedSlots().stream().anyMatch(this::isReady);
    }

    /** Deletes at full speed until the next tick. Returns whether there is anything to delete. */
    boolean hurry() {
        pace.hurry();
        return hasPendingWork();
    }

    /** Works on the slots that wait for their {@link GarbageLimit}. Returns whether that has unlocked one. */
    public boolean collectLockedSlots() {
        boolean hasUnlocked = false;
        long budget = ROWS_PER_TURN_MAX / 4;
        for (PrimaryRole role : writes.garbageLimit.lockedSlots()) {
            while (budget > 0 && mustCollect(role) && isReady(role)) {
                budget -= run(removeTaskOf(role));
            }
            if (!mustCollect(role)) {
                writes.garbageLimit.unlock(role);
                hasUnlocked = true;
            }
        }
        return hasUnlocked;
    }

    private boolean mustCollect(PrimaryRole role) {
        return writes.garbageLimit.isExceeded(role)
                && taskCounts.containsKey(role)
                && role.active()
                && !role.switchingTerm();
    }

    private boolean isReady(PrimaryRole role) {
        return !writes.deferred.isPending(role.slotNumber())
                && role.followersKeepUp(backlogBytesMax);
    }

    private Task removeTaskOf(PrimaryRole role) {
        Task task = Stream.concat(postponed.stream(), tasks.stream())
                .filter(each -> each.role.equals(role))
                .findFirst()
                .orElseThrow();
        if (!postponed.remove(task)) {
            tasks.remove(task);
        }
        return task;
    }

    public void endTurn(long now) {
        boolean hasTime = !tasks.isEmpty() && pace.tryStartTurn(now);
        collect(Math.min(
                ROWS_PER_TURN_MAX,
                (hasTime ? ROWS_PER_TURN : 0) + writes.log.pagesWritten() - pagesWrittenBefore));
        pagesWrittenBefore = writes.log.pagesWritten();
    }

    /** Deletes about this many rows at most. Returns what is left of that number. */
    long collect(long rowsMax) {
        long budget = rowsMax;
        while (budget > 0 && !tasks.isEmpty()) {
            Task task = tasks.remove();
            PrimaryRole role = task.role;
            if (!role.hasEnded() && !mayWrite(role)) {
                postponed.add(task);
                budget--;
                continue;
            }
            budget -= run(task);
        }
        return budget;
    }

    /** Returns the work done, in rows. */
    private int run(Task task) {
        taskCounts.computeIfPresent(task.role, (any, count) -> count == 1 ? null : count - 1);
        return 1 + (task.role.hasEnded() ? 0 : task.isScan ? scan(task) : step(task));
    }

    /** A locked slot may have staged pages, whose garbage list must not be collected yet (rule C2). */
    private boolean mayWrite(PrimaryRole role) {
        return role.active()
                && !role.switchingTerm()
                && !writes.isLocked(role)
                && role.followersKeepUp(backlogBytesMax);
    }

    /** Returns the number of rows read. */
    private int scan(Task task) {
        int read = 0;
        try (RowCursor cursor = rows.scan(RowSpace.DATA, task.role.slotNumber(), task.key)) {
            while (cursor.next() && PageKeys.isGarbageList(cursor.key())) {
                if (Row.of(cursor.row()).isPage()) {
                    enqueue(new Task(task.role, cursor.key(), false));
                }
                if (++read == ROWS_PER_STEP) {
                    enqueue(new Task(task.role, cursor.key(), true));
                    break;
                }
            }
        }
        return read;
    }

    /** Works from the end of the list, depth first, so that the list stays short. Returns the work done, in rows. */
    private int step(Task task) {
        int slot = task.role.slotNumber();
        Key listKey = new Key(slot, task.key);
        Row list = rows.peek(slot, listKey);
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
            Row page = rows.peek(slot, key);
            if (page != null && page.isPage()) {
                deletes.add(new PageWrite(key, page.withoutValue(), null));
                bytes += page.length();
            }
            addSuccessors(item, page, items);
        }
        freed += deletes.size();
        deletes.add(
                new PageWrite(listKey, list, items.isEmpty() ? null : GarbageList.encode(items)));
        writes.log.appendPages(task.role, deletes);
        pace.awaitReplicas(task.role);
        if (!items.isEmpty()) {
            enqueue(task);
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
