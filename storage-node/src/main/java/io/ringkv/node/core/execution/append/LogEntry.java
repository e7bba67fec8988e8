package io.ringkv.node.core.execution.append;

import io.ringkv.model.record.CachedReply;
import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.model.record.RequestResult;
import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.config.InvariantViolation;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.execution.buffer.GarbageList;
import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.execution.buffer.PageWrite;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.pending.RequestIds;
import io.ringkv.node.core.request.retry.ReplyCache;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.tree.PageId;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The records of one atomic entry of a slot's log. Adding a record takes a log position, so the entry must be appended. */
public final class LogEntry implements ReplyCache.Replicated {
    /** More than one, because some ids are never acknowledged, and each of them uses up a turn. */
    private static final int KEYS_CHECKED_PER_ID = 2;

    private final PrimaryRole role;
    private final RequestIds requestIds;
    private final List<ReplicatedRecord> records = new ArrayList<>(2);
    private List<CachedReply> replies = List.of();

    private Map<Integer, List<CachedReply>> repliesOfOtherSlots = Collections.emptyMap();
    private int bytes;

    // The keys of the records, which saves hashing them again. Most entries have one.
    private @Nullable Key firstKey;
    private List<Key> laterKeys = List.of();

    /** The indexes of the records that keep an expiry; null if there are none. */
    private @Nullable BitSet keptExpiries;

    public LogEntry(PrimaryRole role, RequestIds requestIds) {
        this.role = role;
        this.requestIds = requestIds;
    }

    public PrimaryRole role() {
        return role;
    }

    List<ReplicatedRecord> records() {
        return records;
    }

    /** Returns the list of the replies that are replicated with this entry. */
    List<CachedReply> replies() {
        return replies;
    }

    @Override
    public void addReply(int slot, CachedReply reply) {
        if (slot == role.slotNumber()) {
            replies = replies.isEmpty() ? new ArrayList<>(1) : replies;
            replies.add(reply);
        } else if (!role.followers().isEmpty()) {
            repliesOfOtherSlots =
                    repliesOfOtherSlots.isEmpty() ? new LinkedHashMap<>() : repliesOfOtherSlots;
            repliesOfOtherSlots.computeIfAbsent(slot, any -> new ArrayList<>(1)).add(reply);
        }
    }

    /** These need records in their own slots, because a cached reply belongs to a log position (rule O5). */
    Map<Integer, List<CachedReply>> repliesOfOtherSlots() {
        return repliesOfOtherSlots;
    }

    /** Returns the size of the appended records without deltas. */
    int bytes() {
        return bytes;
    }

    void bytes(int size) {
        bytes = size;
    }

    long lastSequence() {
        return records.get(records.size() - 1).row().sequence();
    }

    Key keyOf(int index) {
        return index == 0 ? Objects.requireNonNull(firstKey) : laterKeys.get(index - 1);
    }

    boolean keepsExpiry(int index) {
        return keptExpiries != null && keptExpiries.get(index);
    }

    /** Takes the next position of the log, for the row that is added next. */
    public Version nextVersion() {
        return new Version(role.term(), role.nextSequence());
    }

    /** Adds a row that has its version. The request id of the previous row is kept if a retry can still arrive. */
    public void addRow(Key key, @Nullable Row previous, Row row) {
        StoredRequestId overwrittenId = previous == null
                ? null
                : requestIds.rowForOverwritten(
                        previous, role.slot().watermarks().floorMs());
        long expiryMs = row.nextExpiryMs();
        if (expiryMs != Row.NEVER && previous != null && previous.nextExpiryMs() == expiryMs) {
            keptExpiries = keptExpiries == null ? new BitSet() : keptExpiries;
            keptExpiries.set(records.size());
        }
        add(key, previous, row, overwrittenId);
    }

    /** Like {@link #addRow}, with a garbage list if the row deletes or replaces a value that has pages (rule C1). */
    void addReplacing(Key key, @Nullable Row previous, Row row) {
        addRow(key, previous, row);
        if (previous != null
                && previous.hasPages()
                && !row.hasPages()
                && role.rules().isEnabled(Rule.C1)) {
            PageId id = new PageId(role.term(), row.sequence() - 1, 0);
            addPage(PageWrite.ofGarbage(role.slotNumber(), id, GarbageList.ofHead(previous)));
        }
    }

    /** Adds the keys that an evaluation has written, and then its pages. */
    public void addAll(List<? extends OperationRows.Written> written, List<PageWrite> pages) {
        for (int i = 0; i < written.size(); i++) {
            OperationRows.Written write = written.get(i);
            InvariantViolation.require(
                    write.row().sequence() == role.nextSequence(),
                    "an operation is written where it was evaluated");
            addRow(write.key(), write.before(), write.row());
        }
        addPages(pages);
    }

    public void addPages(List<PageWrite> pages) {
        for (int i = 0; i < pages.size(); i++) {
            addPage(pages.get(i));
        }
    }

    public void addPage(PageWrite write) {
        add(write.key(), write.before(), write.toRow(role.slotNumber(), nextVersion()), null);
    }

    /** Stores the result of a request under its id. */
    public void addResult(Key key, RequestId id, RequestResult result, byte @Nullable [] reply) {
        Version position = new Version(role.term(), role.lastSequence() + 1);
        addNote(key, new StoredRequestId(id, position, result, reply));
    }

    /** Adds a record that leaves the key's row unchanged. */
    public void addNote(Key key, @Nullable StoredRequestId storedId) {
        add(key, null, Row.note(role.slotNumber(), key.bytes(), nextVersion()), storedId);
    }

    /**
     * An acknowledged request id is dropped by the next record for its key. A key that is written only once would keep
     * its id for the life of the session, so each new id adds empty records for such keys.
     */
    public void releaseAcknowledgedIds() {
        for (int i = 0; i < KEYS_CHECKED_PER_ID && role.hasStoredIds(); i++) {
            Key key = role.storedIds().nextAcknowledgedKey(requestIds::isAcknowledged);
            if (key != null
                    && records.stream().noneMatch(each -> Arrays.equals(each.key(), key.bytes()))) {
                addNote(key, null);
            }
        }
    }

    private void add(Key key, @Nullable Row previous, Row row, @Nullable StoredRequestId storedId) {
        InvariantViolation.require(key.slot() == role.slotNumber(), "a key is logged in its slot");
        if (firstKey == null) {
            firstKey = key;
        } else {
            laterKeys = laterKeys.isEmpty() ? new ArrayList<>(4) : laterKeys;
            laterKeys.add(key);
        }
        records.add(new ReplicatedRecord(
                role.slotNumber(),
                role.term(),
                previous == null ? Version.NONE : previous.version(),
                previous != null && !previous.isTombstone(),
                key.bytes(),
                row,
                storedId,
                previous != null ? previous.length() : ReplicatedRecord.UNKNOWN_LENGTH));
    }
}
