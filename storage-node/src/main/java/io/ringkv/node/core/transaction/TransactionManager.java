package io.ringkv.node.core.transaction;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.cluster.DurableView;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.memory.Purpose;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Majority;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/**
 * The queue of all cross-slot transactions of the cluster, on the primary of the transaction log. It runs one batch at a
 * time, so transactions cannot deadlock, and those on the same keys share a commit instead of conflicting.
 */
final class TransactionManager implements StatsSource {
    static final Reply TERM_ENDED = Reply.error(
            ErrorCode.TERM_ENDED,
            "this node is no longer the transaction manager; the transaction may have committed");

    private static final int QUEUED_MAX = 10_000;
    private static final int BATCH_TRANSACTIONS_MAX = 256;
    private static final int BATCH_KEYS_MAX = 1_024;

    private static final Reply NOT_MANAGER =
            Reply.error(ErrorCode.NOT_PRIMARY, "another node is the transaction manager");

    private static final Reply TOO_MANY = Reply.error(
                    ErrorCode.OVERLOADED,
                    "too many cross-slot transactions are waiting; nothing was applied. Slow down and try again")
            .with("retry-after", "50ms");

    private static final Reply TIMED_OUT = Reply.error(
            ErrorCode.UNAVAILABLE,
            "a slot of the transaction, or the transaction log, was unavailable or busy; nothing was applied."
                    + " See the nodes with: kv status");

    private static final Reply UNDECIDED = Reply.error(
            ErrorCode.TIMEOUT,
            "too few replicas of the transaction log have stored the decision in time; the transaction may still"
                    + " commit. Read its keys, or repeat the request with the same --request-id");

    private final TransactionBatch.Services services;
    private final DurableView views;
    private final Set<Transaction> queue = new LinkedHashSet<>();
    private @Nullable TransactionBatch batch;

    /** Whether a transaction may be ready that was not when the queue was last searched. */
    private boolean hasChanged;

    private long completed;
    private long batches;
    private long waitedNanos;
    private final RecentRate recent = new RecentRate();

    TransactionManager(TransactionBatch.Services services, DurableView views) {
        this.services = services;
        this.views = views;
    }

    void add(Transaction transaction) {
        if (isMisdirected(transaction)) {
            transaction.respond.accept(NOT_MANAGER);
        } else if (queue.size() >= QUEUED_MAX) {
            transaction.respond.accept(TOO_MANY);
        } else {
            queue.add(transaction);
            hasChanged = true;
        }
    }

    /**
     * A transaction is refused only if its sender's view is outdated, and then so are all later ones until the sender
     * repeats them all. So none overtakes another one.
     */
    private boolean isMisdirected(Transaction transaction) {
        PrimaryRole role = services.log().role();
        return transaction.epoch() <= views.epoch()
                && (role == null || role.term() > transaction.epoch());
    }

    /** Drops the waiting transactions of a connection that is gone. Their sender repeats them on its next one. */
    private void dropFrom(LongPredicate isGone) {
        replyIf(each -> !each.isInBatch && isGone.test(each.stream.connection()), NOT_MANAGER);
    }

    private void replyIf(Predicate<Transaction> condition, Reply reply) {
        replyIf(condition, each -> reply);
    }

    private void replyIf(Predicate<Transaction> condition, Function<Transaction, Reply> reply) {
        for (Transaction each : queue.stream().filter(condition).toList()) {
            queue.remove(each);
            each.respond.accept(reply.apply(each));
        }
    }

    void viewAdopted() {
        hasChanged = true;
    }

    void tick(long now) {
        recent.update(now, completed, waitedNanos);
        hasChanged = true;
        if (batch == null) {
            services.scripts().shrinkCache();
        }
        replyIf(
                each -> !each.isInBatch && each.deadline <= now,
                each -> each.wantedBytes > 0
                        ? services.memory().budget().refuse(Purpose.COMMANDS)
                        : TIMED_OUT);
        if (batch != null && batch.isDeciding()) {
            Set<Transaction> deciding = new LinkedHashSet<>(batch.evaluated());
            replyIf(each -> each.deadline <= now && deciding.contains(each), UNDECIDED);
            replyIf(each -> each.deadline <= now && each.isInBatch, TIMED_OUT);
        }
    }

    boolean killScript() {
        return batch != null && batch.kill();
    }

    boolean hasPendingWork() {
        return batch == null ? hasChanged && !queue.isEmpty() : batch.hasEnded() || batch.isReady();
    }

    /** Advances the open batch, and opens the next one when it has ended. */
    void advance(long now, LongPredicate isGone) {
        if (batch != null) {
            batch.advance(now);
            if (!batch.hasEnded()) {
                return;
            }
            finish(now, batch);
            batch = null;
            hasChanged = true;
        }
        if (hasChanged && !queue.isEmpty()) {
            hasChanged = false;
            dropFrom(isGone);
            replyIf(this::isMisdirected, NOT_MANAGER);
            open(now);
        }
    }

    private void finish(long now, TransactionBatch ended) {
        batches++;
        for (Transaction each : ended.transactions()) {
            Reply reply = each.reply;
            if (reply != null && queue.remove(each)) {
                completed++;
                waitedNanos += now - each.arrivedAt;
                each.respond.accept(reply.isOk() ? reply.with("acks", acks()) : reply);
            }
        }
    }

    private String acks() {
        Assignment log = views.view().assignment(Slots.TRANSACTION_LOG);
        int replicas = log == null ? 1 : log.voters().size();
        return Majority.of(replicas) + "/" + replicas;
    }

    private void open(long now) {
        PrimaryRole role = services.log().role();
        if (role == null || !services.log().isWritable(now, role)) {
            return;
        }
        List<Transaction> next = new ArrayList<>();
        Set<Transaction.Stream> blocked = new LinkedHashSet<>();
        long keys = 0;
        for (Transaction each : queue) {
            if (each.notBefore > now
                    || each.deadline <= now
                    || each.epoch() > views.epoch()
                    || !services.memory().budget().fitsInSteps(Purpose.COMMANDS, each.wantedBytes)
                    || blocked.contains(each.stream)) {
                blocked.add(each.stream);
                continue;
            }
            keys += each.request.keys().size();
            if (!next.isEmpty() && (each.runsAlone || keys > BATCH_KEYS_MAX)) {
                break;
            }
            next.add(each);
            if (each.runsAlone || next.size() == BATCH_TRANSACTIONS_MAX) {
                break;
            }
        }
        if (!next.isEmpty()) {
            batch = new TransactionBatch(now, services, role, next);
            batch.advance(now);
        }
    }

    @Override
    public Reply addStats(Reply stats) {
        return stats.withItem(StatsSource.count("transactions", completed))
                .withItem(StatsSource.count("transaction-batches", batches))
                .withItem(StatsSource.count("transaction-wait-us", waitedNanos / 1_000))
                .withItem(StatsSource.count("transactions-per-second", recent.perSecond()))
                .withItem(StatsSource.count(
                        "transaction-recent-wait-us", recent.meanWaitNanos() / 1_000))
                .withItem(StatsSource.count("transactions-queued", queue.size()));
    }
}
