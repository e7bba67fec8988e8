package io.ringkv.node.core.service.transaction.manager;

import io.ringkv.hashing.Slots;
import io.ringkv.model.cluster.Majority;
import io.ringkv.model.memory.Purpose;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.service.transaction.legacy.CommitGroupDecision;
import io.ringkv.node.core.service.transaction.participant.TransactionLog;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Assignment;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongPredicate;

/**
 * The queue of all cross-slot transactions of the cluster, on the primary of the transaction log. It runs one batch at a
 * time, so transactions cannot deadlock, and those on the same keys share a commit instead of conflicting. The admission
 * of requests bounds the queue.
 */
public final class TransactionManager implements StatsSource {
    public static final Reply TERM_ENDED = Reply.error(
            ErrorCode.TERM_ENDED,
            "this node is no longer the transaction manager; the transaction may have committed");

    private static final int BATCH_TRANSACTIONS_MAX = 256;
    private static final int BATCH_KEYS_MAX = 1_024;

    /** With more batches in flight, concurrent clients would share fewer of them. */
    private static final int COMMITTING_MAX = 3;

    private static final Reply NOT_MANAGER =
            Reply.error(ErrorCode.NOT_PRIMARY, "another node is the transaction manager");

    private static final Reply DELAYED = Reply.error(
                    ErrorCode.OVERLOADED,
                    "other transactions or long commands have delayed this one; nothing was applied. Slow down and try again")
            .with("retry-after", "50ms");

    private static final Reply TIMED_OUT = Reply.error(
            ErrorCode.UNAVAILABLE,
            "a slot of the transaction, or the transaction log, was unavailable; nothing was applied."
                    + " See the nodes with: kv status");

    private static final Reply UNDECIDED = Reply.error(
            ErrorCode.TIMEOUT,
            "too few replicas of the transaction log have stored the decision in time; the transaction may still"
                    + " commit. Read its keys, or repeat the request with the same --request-id");

    private final ManagerServices services;
    private final LongPredicate isGone;
    private final DurableView views;
    private final Set<Transaction> queue = new LinkedHashSet<>();
    /** The streams that have completed a transaction since the last tick, so that their others only wait for their turn. */
    private final Set<Transaction.Stream> advancing = new LinkedHashSet<>();

    private @Nullable TransactionBatch batch;

    /** The earlier batches, which only wait for the replicas of the consistency group. */
    private final Deque<TransactionBatch> committing = new ArrayDeque<>(COMMITTING_MAX);

    /** Set while a commit group of version 0.4.0 is undecided. */
    private @Nullable CommitGroupDecision inheritedGroup;

    /** Whether a transaction may be ready that was not when the queue was last searched. */
    private boolean hasChanged;

    private long completed;
    private long batches;
    private long groups;
    private long waitedNanos;
    private final RecentRate recent = new RecentRate();

    /** @param isGone tells whether the connection of a sender is closed */
    public TransactionManager(ManagerServices services, LongPredicate isGone) {
        this.isGone = isGone;
        this.services = services;
        this.views = services.views();
    }

    public void add(Transaction transaction) {
        if (isMisdirected(transaction)) {
            transaction.respond.accept(NOT_MANAGER);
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

    /** The sender of a transaction whose connection is gone repeats it on its next one. */
    private boolean mustReturn(Transaction transaction) {
        return isGone.test(transaction.stream.connection()) || isMisdirected(transaction);
    }

    private void fail(Transaction transaction, Reply error) {
        queue.remove(transaction);
        transaction.reply = error;
        transaction.respond.accept(error);
    }

    public void recheck() {
        hasChanged = true;
        if (inheritedGroup != null) {
            inheritedGroup.retry();
        }
    }

    public void tick(long now) {
        recent.update(now, completed, waitedNanos);
        recheck();
        if (batch == null) {
            services.engine().scripts().shrinkCache();
        }
        PrimaryRole role = services.log().role();
        boolean canCommit = role != null
                && services.log().isWritable(now, role)
                && (inheritedGroup == null || !inheritedGroup.isStalled())
                && (committing.isEmpty() || role.majorityInSync());
        // A stalled transaction cannot find out whether its slots have returned until the batch
        // ends.
        boolean delaysRetries = canCommit && batch != null && batch.isEvaluatingSlowly(now);
        Set<Transaction.Stream> stalled = new LinkedHashSet<>();
        Map<Transaction.Stream, Transaction> predecessors = new LinkedHashMap<>();
        for (Transaction each : List.copyOf(queue)) {
            if (!canCommit
                    || each.epoch() > views.epoch()
                    || !each.isInBatch && (each.isStalled() || each.wantedBytes > 0)) {
                stalled.add(each.stream);
            }
            if (advancing.contains(each.stream)
                    || delaysRetries && each.isStalled()
                    || !stalled.contains(each.stream) && (!each.isInBatch || isProgressing(each))) {
                each.keepWaiting(now);
            }
            Transaction predecessor = predecessors.put(each.stream, each);
            if (predecessor != null) {
                each.waitBehind(predecessor);
            }
            checkTimeout(now, each, stalled.contains(each.stream));
        }
        advancing.clear();
    }

    /** Each step of a batch before its decision has a timeout of its own. */
    private boolean isProgressing(Transaction inBatch) {
        return !inBatch.isStalled() && !awaitsCommit(inBatch);
    }

    private boolean awaitsCommit(Transaction inBatch) {
        return inBatch.isCommitting || Objects.requireNonNull(batch).isDecided();
    }

    private void checkTimeout(long now, Transaction transaction, boolean isStalled) {
        Reply notApplied =
                isStalled || transaction.waitsFor != Transaction.Wait.TURN ? TIMED_OUT : DELAYED;
        if (transaction.isInBatch) {
            if (transaction.deadline <= now && awaitsCommit(transaction)) {
                fail(transaction, transaction.reply == null ? notApplied : UNDECIDED);
            }
            return;
        }
        if (mustReturn(transaction)) {
            fail(transaction, NOT_MANAGER);
        } else if (transaction.deadline <= now) {
            fail(
                    transaction,
                    transaction.wantedBytes > 0
                            ? services.memory().budget().refuse(Purpose.COMMANDS)
                            : notApplied);
        }
    }

    public boolean hasPendingWork() {
        return batch == null
                ? canOpenBatch() || inheritedGroup != null && inheritedGroup.isReady()
                : batch.hasEnded() && committing.isEmpty() || batch.isReady();
    }

    private boolean canOpenBatch() {
        return hasChanged
                && !queue.isEmpty()
                && inheritedGroup == null
                && committing.size() < COMMITTING_MAX;
    }

    /** Advances the open batch, and opens the next one. */
    public void advance(long now) {
        advanceBatch(now);
        sendReplies(now);
        if (batch == null) {
            decideInheritedGroup(now);
        }
        if (batch == null && canOpenBatch()) {
            hasChanged = false;
            open(now);
        }
    }

    private void advanceBatch(long now) {
        TransactionBatch open = batch;
        if (open == null) {
            return;
        }
        open.advance(now, !committing.isEmpty());
        if (open.allowsNextBatch()) {
            open.transactions().forEach(each -> each.isCommitting = true);
            committing.add(open);
            batch = null;
            hasChanged = queue.stream().anyMatch(each -> !each.isCommitting);
        }
    }

    private void decideInheritedGroup(long now) {
        PrimaryRole role = services.log().role();
        if (inheritedGroup == null && role != null && role.serves()) {
            TransactionLog.Group undecided = services.log().reopenGroup();
            inheritedGroup = undecided == null
                    ? null
                    : new CommitGroupDecision(
                            services.participants(),
                            services.log(),
                            services.views(),
                            role,
                            undecided);
        }
        if (inheritedGroup != null && inheritedGroup.advance(now)) {
            inheritedGroup = null;
            groups++;
            hasChanged = true;
            decideInheritedGroup(now);
        }
    }

    /** Sends the replies that are final. It writes nothing, so it can follow the turn's commits. */
    public void sendReplies(long now) {
        while (!committing.isEmpty() && tryFinish(now, committing.element())) {
            committing.remove();
        }
        if (committing.isEmpty() && batch != null && tryFinish(now, batch)) {
            batch = null;
        }
    }

    private boolean tryFinish(long now, TransactionBatch oldest) {
        if (oldest.canReply()) {
            oldest.transactions()
                    .forEach(each -> reply(
                            now,
                            each,
                            each.reply != null && oldest.isInDoubt() ? TERM_ENDED : each.reply));
        }
        if (!oldest.hasEnded()) {
            return false;
        }
        oldest.close();
        batches++;
        hasChanged = queue.stream().anyMatch(each -> !each.isCommitting);
        return true;
    }

    private void reply(long now, Transaction transaction, @Nullable Reply reply) {
        if (reply != null && queue.remove(transaction)) {
            completed++;
            waitedNanos += now - transaction.arrivedAt;
            transaction.respond.accept(reply.isOk() ? reply.with("acks", acks()) : reply);
            advancing.add(transaction.stream);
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
        if (services.log().isBusy()) {
            services.locks().addReservation(now, Slots.TRANSACTION_LOG);
            return;
        }
        List<Transaction> next = new ArrayList<>();
        Set<Transaction.Stream> blocked = new LinkedHashSet<>();
        long keys = 0;
        for (Transaction each : queue) {
            if (each.isCommitting) {
                continue;
            }
            if (each.notBefore > now
                    || each.deadline <= now
                    || each.epoch() > views.epoch()
                    || mustReturn(each)
                    || each.wantedBytes > 0
                            && !services.memory()
                                    .budget()
                                    .fitsInSteps(Purpose.COMMANDS, each.wantedBytes)
                    || blocked.contains(each.stream)) {
                blocked.add(each.stream);
                continue;
            }
            keys += each.request.action().keyCount();
            if (!next.isEmpty() && (each.isLong || keys > BATCH_KEYS_MAX)) {
                break;
            }
            next.add(each);
            if (each.isLong || next.size() == BATCH_TRANSACTIONS_MAX) {
                break;
            }
        }
        if (!next.isEmpty() && (committing.isEmpty() || !next.get(0).isLong)) {
            batch = new TransactionBatch(now, services, role, next);
            advanceBatch(now);
        }
    }

    @Override
    public Reply addStats(Reply stats) {
        return stats.withItem(StatsSource.count("transactions", completed))
                .withItem(StatsSource.count("transaction-batches", batches))
                .withItem(StatsSource.count("transaction-groups", groups))
                .withItem(StatsSource.count("transaction-wait-us", waitedNanos / 1_000))
                .withItem(StatsSource.count("transactions-per-second", recent.perSecond()))
                .withItem(StatsSource.count(
                        "transaction-recent-wait-us", recent.meanWaitNanos() / 1_000))
                .withItem(StatsSource.count("transactions-queued", queue.size()));
    }
}
