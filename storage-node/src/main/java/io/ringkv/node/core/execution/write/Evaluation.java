package io.ringkv.node.core.execution.write;

import io.ringkv.model.record.Row;
import io.ringkv.node.core.config.InvariantViolation;
import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.execution.buffer.Steps;
import io.ringkv.node.core.execution.script.TimeSliceBudget;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.command.Keyspace;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.RunAction;
import io.ringkv.redis.tree.DamagedCollectionException;
import io.ringkv.script.StoppedException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * One operation that is evaluated on the event loop, or several that share one buffer and one time slice. A row or page that several of
 * them change is then stored and replicated once. Nothing has an effect until the {@link Committer} gets the results.
 */
final class Evaluation {
    /** No operation joins once the arguments, the replies and the new rows have this size. The time slice bounds the pages. */
    static final int SHARED_BYTES_MAX = RunAction.REPLY_BYTES_MAX;

    private final Evaluations node;
    private final TimeSliceBudget budget = new TimeSliceBudget();
    private final PrimaryRows source;
    private final PrimaryStore store;
    private List<Result> results = List.of();

    /** Holds the changed pages and collections for as long as further operations may join. */
    private @Nullable Keyspace shared;

    private long bytes;

    /** @param role that of the first operation's slot */
    Evaluation(Evaluations node, long now, long nowMs, Operation first, PrimaryRole role) {
        this.node = node;
        source = new PrimaryRows(node, new Steps(budget::isExhausted), role, now, nowMs);
        store = new PrimaryStore(source, first, node.spansGroup(first, role));
    }

    /** Forgets everything, and becomes a new evaluation with these arguments. */
    void restart(long now, long nowMs, Operation first, PrimaryRole role) {
        results = List.of();
        shared = null;
        bytes = 0;
        budget.restart();
        source.restart(role, now, nowMs);
        store.restart(first, node.spansGroup(first, role));
    }

    PrimaryStore store() {
        return store;
    }

    /** Provides a row that the caller has just read. It may lack its value. */
    void remember(Key key, @Nullable Row row) {
        source.remember(key, row);
    }

    PrimaryRole role() {
        return source.firstRole();
    }

    OperationRows rows() {
        return store.firstBuffer().rows;
    }

    List<Result> results() {
        return results;
    }

    /** Lets the commands of this evaluation share their pages and collections. They then cause no keyspace notifications. */
    void share() {
        shared = Keyspace.shared(store);
    }

    /** Whether a further operation may join. */
    boolean isOpen() {
        return shared != null;
    }

    /**
     * Evaluates an operation after the earlier ones, and returns its reply. Returns null if it cannot finish here; this evaluation must then
     * be discarded.
     */
    @Nullable
    Reply tryEvaluate(Operation operation) {
        source.beginOperation(operation);
        store.beginOperation(operation);
        node.engine.libraryDraft().discard();
        Reply reply;
        try {
            reply = evaluate(operation.request());
        } catch (StoppedException | DamagedCollectionException e) {
            return null;
        }
        if (shared == null) {
            return reply;
        }
        if (shared.hasFailed()) {
            shared = null;
            // Its changes cannot be told from those of earlier operations.
            return results.isEmpty() ? reply : null;
        }
        bytes += operation.action().bytes() + reply.blockBytes();
        boolean isFull =
                budget.isHalfUsed() || bytes + store.size().bytesProduced() > SHARED_BYTES_MAX;
        return isFull && !tryClose() ? null : reply;
    }

    private Reply evaluate(DataRequest request) {
        if (!(request.action() instanceof RunAction run)) {
            return CommandEvaluator.evaluate(request, store, shared, node.engine, budget);
        }
        return shared == null
                ? RunEvaluator.verbs(run, store, role().acksOfMajority(), node.engine.executor())
                : RunEvaluator.commands(run, store, shared, node.engine.executor());
    }

    /** Returns a new evaluation of the operations that have been added. Its rows, time and seed are the same, so they succeed again. */
    Evaluation repeated() {
        Evaluation again = new Evaluation(
                node, source.now(), store.nowMs(), results.get(0).operation(), role());
        again.share();
        again.liftLimits();
        for (Result result : results) {
            Reply reply = again.tryEvaluate(result.operation());
            byte[] output = reply == null ? null : reply.block();
            if (output == null || !again.isOpen()) {
                throw new InvariantViolation("an evaluation can be repeated");
            }
            again.add(new Result(result.operation(), result.reply().withBlock(output)));
        }
        return again;
    }

    /** Whether the operation that was evaluated last needs several slots. */
    boolean crossesSlots(Operation operation) {
        return operation.request().isCrossSlot() || store.hasUsedOtherSlots();
    }

    /** Returns the final reply to the operation that was evaluated last, and counts it if it has been a transaction. */
    Reply marked(Operation operation, Reply reply) {
        if (operation.request().isRun() || reply.isError() || !crossesSlots(operation)) {
            return reply;
        }
        node.load.recountAsTransaction(operation.slot());
        return reply.with(OperationReplies.CROSS_SLOT_FIELD, "1");
    }

    void add(Operation operation, Reply reply) {
        add(new Result(operation, marked(operation, reply)));
    }

    private void add(Result result) {
        results = results.isEmpty() ? new ArrayList<>(1) : results;
        results.add(result);
    }

    /** For work that must not be stopped any more, and that has been bounded otherwise. */
    void liftLimits() {
        budget.lift();
        store.limits().memory().liftLimit();
    }

    /** Writes the shared pages and collections to the buffer. Returns false if that exceeds a limit; this evaluation must then be discarded. */
    boolean tryClose() {
        if (shared == null) {
            return true;
        }
        try {
            close();
            CommandEvaluator.stopIfTooLarge(store);
            return true;
        } catch (StoppedException e) {
            return false;
        }
    }

    /** An evaluation that is still open is far from its limits, and its operations count as done. */
    void closeWithoutLimits() {
        liftLimits();
        close();
    }

    private void close() {
        if (shared != null) {
            shared.flush();
            shared = null;
        }
    }
}
