package io.ringkv.node.core.execution.append;

import io.ringkv.model.message.KeyEvents;
import io.ringkv.model.record.PageKeys;
import io.ringkv.model.record.RequestResult;
import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredValue;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.replication.primary.LogEnd;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.SlotWatermarks;
import io.ringkv.node.core.storage.slot.WatermarkCleanup;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** Appends the changes that no client of this primary waits for: its own maintenance, and the steps of cross-slot transactions. */
public final class InternalWrites {

    private static final byte[] NO_KEY = {};

    private final Rows rows;
    private final SlotLog log;
    private final UncommittedMessages messages;
    private final List<PrimaryRole> flushed = new ArrayList<>();
    private Consumer<List<PrimaryRole>> onFlush = roles -> {};
    private long expirations;
    private long commits;

    public InternalWrites(Rows rows, SlotLog log, UncommittedMessages messages) {
        this.rows = rows;
        this.log = log;
        this.messages = messages;
    }

    /** Deletes a value that has expired at this time, or records that some of its fields have. Returns the new row. */
    public Row expire(PrimaryRole role, Key key, Row expired, long nowMs) {
        if (expired.isFlushed()) {
            return delete(role, key, expired);
        }
        if (!expired.hasExpiredAt(nowMs)) {
            return markFieldsExpired(role, key, nowMs);
        }
        expirations++;
        Row tombstone = delete(role, key, expired);
        KeyEvents.ofExpired(
                expired,
                nowMs,
                (eventClass, event) -> messages.addEvent(role, eventClass, event, key));
        return tombstone;
    }

    private Row markFieldsExpired(PrimaryRole role, Key key, long nowMs) {
        // The caller may hold the row without its value.
        Row hash = Objects.requireNonNull(rows.find(key));
        LogEntry entry = log.newEntry(role);
        Row marked = Row.withValue(
                role.slotNumber(),
                key.bytes(),
                entry.nextVersion(),
                null,
                hash.expiryMs(),
                StoredValue.of(hash).withFieldsExpiredThrough(nowMs));
        entry.addRow(key, hash, marked);
        log.append(entry);
        return marked;
    }

    /** Deletes a value to free space. */
    public void evict(PrimaryRole role, Key key, Row value) {
        delete(role, key, value);
        messages.addEvent(role, KeyEvents.EVICTED, "evicted", key);
    }

    public Row delete(PrimaryRole role, Key key, Row value) {
        LogEntry entry = log.newEntry(role);
        Row tombstone = Row.tombstone(role.slotNumber(), key.bytes(), entry.nextVersion(), null);
        entry.addReplacing(key, value, tombstone);
        log.append(entry);
        return tombstone;
    }

    public void countExpirations(OperationRows operation) {
        for (Row row : operation.expired().values()) {
            expirations += !row.isFlushed() && row.hasExpiredAt(operation.nowMs()) ? 1 : 0;
        }
    }

    /** Returns the number of values that this process deleted because they had expired. */
    public long expirations() {
        return expirations;
    }

    /** Deletes all keys of these slots, in one batch of the store. Returns their number. No slot may have an intent. */
    public long flush(List<PrimaryRole> roles) {
        long deleted = 0;
        for (PrimaryRole role : roles) {
            deleted += role.slot().counts().keys();
            write(role, new SlotChanges().addFlush());
        }
        reportFlushes();
        return deleted;
    }

    /** Runs the actions for the slots that have been flushed since the last call, once for all of them. */
    public void reportFlushes() {
        if (!flushed.isEmpty()) {
            onFlush.accept(List.copyOf(flushed));
            flushed.clear();
        }
    }

    /** Adds an action for each flush, whose keys are not reported to {@link SlotLog#onKeyChanged}. It must not write. */
    public void onFlush(Consumer<List<PrimaryRole>> action) {
        onFlush = onFlush.andThen(action);
    }

    /** Raises one of the slot's watermarks: its session floor or its purged version. */
    public void raiseWatermark(PrimaryRole role, SlotWatermarks watermarks) {
        int slot = role.slotNumber();
        boolean isFloor = watermarks.floorMs() != role.slot().watermarks().floorMs();
        if (role.hasStoredIds()) {
            role.storedIds().dropBelow(watermarks.floorMs());
        }
        if (!isFloor && !role.rules().isEnabled(Rule.D2)) {
            WatermarkCleanup.raise(rows, role.slot(), watermarks);
            return;
        }
        LogEntry entry = log.newEntry(role);
        Row row = isFloor
                ? Row.floor(slot, NO_KEY, entry.nextVersion(), watermarks.floorMs())
                : Row.purge(slot, NO_KEY, entry.nextVersion(), watermarks.purged());
        entry.addRow(new Key(slot, NO_KEY), null, row);
        log.append(entry);
    }

    /** Appends the changes of a batch of transactions that has committed. Call {@link #reportFlushes} in the same turn. */
    public void commit(PrimaryRole role, SlotChanges changes) {
        write(role, changes);
        countCommit(role);
    }

    /** Like {@link #commit}, for several slots at once. Returns the end of a part of the entry, which has at least a note. */
    public LogEnd commitTogether(Map<PrimaryRole, SlotChanges> slots) {
        PrimaryRole first = slots.keySet().iterator().next();
        LogEntry entry = log.newEntry(first);
        slots.forEach((role, changes) -> {
            if (!changes.isEmpty()) {
                entry.beginPart(role, 0);
                add(entry, changes);
                countCommit(role);
            }
        });
        if (entry.items().isEmpty()) {
            entry.addEmptyNote();
        }
        log.append(entry);
        return LogEnd.of(entry.items().get(0).role);
    }

    private void countCommit(PrimaryRole role) {
        commits++;
        if (role.rules().isEnabled(Rule.X10)) {
            role.markCommit();
        }
    }

    public long commits() {
        return commits;
    }

    /** Appends changes that were decided earlier. */
    public void write(PrimaryRole role, SlotChanges changes) {
        LogEntry entry = log.newEntry(role);
        add(entry, changes);
        if (!entry.items().isEmpty()) {
            log.append(entry);
        }
    }

    private void add(LogEntry entry, SlotChanges changes) {
        PrimaryRole role = entry.role();
        if (changes.flushes()) {
            entry.addRow(
                    new Key(role.slotNumber(), NO_KEY),
                    null,
                    Row.flushMark(role.slotNumber(), NO_KEY, entry.nextVersion()));
            flushed.add(role);
        }
        addRows(entry, changes.rows());
        for (SlotChanges.StoredResult result : changes.results()) {
            entry.addResult(result.key(), result.id(), RequestResult.REPLIED, result.reply());
        }
        changes.results().forEach(result -> entry.releaseAcknowledgedIds());

        messages.add(role, changes.messages(), null);
    }

    public void addRows(LogEntry entry, Map<Key, Row> changes) {
        int slot = entry.role().slotNumber();
        changes.forEach((key, row) -> {
            Row previous = rows.peekWithoutValue(key);
            if (previous != null || !isDeletedPage(key, row)) {
                entry.addRow(
                        key, previous, row.withVersion(slot, key.bytes(), entry.nextVersion()));
            }
        });
    }

    /** One transaction of a batch may delete a page that an earlier one has created. */
    private static boolean isDeletedPage(Key key, Row row) {
        return row.isTombstone() && PageKeys.isReserved(key.bytes());
    }
}
