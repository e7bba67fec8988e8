package io.ringkv.node.core.execution.write;

import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.execution.buffer.Audience;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Level;
import io.ringkv.redis.request.Route;

import org.jspecify.annotations.Nullable;

import java.util.function.ObjLongConsumer;

/**
 * Runs every operation on its primary: admits it, evaluates it within one time slice, and passes the result to the {@link Committer}. What
 * cannot finish has no effect, and its {@link Outcome} says why.
 */
public final class CommandRunner {
    /** The reply to a blocked client's pop is also stored and replicated. */
    private static final int COPIES_PER_POP = 8;

    private final Evaluations evaluations;
    private final SharedWrites shared;
    private final WriteAdmission admission;
    private final RequestIdCheck ids;
    private final Committer committer;
    private final VerbCommitter verbs;
    private final Audience audience;
    private final LargeReplies largeReplies;
    private final OperationReplies replies;
    private final BulkRequests bulkRequests = new BulkRequests();
    private WaiterGate waiterGate = WaiterGate.OPEN;

    CommandRunner(WritePath writes, OperationReplies replies) {
        this.evaluations = writes.evaluations;
        this.shared = writes.shared;
        this.admission = writes.admission;
        this.ids = writes.ids;
        this.committer = writes.committer;
        this.verbs = writes.verbs;
        this.audience = writes.messages;
        this.largeReplies = writes.largeReplies;
        this.replies = replies;
    }

    public void admitWaitersWith(WaiterGate gate) {
        waiterGate = gate;
    }

    public Outcome execute(long now, Operation operation, PrimaryRole role) {
        boolean isPlain = isPlain(now, operation, role);
        // Another write in the same buffer would take over the version that a verb has reported.
        boolean mayShare = isPlain && !operation.request().isRunOfVerbs();
        if (mayShare && operation.isWrite() && shared.tryJoin(now, operation, role)) {
            return Outcome.DONE;
        }
        if (operation.isWrite() || role.rules().isEnabled(Rule.G9)) {
            shared.commit();
        }
        if (operation.request().isRun() && !isPlain) {
            return Outcome.NEEDS_SPLIT;
        }
        if (operation.isWrite()) {
            evaluations.rows.flushIfLarge();
        }
        boolean needsRow = VerbCommitter.needsRow(operation);
        Row row = needsRow ? verbs.newestRow(operation) : null;
        Outcome outcome = admit(now, operation, role, row, isPlain);
        if (outcome != null) {
            return outcome;
        }
        long nowMs = evaluations.millis(now);
        row = needsRow ? verbs.prepare(operation, role, row, nowMs) : null;
        Evaluation evaluation = evaluations.open(now, nowMs, operation, role);
        if (needsRow) {
            evaluation.remember(operation.key(), row);
        }
        if (mayShare) {
            evaluation.share();
        } else if (admission.findsStoreFull(operation, role)) {
            evaluation.rows().markFull();
        }
        return evaluate(now, evaluation, operation);
    }

    /**
     * Whether the operation consists of commands that may share their buffer with others. Then nothing must refuse them. Nor must anybody get
     * keyspace notifications, which are derived from the rows that each command replaces.
     */
    private boolean isPlain(long now, Operation operation, PrimaryRole role) {
        DataRequest request = operation.request();
        if (!operation.isWrite()) {
            return request.isRun() && replies.canHold(Evaluation.SHARED_BYTES_MAX);
        }
        boolean hasNoOptions = request.isRun()
                || operation.action() instanceof CommandAction
                        && operation.level() == Level.QUORUM
                        && (request.isOfWaiter()
                                ? isUncontended(operation)
                                : request.origin().isDefault());
        return hasNoOptions
                && audience.keyEvents().isEmpty()
                && admission.admitsAnyWrite(now, role)
                && !isKnownToBeLong(now, operation);
    }

    private boolean isUncontended(Operation attempt) {
        return attempt.request().id() != null
                && attempt.action().isIn(attempt.slot())
                && waiterGate.isUncontended(attempt);
    }

    /** Returns null if the operation may be evaluated. */
    private @Nullable Outcome admit(
            long now, Operation operation, PrimaryRole role, @Nullable Row row, boolean isPlain) {
        // A refusal says that nothing was written, so the retry of an applied write is recognized
        // first.
        if (operation.isWrite()
                && (!ids.admit(now, operation, role, row)
                        || !isPlain && admission.refuseIfNotAdmitted(now, operation, role))) {
            return Outcome.DONE;
        }
        if (operation.request().isOfWaiter()) {
            WaiterGate.Admission admitted = waiterGate.admit(now, operation, role);
            if (admitted == WaiterGate.Admission.CONFLICT) {
                commitConflict(now, operation, role);
            }
            if (admitted != WaiterGate.Admission.RUN) {
                return Outcome.DONE;
            }
            if (!evaluations.spansGroup(operation, role)
                    && !operation.action().isIn(operation.slot())) {
                return leaveSlot(now, operation, role, Outcome.NEEDS_SLOTS);
            }
        }
        if (!isKnownToBeLong(now, operation)) {
            return null;
        }
        return operation.request().isCrossSlot()
                ? Outcome.NEEDS_SLOTS_AND_TIME
                : Outcome.NEEDS_TIME;
    }

    private boolean isKnownToBeLong(long now, Operation operation) {
        return operation.request().route().scope() == Route.Scope.BACKGROUND
                || bulkRequests.isTooLong(now, operation);
    }

    private Outcome evaluate(long now, Evaluation evaluation, Operation operation) {
        evaluations.readCounts.mark();
        Reply reply = evaluation.tryEvaluate(operation);
        if (reply != null
                && operation.isWrite()
                && (evaluation.isOpen() || operation.request().isRun())
                && shared.tryKeep(evaluation, operation, reply)) {
            return Outcome.DONE;
        }
        if (reply != null
                && evaluation.tryClose()
                && (!reply.isOk() || evaluations.engine.libraryDraft().tryKeep())) {
            commit(now, operation, evaluation, evaluation.marked(operation, reply));
            evaluations.recycle(evaluation);
            return Outcome.DONE;
        }
        if (operation.request().isRun()) {
            evaluations.readCounts.reset();
            return Outcome.NEEDS_SPLIT;
        }
        if (evaluation.store().hasLeftSlot()) {
            return leaveSlot(now, operation, evaluation.role(), Outcome.NEEDS_SLOTS);
        }
        if (evaluation.crossesSlots(operation)) {
            return leaveSlot(now, operation, evaluation.role(), Outcome.NEEDS_SLOTS_AND_TIME);
        }
        bulkRequests.wasTooLong(now, operation);
        return Outcome.NEEDS_TIME;
    }

    private Outcome leaveSlot(long now, Operation operation, PrimaryRole role, Outcome outcome) {
        if (!operation.waitsInSeveralSlots()) {
            return outcome;
        }
        // Its node then tries the keys one by one.
        commitConflict(now, operation, role);
        return Outcome.DONE;
    }

    private void commitConflict(long now, Operation attempt, PrimaryRole role) {
        commit(now, attempt, role, new Decision(evaluations.peek(now, role), Reply.conflict()));
    }

    /**
     * Evaluates a run of reads on slots that commit separately. Returns null if it cannot finish.
     *
     * @param mustAwait gets the slots in which it may have seen an uncommitted write, with the sequence of that
     */
    public @Nullable Reply readSlots(
            long now, Operation run, PrimaryRole first, ObjLongConsumer<PrimaryRole> mustAwait) {
        Evaluation evaluation = evaluations.open(now, evaluations.millis(now), run, first);
        evaluation.share();
        evaluations.readCounts.mark();
        Reply reply = evaluation.tryEvaluate(run);
        if (reply == null) {
            evaluations.readCounts.reset();
        } else if (!evaluation.store().isUnbuffered()) {
            evaluation
                    .store()
                    .buffers()
                    .forEach(buffer -> mustAwait.accept(
                            buffer.role, committer.deleteExpired(buffer.role, buffer.rows)));
        }
        evaluations.recycle(evaluation);
        return reply;
    }

    /** Commits the result of an operation that was evaluated in the background, unless the slot can no longer accept the write. */
    Outcome commitFromBackground(
            long now, Operation operation, PrimaryRole role, Decision decision) {
        if (operation.isWrite() && admission.refuseIfNotAdmitted(now, operation, role)) {
            return Outcome.DONE;
        }
        if (decision.hasLeftSlot()) {
            return leaveSlot(now, operation, role, Outcome.NEEDS_SLOTS);
        }
        if (operation.touchesKeys()) {
            decision.rows().forEachKey(key -> evaluations.accessTimes.recordAccess(now, key));
        }
        commit(now, operation, role, decision);
        return Outcome.DONE;
    }

    private void commit(long now, Operation operation, Evaluation evaluation, Reply reply) {
        if (!evaluation.store().isUnbuffered()) {
            commit(now, operation, evaluation.role(), new Decision(evaluation.store(), reply));
        } else if (!refuseReply(operation, reply)) {
            committer.commitUnbufferedRead(operation, evaluation.role(), reply);
        }
    }

    private void commit(long now, Operation operation, PrimaryRole role, Decision decision) {
        if (refuseReply(operation, decision.reply())) {
            return;
        }
        if (!operation.isWrite()) {
            Reply reply = decision.chunks().isEmpty()
                    ? decision.reply()
                    : largeReplies.store(now, operation, decision.chunks());
            committer.commitRead(operation, role, decision, reply);
        } else if (operation.action().isSingleRow()) {
            verbs.commit(operation, role, decision);
        } else {
            committer.commitWrite(operation, role, decision);
        }
    }

    private boolean refuseReply(Operation operation, Reply reply) {
        long bytes = reply.blockBytes();
        boolean isLargePop = bytes > MemoryBudget.SMALL_BYTES
                && operation.isWrite()
                && operation.request().isOfWaiter();
        return replies.refuseIfTooLong(operation, bytes)
                || replies.refuseIfCannotHold(
                        operation, bytes + (isLargePop ? COPIES_PER_POP * replies.heldBytes() : 0));
    }
}
