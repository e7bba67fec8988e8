package io.ringkv.node.core.execution.write;

import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.retry.Attempt;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.wire.RespValue;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;

/**
 * Keeps an {@link Evaluation} of plain writes open while a batch of requests is routed, so that the next writes to its slots can join it.
 * If one of those fails or takes long, the earlier ones are evaluated again without it (rule G8). Until {@link #endBatch}, whoever else reads or writes rows
 * must call {@link #commit} first (rule G9).
 */
public final class SharedWrites {
    private final Evaluations evaluations;
    private final WriteAdmission admission;
    private final RequestIdCheck ids;
    private final Committer committer;
    private boolean isInBatch;
    private @Nullable Evaluation open;
    private int lastCommitted;

    SharedWrites(WritePath writes) {
        this.evaluations = writes.evaluations;
        this.admission = writes.admission;
        this.ids = writes.ids;
        this.committer = writes.committer;
    }

    public void beginBatch() {
        isInBatch = true;
        lastCommitted = 0;
    }

    /** Returns how many operations have shared the last evaluation of the batch. */
    public int endBatch() {
        isInBatch = false;
        commit();
        return lastCommitted;
    }

    /** Commits the writes that have been evaluated, so that no further one can join them. */
    public void commit() {
        Evaluation evaluation = open;
        if (evaluation != null) {
            open = null;
            evaluation.closeWithoutLimits();
            lastCommitted = evaluation.results().size();
            committer.commitShared(evaluation.results(), evaluation.store());
            evaluations.recycle(evaluation);
        }
    }

    /** Returns the number of this client's newest attempt that has been evaluated, but is not in the reply cache yet; 0 if there is none. */
    public long newestUncachedOf(Attempt attempt) {
        List<Result> results = open == null ? List.of() : open.results();
        for (int i = results.size() - 1; i >= 0; i--) {
            Attempt earlier = results.get(i).operation().attempt();
            if (earlier != null
                    && earlier.client() == attempt.client()
                    && earlier.session() == attempt.session()) {
                return earlier.number();
            }
        }
        return 0;
    }

    /** Evaluates a plain write after the open ones. Returns false, without any effect, if it has to start an evaluation of its own. */
    boolean tryJoin(long now, Operation write, PrimaryRole role) {
        Evaluation evaluation = open;
        if (evaluation == null || !mayJoin(now, evaluation, write, role)) {
            return false;
        }
        evaluations.readCounts.mark();
        Reply reply = evaluation.tryEvaluate(write);
        if (reply != null && tryKeep(evaluation, write, reply)) {
            return true;
        }
        if (role.rules().isEnabled(Rule.G8)) {
            open = evaluation.repeated();
        }
        evaluations.readCounts.reset();
        return false;
    }

    private boolean mayJoin(long now, Evaluation evaluation, Operation write, PrimaryRole role) {
        DataRequest first = evaluation.results().get(0).operation().request();
        DataRequest next = write.request();
        if (next.isOrdered() != first.isOrdered() || next.isOfWaiter() != first.isOfWaiter()) {
            return false;
        }
        return next.isOfWaiter()
                ? role == evaluation.role() && ids.isNew(now, write, role, evaluation.results())
                : evaluation.store().hasBuffer(write.slot());
    }

    /**
     * Takes over a plain write that has just been evaluated. Returns false if its result could still be refused, or if it is the attempt of a
     * blocked client that has found nothing, and so must pass the wait queues.
     */
    boolean tryKeep(Evaluation evaluation, Operation write, Reply reply) {
        boolean isPlain = write.request().isOfWaiter()
                ? reply.blockBytes() <= MemoryBudget.SMALL_BYTES
                        && !RespValue.isNil(Objects.requireNonNull(reply.block()))
                : reply.blockBytes() <= Evaluation.SHARED_BYTES_MAX;
        if (!isPlain || !admission.hasSpaceForIds(evaluation.store().others())) {
            return false;
        }
        evaluation.add(write, reply);
        open = evaluation;
        if (!isInBatch || !evaluation.isOpen()) {
            commit();
        }
        return true;
    }
}
