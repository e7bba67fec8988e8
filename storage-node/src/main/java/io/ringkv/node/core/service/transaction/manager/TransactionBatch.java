package io.ringkv.node.core.service.transaction.manager;

import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.View;
import io.ringkv.redis.request.DataRequest;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The transactions that the manager evaluates and commits together. Until the decision it may give up at any time, and
 * they return to the queue.
 */
final class TransactionBatch {
    private static final long SLOW_EVALUATION_NANOS = 500_000_000L;

    private final long openedAt;
    private final ManagerServices services;
    private final PrimaryRole logRole;

    private final List<Transaction> transactions;
    private final LockedSlots slots;
    private final Evaluator evaluator;
    private final Evaluation evaluation;
    private @Nullable BatchCommit commit;

    /** @param transactions short ones, or a single long one */
    TransactionBatch(
            long now,
            ManagerServices services,
            PrimaryRole logRole,
            List<Transaction> transactions) {
        this.openedAt = now;
        this.services = services;
        this.logRole = logRole;

        this.transactions = transactions;
        this.slots = new LockedSlots(
                services.log().openBatch(),
                services.config().bounds(),
                services.views().view(),
                services.memory());
        this.evaluator = new Evaluator(services);
        Transaction first = transactions.get(0);
        if (first.isLong && first.ignoresValues()) {
            slots.dropValues();
        }
        this.evaluation = first.isLong
                ? new BackgroundEvaluation(services, logRole, slots, evaluator, first)
                : new LoopEvaluation(services, slots, evaluator, transactions);
        for (Transaction transaction : transactions) {
            transaction.isInBatch = true;
            transaction.refusalUnlessRetry = refusalAtLevelAll(transaction.request);
            slots.want(slots.get(transaction.firstSlot), transaction.firstKey);
            if (!transaction.isLong) {
                // The event loop reads local rows on first use, so a key that a script only
                // declares costs nothing.
                transaction.wantDeclaredKeys(
                        slots, slot -> !services.participants().isLocal(slot));
            }
        }
        services.participants().startBatch(now);
        services.fetcher().fetch(now, slots, transactions);
    }

    /** The client's node has made this check for all other requests. */
    private @Nullable Reply refusalAtLevelAll(DataRequest request) {
        View view = services.views().view();
        return request.id() != null
                        && !request.hasIdOfNode()
                        && AllReplicas.areNeededFor(request, view)
                ? AllReplicas.refusal(view)
                : null;
    }

    List<Transaction> transactions() {
        return transactions;
    }

    boolean isEvaluatingSlowly(long now) {
        return commit == null && now - openedAt > SLOW_EVALUATION_NANOS;
    }

    /** Whether the transactions that have a reply may take effect, whatever the manager does from now on. */
    boolean isDecided() {
        return commit != null && commit.isDecided();
    }

    /** Whether the replies are final. The transactions without one wait for another batch. */
    boolean canReply() {
        return commit != null && commit.canReply();
    }

    boolean hasEnded() {
        return commit != null && commit.hasEnded();
    }

    /** Whether {@link #advance} can go on at once. */
    boolean isReady() {
        return services.participants().hasReplies()
                || (commit == null ? evaluation.isReady() : commit.isReady());
    }

    /**
     * Takes the steps that wait for nothing.
     *
     * @param followsOthers whether earlier batches still wait for their replicas
     */
    void advance(long now, boolean followsOthers) {
        if (commit == null && evaluation.advance(now)) {
            services.participants().queueForBusySlots(transactions);
            commit = new BatchCommit(services, logRole, slots, evaluation.evaluated());
        }
        if (commit != null) {
            commit.advance(now, followsOthers);
        }
    }

    /** Whether the next batch may start. A transaction that has to run again must not be overtaken. */
    boolean allowsNextBatch() {
        return commit != null
                && commit.allowsNextBatch()
                && transactions.stream().allMatch(each -> each.reply != null);
    }

    boolean isInDoubt() {
        return commit != null && commit.isInDoubt();
    }

    /** Call this method once the batch has ended. */
    void close() {
        services.fetcher().learnFrom(slots);
        slots.release();
        evaluator.release();
        for (Transaction each : transactions) {
            each.isInBatch = false;
            each.isCommitting = false;
            each.slots = List.of();
            if (services.views().hasConsistencyGroup()) {
                services.groupScripts()
                        .takeFrom(services.engine().scripts(), each.request.action());
            }
        }
    }
}
