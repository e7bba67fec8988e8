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
import io.ringkv.node.core.request.model.Level;
import io.ringkv.node.core.request.model.Route;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.storage.rows.AccessTimes;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.collection.StringLimits;
import io.ringkv.redis.command.KeyUsage;
import io.ringkv.script.StoppedException;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/** Runs the {@link CommandEvaluator} on the event loop or in the background, and passes its results to the {@link Committer}. */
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
    private final LongOperations longOperations;
    private final AccessTimes accessTimes;
    private final GroupEvaluator group;
    private final BulkRequests bulkRequests = new BulkRequests();
    private WaiterGate waiterGate = WaiterGate.OPEN;
    private BiConsumer<Operation, PrimaryRole> onLeftSlot = (operation, role) -> {};
    private BiConsumer<Operation, Route.Scope> onLeftGroup = (operation, scope) -> {};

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
            LongOperations longOperations,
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
        this.longOperations = longOperations;
        this.accessTimes = accessTimes;
    }

    /**
     * Evaluates the operation now. If it exceeds its time slice, locks the slot and runs it in the background.
     *
     * @param first the newest row of its first key, which the caller has read already; it may lack its value
     */
    public void execute(long now, Operation operation, PrimaryRole role, @Nullable Row first) {
        if (operation.request().isOfWaiter()) {
            WaiterGate.Admission admission = waiterGate.admit(now, operation, role);
            if (admission == WaiterGate.Admission.CONFLICT) {
                finishWithConflict(now, operation, role);
            }
            if (admission != WaiterGate.Admission.RUN) {
                return;
            }
        }
        long nowMs = clock.millis(now);
        NewestRows newest = new LocalRows(rows, operation.slot()) {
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

            @Override
            public KeyUsage usageOf(Key key) {
                return accessTimes.usageOf(now, operation.slot(), key);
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
                finish(now, operation, role, decision);
                return;
            }
            bulkRequests.wasTooLong(now, operation);
        }
        if (operation.request().isOrdered()) {
            onLeftGroup.accept(
                    operation,
                    operation.request().isCrossSlot()
                            ? Route.Scope.CROSS_SLOT_BACKGROUND
                            : Route.Scope.BACKGROUND);
        } else {
            longOperations.lock(now, operation, role);
        }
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
        finish(
                now,
                attempt,
                role,
                new CommandEvaluator.Decision(peek(now, role), Reply.conflict()));
    }

    boolean isKnownToBeLong(long now, Operation operation) {
        return operation.request().route().scope() == Route.Scope.BACKGROUND
                || bulkRequests.isTooLong(now, operation);
    }

    /** Sets the action for an operation that the consistency group cannot finish at once, with the scope that it needs. */
    public void onLeftGroup(BiConsumer<Operation, Route.Scope> action) {
        onLeftGroup = action;
    }

    /** Sets the action for an operation that turns out to need another slot than that of its first key. */
    public void onLeftSlot(BiConsumer<Operation, PrimaryRole> action) {
        onLeftSlot = action;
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
        return newRows(SlotLogPosition.of(role), clock.millis(now));
    }

    /** Returns the newest row of a key, which may be a tombstone. */
    public @Nullable Row newestRow(int slot, Key key) {
        return rows.find(slot, key);
    }

    private OperationRows newRows(SlotLogPosition position, long nowMs) {
        return newRows(new LocalRows(rows, position.slot()), position, nowMs);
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
                newRows(
                        new SlotLogPosition(operation.slot(), 0, 0, Version.NONE, rules),
                        clock.millis(now)));
        return decision == null || decision.hasLeftSlot() ? null : decision.reply();
    }

    private void finish(
            long now, Operation operation, PrimaryRole role, CommandEvaluator.Decision decision) {
        if (decision.hasLeftSlot() && operation.request().isOrdered()) {
            onLeftGroup.accept(
                    operation,
                    decision.reply().equals(CommandEvaluator.LONG_IN_SEVERAL_SLOTS)
                            ? Route.Scope.CROSS_SLOT_BACKGROUND
                            : Route.Scope.CROSS_SLOT);
            return;
        }
        if (decision.hasLeftSlot() && waitsInSeveralSlots(operation)) {
            // Its node then tries the keys one by one.
            finishWithConflict(now, operation, role);
            return;
        }
        if (decision.hasLeftSlot()) {
            onLeftSlot.accept(operation, role);
            return;
        }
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
    public void writeIfPossible(
            long now, Operation operation, PrimaryRole role, CommandEvaluator.Decision decision) {
        if (!operation.isWrite() || committer.admit(now, operation, role)) {
            finish(now, operation, role, decision);
        }
    }
}
