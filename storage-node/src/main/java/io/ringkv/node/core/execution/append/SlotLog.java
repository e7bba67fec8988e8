package io.ringkv.node.core.execution.append;

import io.ringkv.hashing.Slots;
import io.ringkv.model.record.PageKeys;
import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.execution.append.LogEntry.Item;
import io.ringkv.node.core.execution.buffer.PageWrite;
import io.ringkv.node.core.replication.primary.GroupFrame;
import io.ringkv.node.core.replication.primary.GroupRole;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.request.pending.RequestIds;
import io.ringkv.node.core.storage.rows.DurableEffects;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.AppliedRecord;
import io.ringkv.node.core.storage.slot.KeyLists;
import io.ringkv.node.core.storage.slot.SlotCounts;
import io.ringkv.redis.request.Origin;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/** Appends records to their slot's log: applies them to this node's rows, and streams them to the followers. */
public final class SlotLog {

    private static final int PREFETCHED_WRITES = 32;

    /** Notified of each key that is written or deleted. It must not write. */
    @FunctionalInterface
    public interface KeyListener {
        /**
         * @param keepsExpiry whether the row expires, and the replaced one did so at the same time
         * @param writer see {@link Origin#writer}; 0 for none
         */
        void changed(PrimaryRole role, Key key, Row row, boolean keepsExpiry, long writer);
    }

    private record LocalWrite(PrimaryRole role, long sequence) {}

    private final Rows rows;
    private final KeyLists keyLists;
    private final RequestIds requestIds;
    private final RoleTable roles;
    private final EntrySender sender;
    /** This turn's entries in the consistency group. A further frame starts if its term ends within the turn. */
    private final List<GroupFrame> frames = new ArrayList<>(1);

    private int lastFrameSize;
    /** This turn's entries in other slots. */
    private List<LocalWrite> writtenThisTurn = new ArrayList<>();

    private final List<AppendListener> listeners = new ArrayList<>(0);

    private BiConsumer<PrimaryRole, byte[]> onNewGarbageList = (role, key) -> {};
    private Consumer<PrimaryRole> onDeferredRows = role -> {};
    private KeyListener onKeyChanged = (role, key, row, keepsExpiry, writer) -> {};

    private ObjLongConsumer<PrimaryRole> onTombstones = (role, change) -> {};
    private final WrittenRows writtenRows = new WrittenRows();
    private final long[] keySetChanges = new long[Slots.DATABASES];

    /** Keeps the JIT compiler from eliminating the prefetch reads. */
    @SuppressWarnings("UnusedVariable")
    private long prefetchSink;

    public SlotLog(
            Rows rows,
            KeyLists keyLists,
            RoleTable roles,
            RequestIds requestIds,
            long backlogBytesMax) {
        this.rows = rows;
        this.keyLists = keyLists;
        this.requestIds = requestIds;
        this.roles = roles;
        this.sender = new EntrySender(backlogBytesMax);
    }

    /** The listener is notified of each appended record, also of those of internal rows. */
    public void addListener(AppendListener listener) {
        listeners.add(listener);
    }

    public void removeListener(AppendListener listener) {
        listeners.remove(listener);
    }

    /** This node's own replica counts toward the quorum once the turn's writes are durable (rule W2). */
    public void endTurn(DurableEffects durableEffects) {
        for (GroupFrame frame : frames) {
            durableEffects.afterTurn(frame::storedLocally);
            lastFrameSize = frame.size();
        }
        frames.clear();
        if (!writtenThisTurn.isEmpty()) {
            List<LocalWrite> written = writtenThisTurn;
            writtenThisTurn = new ArrayList<>(written.size());
            durableEffects.afterTurn(() -> stored(written));
        }
    }

    /** The roles of a large turn have left the CPU cache by now, and in a short loop their misses overlap. */
    private void stored(List<LocalWrite> written) {
        for (int from = 0; from < written.size(); from += PREFETCHED_WRITES) {
            int to = Math.min(written.size(), from + PREFETCHED_WRITES);
            for (int i = from; i < to; i++) {
                prefetchSink += written.get(i).role.prefetchForReply();
            }
            for (int i = from; i < to; i++) {
                written.get(i).role.storedLocally(written.get(i).sequence);
            }
        }
    }

    public LogEntry newEntry(PrimaryRole role) {
        return new LogEntry(role, roles, requestIds);
    }

    /**
     * Appends an entry. Only the last log position of each part is counted as acknowledged, so that a majority never commits half of
     * it (rule G1).
     */
    public void append(LogEntry entry) {
        if (entry.endOfPart(0) < entry.items().size()) {
            rows.atomically(() -> apply(entry));
        } else {
            apply(entry);
        }
        send(entry);
    }

    private void apply(LogEntry entry) {
        List<Item> items = entry.items();
        int last = items.size() - 1;
        for (int i = 1; i <= last; i++) {
            Item item = items.get(i);
            prefetchSink += item.record.row().isPage() ? rows.prefetchDeltas(item.key) : 0;
        }
        for (int i = 0; i <= last; i++) {
            Item item = items.get(i);
            ReplicatedRecord record = withAcknowledgedIdsDropped(item.role, item.key, item.record);
            record = i < last ? record : record.withReplies(entry.replies());
            item.record = record.replacesLive()
                    ? record.withDelta(rows.deltaTo(item.key, record.row()))
                    : record;
            apply(item);
        }
    }

    private void send(LogEntry entry) {
        List<Item> items = entry.items();
        GroupFrame frame = null;
        int parts = 0;
        for (int start = 0, end; start < items.size(); start = end) {
            end = entry.endOfPart(start);
            PrimaryRole role = items.get(start).role;
            long sequence = items.get(end - 1).record.row().sequence();
            GroupRole group = role.group();
            if (group == null) {
                sender.send(entry.items(start, end));
                writtenThisTurn.add(new LocalWrite(role, sequence));
            } else {
                group.state().advance(end - start);
                frame = frameOf(group);
                frame.add(role, sequence);
                parts++;
            }
        }
        if (frame != null) {
            sender.sendTogether(entry, frame, parts);
        }
    }

    private GroupFrame frameOf(GroupRole group) {
        if (frames.isEmpty() || frames.get(frames.size() - 1).group() != group) {
            frames.add(new GroupFrame(group, lastFrameSize));
        }
        return frames.get(frames.size() - 1);
    }

    /** Appends changes of internal rows as one entry. */
    public void appendPages(PrimaryRole role, List<PageWrite> writes) {
        LogEntry entry = newEntry(role);
        writes.forEach(entry::addPage);
        append(entry);
    }

    /** Sets the action for each garbage list that is written, with the key of its row. */
    public void onNewGarbageList(BiConsumer<PrimaryRole, byte[]> action) {
        onNewGarbageList = action;
    }

    /** Sets the action for each entry after which its slot has deferred rows. */
    void onDeferredRows(Consumer<PrimaryRole> action) {
        onDeferredRows = action;
    }

    public void onKeyChanged(KeyListener action) {
        onKeyChanged = action;
    }

    /** Sets the action for each record that changes a slot's number of unpurged tombstones, with the change. It must not write. */
    public void onTombstones(ObjLongConsumer<PrimaryRole> action) {
        onTombstones = action;
    }

    public WrittenRows written() {
        return writtenRows;
    }

    /** Returns a number that grows whenever this primary may have added or removed a key of the database. */
    public long keySetChanges(int database) {
        return keySetChanges[database];
    }

    private void apply(Item item) {
        PrimaryRole role = item.role;
        Key key = item.key;
        ReplicatedRecord record = item.record;
        if (record.row().isPut() && record.replacesLive() && !replacesFlushedKey(role, record)) {
            AppliedRecord.apply(rows, role.slot(), key, record, true);
        } else {
            applyAndCount(role, key, record);
        }
        writtenRows.add(record);
        for (int i = 0; i < listeners.size(); i++) {
            listeners.get(i).appended(role, key, record.row());
        }

        if (PageKeys.isReserved(key.bytes())) {
            if (record.previous().isNone() && PageKeys.isGarbageList(key.bytes())) {
                onNewGarbageList.accept(role, key.bytes());
            } else if (record.row().isPage() && PageKeys.isDeferredRows(key.bytes())) {
                onDeferredRows.accept(role);
            }
            return;
        }
        keyLists.written(key, record.row());
        if (record.row().holdsKey()
                || record.row().isTombstone() && !replacesFlushedKey(role, record)) {
            onKeyChanged.changed(role, key, record.row(), item.keepsExpiry, item.writer);
        }
    }

    /** An overwrite changes no count, and saves the cache miss for them. */
    private void applyAndCount(PrimaryRole role, Key key, ReplicatedRecord record) {
        SlotCounts counts = role.slot().counts();
        long keysBefore = counts.keys();
        long tombstonesBefore = counts.unpurged();
        AppliedRecord.apply(rows, role.slot(), key, record, true);
        keySetChanges[Slots.databaseOf(role.slotNumber())] += counts.keys() == keysBefore ? 0 : 1;
        if (counts.unpurged() != tombstonesBefore) {
            onTombstones.accept(role, counts.unpurged() - tombstonesBefore);
        }
    }

    private static boolean replacesFlushedKey(PrimaryRole role, ReplicatedRecord record) {
        return record.replacesLive()
                && record.previous().compareTo(role.slot().watermarks().flushed()) < 0;
    }

    /** Returns the record, extended to drop the request ids of its key that their clients have acknowledged. */
    private ReplicatedRecord withAcknowledgedIdsDropped(
            PrimaryRole role, Key key, ReplicatedRecord record) {
        List<StoredRequestId> acknowledgedIds = !role.hasStoredIds()
                        || record.row().isWatermark()
                ? List.of()
                : role.storedIds()
                        .takeAcknowledged(
                                key, requestIds::isAcknowledged, id -> rows.findRequestId(key, id));
        if (record.storedId() != null) {
            role.storedIds().add(key, record.storedId());
        }
        return acknowledgedIds.isEmpty() ? record : record.withDroppedIds(acknowledgedIds);
    }
}
