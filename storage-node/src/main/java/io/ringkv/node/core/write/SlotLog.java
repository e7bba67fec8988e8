package io.ringkv.node.core.write;

import io.ringkv.node.core.cluster.DurableView;
import io.ringkv.node.core.cluster.Peer;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.multikey.GarbageList;
import io.ringkv.node.core.multikey.PageWrite;
import io.ringkv.node.core.primary.Follower;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.request.RequestIds;
import io.ringkv.node.core.rows.DurableEffects;
import io.ringkv.node.core.rows.Key;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.slot.AppliedRecord;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.record.PageKeys;
import io.ringkv.protocol.record.ReplicatedRecord;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.StoredRequestId;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.tree.PageId;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** Appends records to their slot's log: applies them to this node's rows, and streams them to the followers. */
final class SlotLog {
    /**
     * From this format on, records carry the length of the row that they replace, and drop acknowledged request ids.
     */
    private static final int EXTENDED_RECORDS_FORMAT = 2;

    /** The stream entry of each record of an operation but the last; its acknowledgement alone commits nothing. */
    private static final Peer.StreamEntry NON_FINAL_RECORD = streamPosition -> {};

    private static final int PREFETCHED_WRITES = 32;

    private record LocalWrite(PrimaryRole role, long sequence) {}

    /** An operation in flight to one follower. */
    private record WriteEntry(Follower follower, long sequence) implements Peer.StreamEntry {
        @Override
        public void acknowledged(long streamPosition) {
            follower.acknowledged(streamPosition, sequence);
        }

        @Override
        public long prefetch() {
            return follower.matchSequence() + follower.role().prefetchForReply();
        }
    }

    private final Rows rows;
    private final DurableView views;
    private final Predicate<StoredRequestId> isAcknowledged;
    private List<LocalWrite> writtenThisTurn = new ArrayList<>();
    private @Nullable AppendListener listener;
    private BiConsumer<PrimaryRole, byte[]> onNewGarbageList = (role, key) -> {};
    private AppendListener onKeyChanged = (role, key, row) -> {};
    private long pagesWritten;

    /** Keeps the JIT compiler from eliminating the prefetch reads. */
    @SuppressWarnings("UnusedVariable")
    private long prefetchSink;

    SlotLog(Rows rows, DurableView views, RequestIds requestIds) {
        this.rows = rows;
        this.views = views;
        this.isAcknowledged = requestIds::isAcknowledged;
    }

    /** @param newListener null to remove the listener */
    void setListener(@Nullable AppendListener newListener) {
        listener = newListener;
    }

    void endTurn(DurableEffects durableEffects) {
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

    void append(PrimaryRole role, Key key, ReplicatedRecord input) {
        ReplicatedRecord record = withAcknowledgedIdsDropped(role, key, input);
        long sequence = record.row().sequence();
        apply(role, key, record);
        for (Follower follower : role.followers()) {
            if (follower.receivesRecords()) {
                follower.peer().stream(record, new WriteEntry(follower, sequence));
            }
        }
        writtenThisTurn.add(new LocalWrite(role, sequence));
    }

    /**
     * Appends the records of one operation. Only the last log position is counted as acknowledged, so that a majority
     * never commits a part of the operation (rule G1).
     */
    void append(PrimaryRole role, List<ReplicatedRecord> input) {
        List<ReplicatedRecord> records = new ArrayList<>(input.size());
        int bytes = 0;
        for (ReplicatedRecord original : input) {
            Key key = new Key(original.slot(), original.key());
            ReplicatedRecord record = withAcknowledgedIdsDropped(role, key, original);
            apply(role, key, record);
            records.add(records.size() < input.size() - 1 ? record.joinedToNext() : record);
            bytes += record.wireBytes();
        }
        int last = records.size() - 1;
        long sequence = records.get(last).row().sequence();
        for (Follower follower : role.followers()) {
            if (follower.receivesRecords()) {
                follower.peer().flushIfNoSpaceFor(bytes);
                for (int i = 0; i < last; i++) {
                    follower.peer().stream(records.get(i), NON_FINAL_RECORD);
                }
                follower.peer().stream(records.get(last), new WriteEntry(follower, sequence));
            }
        }
        writtenThisTurn.add(new LocalWrite(role, sequence));
    }

    /** Appends changes of internal rows as one entry. */
    void appendPages(PrimaryRole role, List<PageWrite> writes) {
        List<ReplicatedRecord> records = new ArrayList<>(writes.size());
        writes.forEach(write -> records.add(pageRecord(role, write)));
        append(role, records);
    }

    /** Gives the change the next position of the log. */
    ReplicatedRecord pageRecord(PrimaryRole role, PageWrite write) {
        Row before = write.before();
        return new ReplicatedRecord(
                role.slotNumber(),
                role.term(),
                before == null ? Version.NONE : before.version(),
                before != null,
                write.key().bytes(),
                write.toRow(role.slotNumber(), new Version(role.term(), role.nextSequence())),
                null,
                replacedBytesField(before));
    }

    /**
     * Appends a record that deletes or replaces a value. If that has pages, their garbage list follows in the same
     * entry (rule C1).
     */
    void appendReplacing(
            PrimaryRole role, Key key, ReplicatedRecord record, @Nullable Row replaced) {
        if (replaced == null || !replaced.hasPages() || !role.rules().isEnabled(Rule.C1)) {
            append(role, key, record);
            return;
        }
        PageId id = new PageId(role.term(), record.row().sequence() - 1, 0);
        PageWrite garbage =
                PageWrite.ofGarbage(role.slotNumber(), id, GarbageList.ofHead(replaced));
        append(role, List.of(record, pageRecord(role, garbage)));
    }

    void onNewGarbageList(BiConsumer<PrimaryRole, byte[]> action) {
        onNewGarbageList = action;
    }

    void onKeyChanged(AppendListener action) {
        onKeyChanged = action;
    }

    long pagesWritten() {
        return pagesWritten;
    }

    /** Whether every member of the cluster can store collections. */
    boolean acceptsCollections() {
        return views.view().format() >= Formats.COLLECTIONS;
    }

    /** Whether every member of the cluster takes part in cross-slot transactions. */
    boolean acceptsIntents() {
        return views.view().format() >= Formats.TRANSACTIONS;
    }

    private void apply(PrimaryRole role, Key key, ReplicatedRecord record) {
        AppliedRecord.apply(rows, role.slot(), key, record, true);
        if (PageKeys.isReserved(key.bytes())) {
            pagesWritten += record.row().isPage() ? 1 : 0;
            if (record.previous().isNone() && PageKeys.isGarbageList(key.bytes())) {
                onNewGarbageList.accept(role, key.bytes());
            }
            return;
        }
        if (listener != null) {
            listener.appended(role, key, record.row());
        }
        if (record.row().holdsKey() || record.row().isTombstone()) {
            onKeyChanged.appended(role, key, record.row());
        }
    }

    /** Returns the record, extended to drop the request ids of its key that their clients have acknowledged. */
    private ReplicatedRecord withAcknowledgedIdsDropped(
            PrimaryRole role, Key key, ReplicatedRecord record) {
        List<StoredRequestId> acknowledgedIds =
                !role.hasStoredIds() || views.view().format() < EXTENDED_RECORDS_FORMAT
                        ? List.of()
                        : role.storedIds().takeAcknowledged(key, isAcknowledged);
        if (record.storedId() != null) {
            role.storedIds().add(key, record.storedId());
        }
        return acknowledgedIds.isEmpty() ? record : record.withDroppedIds(acknowledgedIds);
    }

    /** Returns the length of the replaced row for a record to carry, unless a member of format 1 could not read it. */
    int replacedBytesField(@Nullable Row replaced) {
        return replaced == null || views.view().format() < EXTENDED_RECORDS_FORMAT
                ? ReplicatedRecord.UNKNOWN_LENGTH
                : replaced.length();
    }
}
