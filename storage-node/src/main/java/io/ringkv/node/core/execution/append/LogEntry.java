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
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.request.pending.RequestIds;
import io.ringkv.node.core.request.retry.ReplyCache;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.tree.PageId;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The records of one operation, which each store gets all or none of. A <em>part</em> is a series of records of one slot. Slots with followers must
 * be in the consistency group if there are several. Adding a record takes a log position, so the entry must be appended.
 */
public final class LogEntry implements ReplyCache.Replicated {
    /** More than one, because some ids are never acknowledged, and each of them uses up a turn. */
    private static final int KEYS_CHECKED_PER_ID = 2;

    /** A record, with what only its primary needs. */
    static final class Item {
        final PrimaryRole role;
        final Key key;
        ReplicatedRecord record;

        /** See {@link SlotLog.KeyListener}. */
        boolean keepsExpiry;

        long writer;

        private Item(PrimaryRole role, Key key, ReplicatedRecord record) {
            this.role = role;
            this.key = key;
            this.record = record;
        }
    }

    private final RoleTable roles;
    private final RequestIds requestIds;
    private final List<Item> items = new ArrayList<>(2);
    private List<CachedReply> replies = List.of();

    // The part that takes the next records
    private PrimaryRole role;
    private int partStart;
    private long writer;

    LogEntry(PrimaryRole role, RoleTable roles, RequestIds requestIds) {
        this.role = role;
        this.roles = roles;
        this.requestIds = requestIds;
    }

    /** @param client the id of a client that needs no invalidations for the keys of this part; 0 for none */
    public void beginPart(PrimaryRole next, long client) {
        role = next;
        partStart = items.size();
        writer = client;
    }

    public PrimaryRole role() {
        return role;
    }

    List<Item> items() {
        return items;
    }

    List<Item> items(int start, int end) {
        return end - start == items.size() ? items : items.subList(start, end);
    }

    /** Returns the index after the part that starts at this one. */
    int endOfPart(int start) {
        int end = start + 1;
        while (end < items.size() && items.get(end).role == items.get(start).role) {
            end++;
        }
        return end;
    }

    /** Returns the list of the replies that are replicated with this entry. */
    List<CachedReply> replies() {
        return replies;
    }

    /** A cached reply belongs to a log position, so that of another slot needs a record there (rule O5). Call this in the last part. */
    @Override
    public void addReply(int slot, CachedReply reply) {
        if (slot == role.slotNumber()) {
            replies = replies.isEmpty() ? new ArrayList<>(1) : replies;
            replies.add(reply);
        } else if (!role.followers().isEmpty()) {
            LogEntry note = new LogEntry(Objects.requireNonNull(roles.of(slot)), roles, requestIds);
            note.addEmptyNote();
            Item item = note.items.get(0);
            item.record = item.record.withReplies(List.of(reply));
            items.add(partStart++, item);
        }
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
        add(key, previous, row, overwrittenId).keepsExpiry =
                expiryMs != Row.NEVER && previous != null && previous.nextExpiryMs() == expiryMs;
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

    /** Adds a record that only takes a log position. */
    void addEmptyNote() {
        addNote(new Key(role.slotNumber(), new byte[0]), null);
    }

    /**
     * An acknowledged request id is dropped by the next record for its key. A key that is written only once would keep
     * its id for the life of the session, so each new id adds empty records for such keys.
     */
    public void releaseAcknowledgedIds() {
        for (int i = 0; i < KEYS_CHECKED_PER_ID && role.hasStoredIds(); i++) {
            Key key = role.storedIds().nextAcknowledgedKey(requestIds::isAcknowledged);
            if (key != null
                    && items.subList(partStart, items.size()).stream()
                            .noneMatch(each -> each.key.equals(key))) {
                addNote(key, null);
            }
        }
    }

    private Item add(Key key, @Nullable Row previous, Row row, @Nullable StoredRequestId storedId) {
        InvariantViolation.require(key.slot() == role.slotNumber(), "a key is logged in its slot");
        ReplicatedRecord record = new ReplicatedRecord(
                role.slotNumber(),
                role.term(),
                previous == null ? Version.NONE : previous.version(),
                previous != null && !previous.isTombstone(),
                key.bytes(),
                row,
                storedId,
                previous != null ? previous.length() : ReplicatedRecord.UNKNOWN_LENGTH);
        Item item = new Item(role, key, record);
        item.writer = writer;
        items.add(item);
        return item;
    }
}
