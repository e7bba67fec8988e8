package io.ringkv.node.core.execution.write;

import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.execution.buffer.Audience;
import io.ringkv.node.core.execution.buffer.NewestRows;
import io.ringkv.node.core.execution.buffer.OperationLimits;
import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.execution.buffer.RowKeyStore;
import io.ringkv.node.core.execution.buffer.SlotLogPosition;
import io.ringkv.node.core.execution.script.CommandEngine;
import io.ringkv.node.core.execution.script.TimeSliceBudget;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.storage.rows.AccessTimes;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.collection.StringLimits;
import io.ringkv.redis.request.Level;
import io.ringkv.redis.request.Route;
import io.ringkv.script.StoppedException;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.BooleanSupplier;

/** Runs the {@link CommandEvaluator} on the event loop, and passes its results and those from the background to the {@link Committer}. */
public final class CommandRunner {
    /** The reply to a blocked client's pop is also stored and replicated. */
    private static final int COPIES_PER_POP = 8;

    private final Rows rows;
    private final Committer committer;
    private final Audience audience;
    private final DurableView views;
    private final OperationReplies replies;
    private final ClusterClock clock;
    private final NodeBounds bounds;

    private final LargeReplies largeReplies;
    private final CommandEngine engine;
    private final AccessTimes accessTimes;
    private final GroupEvaluator group;
    private final BulkRequests bulkRequests = new BulkRequests();
    private WaiterGate waiterGate = WaiterGate.OPEN;

    CommandRunner(
            Rows rows,
            Committer committer,
            Audience audience,
            DurableView views,
            OperationReplies replies,
            ClusterClock clock,
            NodeBounds bounds,
            LargeReplies largeReplies,
            CommandEngine engine,
            AccessTimes accessTimes,
            GroupEvaluator group) {
        this.group = group;
        this.rows = rows;
        this.committer = committer;
        this.audience = audience;
        this.views = views;
        this.replies = replies;
        this.clock = clock;
        this.bounds = bounds;
        this.largeReplies = largeReplies;
        this.engine = engine;
        this.accessTimes = accessTimes;
    }

    /**
     * Evaluates the operation within one time slice.
     *
     * @param first the newest row of its first key, which the caller has read already; it may lack its value
     */
    public Outcome execute(long now, Operation operation, PrimaryRole role, @Nullable Row first) {
        if (operation.request().isOfWaiter()) {
            WaiterGate.Admission admission = waiterGate.admit(now, operation, role);
            if (admission == WaiterGate.Admission.CONFLICT) {
                finishWithConflict(now, operation, role);
            }
            if (admission != WaiterGate.Admission.RUN) {
                return Outcome.DONE;
            }
        }
        long nowMs = clock.millis(now);
        NewestRows newest = new RowsWithUsage(rows, operation.slot(), accessTimes, now) {
            @Override
            public @Nullable Row find(Key key) {
                boolean mayReadPart = !operation.isWrite() && key.equals(operation.key());
                return mayReadPart
                        ? rows.find(operation.slot(), key, Rows.Need.PART_OF_VALUE)
                        : super.find(key);
            }

            @Override
            public @Nullable Row findMetadata(Key key) {
                return key.equals(operation.key()) ? first : super.findMetadata(key);
            }
        };
        if (!isKnownToBeLong(now, operation)) {
            OperationRows operationRows = newRows(newest, SlotLogPosition.of(role), nowMs);
            if (committer.findsStoreFull(operation, role)) {
                operationRows.markFull();
            }
            CommandEvaluator.Decision decision = GroupEvaluator.accepts(operation.request())
                            || isAttemptForGroup(operation, role)
                    ? group.evaluate(now, operation, operationRows)
                    : evaluateNow(operation, operationRows);
            if (decision != null
                    && (decision.isRefused() || engine.libraryDraft().tryKeep())) {
                return finish(now, operation, role, decision);
            }
            bulkRequests.wasTooLong(now, operation);
        }
        return operation.request().isCrossSlot()
                ? Outcome.NEEDS_SLOTS_AND_TIME
                : Outcome.NEEDS_TIME;
    }

    /** A blocked client's attempt is not ordered, because it has a request id, and may wait for its first slot. */
    private boolean isAttemptForGroup(Operation operation, PrimaryRole role) {
        return operation.request().isOfWaiter()
                && operation.level() == Level.QUORUM
                && views.hasConsistencyGroup()
                && role.active()
                && operation.action().keyCount() > 1
                && !operation.action().isIn(operation.slot());
    }

    private static boolean waitsInSeveralSlots(Operation operation) {
        return operation.request().isOfWaiter()
                && operation
                        .command()
                        .args()
                        .waitsInSeveralSlots(operation.request().database());
    }

    /** Throws {@link StoppedException} if the keys are in several slots, and there is no consistency group. */
    public WaitedKeys waitedKeys(long now, Operation attempt, PrimaryRole role) {
        OperationRows first = peek(now, role);
        if (!waitsInSeveralSlots(attempt)) {
            return new WaitedKeys(
                    committer, first, List.of(), new RowKeyStore(first, () -> false, 0));
        }
        if (!isAttemptForGroup(attempt, role) || attempt.action().isLarge()) {
            throw new StoppedException();
        }
        BooleanSupplier isExhausted = new TimeSliceBudget()::isExhausted;
        GroupStore store =
                group.newStore(now, attempt, new RowKeyStore(first, isExhausted, 0), isExhausted);
        return new WaitedKeys(committer, first, store.others(), store);
    }

    private void finishWithConflict(long now, Operation attempt, PrimaryRole role) {
        commit(
                now,
                attempt,
                role,
                new CommandEvaluator.Decision(peek(now, role), Reply.conflict()));
    }

    boolean isKnownToBeLong(long now, Operation operation) {
        return operation.request().route().scope() == Route.Scope.BACKGROUND
                || bulkRequests.isTooLong(now, operation);
    }

    boolean mayLeaveSlot(Operation operation) {
        return !operation.followsRedirection();
    }

    public void admitWaitersWith(WaiterGate gate) {
        waiterGate = gate;
    }

    WaiterGate waiterGate() {
        return waiterGate;
    }

    StringLimits stringLimits() {
        return bounds.strings();
    }

    CommandEngine engine() {
        return engine;
    }

    /** Returns the rows of a slot for a short read outside of an operation. */
    public OperationRows peek(long now, PrimaryRole role) {
        return newRows(now, SlotLogPosition.of(role));
    }

    /** Returns the newest row of a key, which may be a tombstone. */
    public @Nullable Row newestRow(int slot, Key key) {
        return rows.find(slot, key);
    }

    private OperationRows newRows(long now, SlotLogPosition position) {
        return newRows(
                new RowsWithUsage(rows, position.slot(), accessTimes, now),
                position,
                clock.millis(now));
    }

    private OperationRows newRows(NewestRows newest, SlotLogPosition position, long nowMs) {
        return new OperationRows(
                newest,
                position,
                nowMs,
                OperationLimits.onEventLoop(bounds, views.view().format()),
                audience);
    }

    /** Returns null if the operation exceeds its time slice. */
    private CommandEvaluator.@Nullable Decision evaluateNow(
            Operation operation, OperationRows operationRows) {
        try {
            return CommandEvaluator.evaluate(
                    operation,
                    mayLeaveSlot(operation),
                    operationRows,
                    engine,
                    new TimeSliceBudget());
        } catch (StoppedException e) {
            return null;
        }
    }

    /**
     * Executes a read on this node's replica, for consistency level one. Returns null if it exceeds
     * its time slice, because only the primary can keep the slot unchanged for longer.
     */
    public @Nullable Reply readReplica(long now, Operation operation, Rules rules) {
        CommandEvaluator.Decision decision = evaluateNow(
                operation,
                newRows(now, new SlotLogPosition(operation.slot(), 0, 0, Version.NONE, rules)));
        return decision == null || decision.hasLeftSlot() ? null : decision.reply();
    }

    private Outcome finish(
            long now, Operation operation, PrimaryRole role, CommandEvaluator.Decision decision) {
        if (!decision.hasLeftSlot()) {
            commit(now, operation, role, decision);
            return Outcome.DONE;
        }
        if (waitsInSeveralSlots(operation)) {
            // Its node then tries the keys one by one.
            finishWithConflict(now, operation, role);
            return Outcome.DONE;
        }
        return decision.reply().equals(CommandEvaluator.LONG_IN_SEVERAL_SLOTS)
                ? Outcome.NEEDS_SLOTS_AND_TIME
                : Outcome.NEEDS_SLOTS;
    }

    private void commit(
            long now, Operation operation, PrimaryRole role, CommandEvaluator.Decision decision) {
        long replyBytes = decision.reply().blockBytes();
        boolean isLargePop = replyBytes > MemoryBudget.SMALL_BYTES
                && operation.isWrite()
                && operation.request().isOfWaiter();
        if (replies.refuseIfTooLong(operation, replyBytes)
                || replies.refuseIfCannotHold(
                        operation,
                        replyBytes + (isLargePop ? COPIES_PER_POP * replies.heldBytes() : 0))) {
            return;
        }
        recordAccesses(now, operation, decision.rows());
        for (SlotBuffer other : decision.others()) {
            recordAccesses(now, operation, other.rows());
        }
        if (operation.isWrite() && !operation.action().isBuffered()) {
            Row previous = rows.peekWithoutValue(operation.slot(), operation.key());
            committer.commitPagedChange(operation, role, previous, decision);
        } else if (operation.isWrite()) {
            committer.commitDecision(operation, role, decision);
        } else {
            Reply reply = decision.chunks().isEmpty()
                    ? decision.reply()
                    : largeReplies.store(now, operation, decision.chunks());
            committer.commitRead(operation, role, decision, reply);
        }
    }

    private void recordAccesses(long now, Operation operation, OperationRows used) {
        used.forEachKey(key -> {
            // The first key was recorded before the evaluation.
            if (!key.equals(operation.key()) && operation.touchesKeys()) {
                accessTimes.recordAccess(now, key);
            }
        });
    }

    /**
     * Writes the result of an operation that was evaluated in the background, unless the slot can no longer accept the
     * write.
     */
    Outcome writeIfPossible(
            long now, Operation operation, PrimaryRole role, CommandEvaluator.Decision decision) {
        return !operation.isWrite() || committer.admit(now, operation, role)
                ? finish(now, operation, role, decision)
                : Outcome.DONE;
    }
}
