package io.ringkv.node.core.serving;

import java.util.Arrays;
import java.util.Map;
import io.ringkv.node.core.config.Rules;

import io.ringkv.node.core.cluster.AgreedClock;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.group.OperationRows;
import io.ringkv.node.core.group.SlotLogPosition;
import io.ringkv.node.core.primary.PendingWrite;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.request.OperationReplies;
import io.ringkv.node.core.request.Operation;
import io.ringkv.node.core.request.RememberedReply;
import io.ringkv.node.core.request.RequestIds;
import io.ringkv.node.core.rows.Key;
import io.ringkv.node.core.rows.AccessTimes;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.script.TimeSliceBudget;
import io.ringkv.node.core.script.Scripts;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.RememberedId;
import io.ringkv.protocol.record.ReplicatedRecord;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.RequestResult;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.Version;
import io.ringkv.script.StoppedException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * Executes multi-key operations. Each is first evaluated, on the event loop or in the background, and then written as
 * one entry of the slot's log (rules G1 and G2).
 */
final class GroupWrites {
    private static final Reply REPLY_TOO_LONG = Reply.error(
            ErrorCode.TOO_LARGE,
            "the reply is longer than the " + (RememberedReply.BYTES_MAX >> 10)
                    + " KiB that are kept under a request id; nothing was written. Read less, or leave out"
                    + " --request-id");

    private final Rows rows;
    private final Writes writes;
    private final RequestIds requestIds;
    private final SlotOrder order;
    private final Refusals refusals;
    private final ReadConfirmation reads;
    private final OperationReplies answers;
    private final AgreedClock clock;
    private final NodeBounds bounds;
    private final Scripts scripts;
    private final LongOperations longOnes;
    private final AccessTimes uses;

    GroupWrites(
            Rows rows,
            Writes writes,
            RequestIds requestIds,
            SlotOrder order,
            ReadConfirmation reads,
            OperationReplies answers,
            AgreedClock clock,
            NodeBounds bounds,
            Scripts scripts,
            LongOperations longOnes,
            AccessTimes uses) {
        this.rows = rows;
        this.writes = writes;
        this.requestIds = requestIds;
        this.order = order;
        this.refusals = writes.refusals();
        this.reads = reads;
        this.answers = answers;
        this.clock = clock;
        this.bounds = bounds;
        this.scripts = scripts;
        this.longOnes = longOnes;
        this.uses = uses;
    }

    /** Evaluates the operation now. If it exceeds its time slice, locks the slot and runs it in the background. */
    void execute(long now, Operation operation, PrimaryRole role) {
        OperationRows group = rowsAt(now, SlotLogPosition.of(role));
        Groups.Decision decision;
        try {
            decision = Groups.decide(operation.request(), group, scripts, new TimeSliceBudget());
        } catch (StoppedException e) {
            if (!longOnes.take(operation, role, group.nowMs())) {
                answers.overloaded(
                        operation,
                        "too many long scripts run on this node; nothing was applied."
                                + " End them with SCRIPT KILL, or try again later",
                        "1s");
            }
            return;
        }
        write(now, operation, role, decision);
    }

    private OperationRows rowsAt(long now, SlotLogPosition place) {
        return new OperationRows(key -> rows.find(place.slot(), key), place, clock.millis(now), bounds.limits().valueBytesMax());
    }

    /** Executes a read-only Redis command on the primary. The reply waits for the read confirmation. */
    void read(long now, Operation operation, PrimaryRole role) {
        OperationRows group = rowsAt(now, SlotLogPosition.of(role));
        Reply reply = scripts.call(operation.request(), group);
        group.keys().forEach(key -> uses.recordAccess(now, key));
        reads.add(operation, role, deleteExpired(role, group), reply);
    }

    /** Executes a read-only Redis command on this node's replica, for consistency level one. */
    Reply readReplica(long now, Operation operation, Rules rules) {
        return scripts.call(operation.request(), rowsAt(now, new SlotLogPosition(operation.slot(), 0, 0, Version.NONE, rules)));
    }

    /**
     * Deletes the expired values that an operation has read, even though the operation itself writes nothing (rule G6).
     * Returns the sequence that must be committed before its reply is sent.
     */
    private long deleteExpired(PrimaryRole role, OperationRows group) {
        Map<Key, Row> expired = group.expired();
        expired.forEach((key, row) -> writes.expire(role, key, row));
        return expired.isEmpty() ? group.highestSequenceRead() : role.lastSequence();
    }

    /**
     * Writes the result of an operation that was evaluated in the background, unless the slot can no longer accept the
     * write.
     */
    void writeIfPossible(
            long now, Operation operation, PrimaryRole role, Groups.Decision decision) {
        if (!refusals.refuseIfImpossible(now, operation, role)) {
            write(now, operation, role, decision);
        }
    }

    /** Writes the rows of the operation and the row of its request id atomically. */
    private void write(long now, Operation operation, PrimaryRole role, Groups.Decision decided) {
        decided.rows().keys().forEach(key -> uses.recordAccess(now, key));
        RequestId id = role.rules().isEnabled(Rule.G5) ? RequestIds.of(operation.request()) : null;
        Reply reply = decided.reply();
        List<OperationRows.Written> written = List.of();
        long highest = decided.rows().highestSequenceRead();
        if (decided.isRefused() && role.rules().isEnabled(Rule.G2)) {
            highest = deleteExpired(role, decided.rows());
        } else {
            written = decided.rows().written();
        }
        if (id != null && !refusals.admitsId(operation, role)) {
            return;
        }
        boolean displaces = false;
        boolean adds = false;
        for (OperationRows.Written one : written) {
            displaces |= one.before() != null && one.before().requestId() != null;
            adds |= one.row().isPut();
        }
        // A command such as EXPIRE or GETEX may or may not need space, which only its result shows.
        if (adds && refusals.refuseIfFull(operation, role)) {
            return;
        }
        if (displaces
                && refusals.refuseIfTooManyIds(operation, role, 2 * bounds.slotRequestIdsMax())) {
            return;
        }
        if (written.isEmpty() && id == null) {
            reads.add(operation, role, role.rules().isEnabled(Rule.G4) ? highest : 0, reply);
            return;
        }
        byte[] kept = id == null ? null : RememberedReply.encode(reply);
        if (kept != null && kept.length > RememberedReply.BYTES_MAX) {
            answers.complete(operation, REPLY_TOO_LONG);
            return;
        }
        List<ReplicatedRecord> records = new ArrayList<>(written.size() + 1);
        for (OperationRows.Written one : written) {
            role.nextSequence();
            records.add(record(role, one.key(), one.before(), one.row()));
        }
        if (id != null && kept != null) {
            Version place = new Version(role.term(), role.nextSequence());
            RememberedId remembered = new RememberedId(id, place, RequestResult.REPLIED, kept);
            records.add(Writes.note(operation, place, remembered));
            releaseSettledIds(role, records);
        }
        order.append(role, records);
        Version last = records.get(records.size() - 1).row().version();
        writes.await(role, new PendingWrite(operation, last, last.sequence(), reply));
    }

    /**
     * An acknowledged request id is dropped by the next record for its key. A key that is written only once would keep
     * its id for the life of the session, so each new id adds an empty record for one such key.
     */
    private void releaseSettledIds(PrimaryRole role, List<ReplicatedRecord> records) {
        Key key = role.hasKeptIds() ? role.keptIds().nextAcknowledgedKey(requestIds::isAcknowledged) : null;
        if (key != null && records.stream().noneMatch(record -> Arrays.equals(record.key(), key.bytes()))) {
            int slot = role.slotNumber();
            Row note = Row.note(slot, key.bytes(), new Version(role.term(), role.nextSequence()));
            records.add(new ReplicatedRecord(slot, role.term(), Version.NONE, false, key.bytes(), note, null));
        }
    }

    private ReplicatedRecord record(PrimaryRole role, Key key, @Nullable Row previous, Row row) {
        return new ReplicatedRecord(
                role.slot().number(),
                role.term(),
                previous == null ? Version.NONE : previous.version(),
                previous != null && !previous.isTombstone(),
                key.bytes(),
                row,
                previous == null
                        ? null
                        : requestIds.rowForOverwritten(previous, role.slot().marks().floorMs()),
                order.bytesToTell(previous));
    }
}
