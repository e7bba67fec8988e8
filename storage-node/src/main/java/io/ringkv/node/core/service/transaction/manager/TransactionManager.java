package io.ringkv.node.core.service.transaction.manager;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.service.transaction.participant.TransactionLog;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.memory.Purpose;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Majority;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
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

    /** The group of the open batch, or one that has batches and no decision yet. It stays empty if its first batch commits alone. */
    private @Nullable CommitGroup group;

    /** Whether transactions have had to wait for the last group. Only then does the next one wait for further batches. */
    private boolean isUnderLoad;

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

    public void viewAdopted() {
        hasChanged = true;
        closeGroup();
    }

    private void closeGroup() {
        if (group != null) {
            group.close();
        }
    }

    public void tick(long now) {
        recent.update(now, completed, waitedNanos);
        hasChanged = true;
        closeGroup();
        if (batch == null) {
            services.engine().scripts().shrinkCache();
        }
        PrimaryRole role = services.log().role();
        boolean canCommit = role != null
                && services.log().isWritable(now, role)
                && (group == null || !group.isStalled());
        Set<Transaction.Stream> stalled = new LinkedHashSet<>();
        for (Transaction each : List.copyOf(queue)) {
            if (!canCommit
                    || each.epoch() > views.epoch()
                    || !each.isInBatch && (each.isStalled() || each.wantedBytes > 0)) {
                stalled.add(each.stream);
            }
            if (advancing.contains(each.stream)
                    || !stalled.contains(each.stream) && (!each.isInBatch || isProgressing(each))) {
                each.keepWaiting(now);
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
        return inBatch.isInGroup || Objects.requireNonNull(batch).isDecided();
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
                ? canOpenBatch() || group != null && group.isReady()
                : batch.hasEnded() || batch.isReady();
    }

    private boolean canOpenBatch() {
        return hasChanged && !queue.isEmpty() && (group == null || group.acceptsBatch());
    }

    /** Advances the open batch, or else its group, and opens the next batch. */
    public void advance(long now) {
        if (batch != null) {
            batch.advance(now);
        }
        sendReplies(now);
        if (group == null) {
            recoverGroup();
        }
        // After the end of a group, the rest of the turn finds its slots unlocked.
        if (batch == null && !advanceGroup(now) && canOpenBatch()) {
            hasChanged = false;
            open(now);
        }
    }

    /** Returns whether the group has just ended. */
    private boolean advanceGroup(long now) {
        if (group == null || !group.advance(now)) {
            return false;
        }
        sendReplies(now);
        group = null;
        groups++;
        isUnderLoad = !queue.isEmpty();
        hasChanged = true;
        return true;
    }

    private void recoverGroup() {
        PrimaryRole role = services.log().role();
        TransactionLog.Group undecided =
                role == null || !role.serves() ? null : services.log().reopenGroup();
        if (role != null && undecided != null) {
            group = new CommitGroup(services, role, undecided);
            group.close();
        }
    }

    /** Sends the replies that are final. It writes nothing, so it can follow the turn's commits. */
    public void sendReplies(long now) {
        if (group != null) {
            group.takeFinished(each -> reply(now, each));
        }
        TransactionBatch open = batch;
        if (open == null || !open.canReply()) {
            return;
        }
        open.transactions().forEach(each -> reply(now, each));
        if (open.hasEnded()) {
            open.close();
            batches++;
            batch = null;
            group = group == null || group.isEmpty() ? null : group;
            hasChanged = queue.stream().anyMatch(each -> !each.isInGroup);
        }
    }

    private void reply(long now, Transaction transaction) {
        Reply reply = transaction.reply;
        if (reply != null && !transaction.isInGroup && queue.remove(transaction)) {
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
            if (each.isInGroup) {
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
        if (!next.isEmpty()) {
            start(now, role, next);
        }
    }

    private void start(long now, PrimaryRole role, List<Transaction> transactions) {
        if (group == null) {
            group = new CommitGroup(
                    services,
                    role,
                    new TransactionLog.Group(services.log().openBatch(), new ArrayList<>()));
        } else if (transactions.stream().anyMatch(Transaction::mustAwaitGroup)) {
            group.close();
            return;
        }
        batch = new TransactionBatch(now, services, role, group, transactions);
        batch.advance(now);
        if (!isUnderLoad) {
            closeGroup();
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
