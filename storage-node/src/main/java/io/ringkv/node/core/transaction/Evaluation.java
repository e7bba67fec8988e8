package io.ringkv.node.core.transaction;

import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.multikey.Audience;
import io.ringkv.node.core.multikey.OperationLimits;
import io.ringkv.node.core.multikey.RowKeyStore;
import io.ringkv.node.core.multikey.WorkingMemory;
import io.ringkv.node.core.request.RequestIds;
import io.ringkv.node.core.script.Scripts;
import io.ringkv.node.core.write.BackgroundAudience;
import io.ringkv.node.core.write.MultiKeyEvaluator;
import io.ringkv.node.core.write.SlotChanges;
import io.ringkv.node.port.Background;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.memory.MemoryAccount;
import io.ringkv.protocol.memory.Reservation;
import io.ringkv.protocol.message.KeyEvents;
import io.ringkv.protocol.record.RequestResult;
import io.ringkv.protocol.record.StoredRequestId;
import io.ringkv.protocol.record.Version;
import io.ringkv.script.StoppedException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * One pass over the transactions of a batch that have no result yet, on a background thread. Each runs on top of those
 * before it. Once one has guessed, neither its result counts nor that of a later one (rule X7); they go on only to find
 * the rows that they need. The event loop leaves the batch alone until the pass has finished.
 */
final class Evaluation implements Background.Work {
    /**
     * What the transactions of a pass have in common.
     *
     * @param resultMemory takes the changes and replies that the batch keeps
     * @param nowMs the time at which the transactions take effect (rule G6)
     */
    record Settings(NodeConfig config, MemoryAccount memory, Reservation resultMemory, long nowMs) {
        Rules rules() {
            return config.rules();
        }
    }

    /** A batch takes no more transactions once its changes and replies have this size. */
    static final long BATCH_BYTES_MAX = 1 << 20;

    private final List<Transaction> transactions;
    private final LockedSlots slots;
    private final Settings settings;
    private final Scripts scripts;
    private final Audience onLoop;
    private final KeyEvents keyEvents;
    private final Set<Transaction.Stream> blocked;

    /** The transactions that need an unavailable slot or more memory, or come after such a one of their connection. */
    final List<Transaction> setAside = new ArrayList<>();

    /** The transaction that was running when the pass was cancelled or timed out. */
    @Nullable
    Transaction stopped;

    long bytes;
    private boolean hasGuessed;
    private boolean isFinished;

    /** @param blocked the connections with a transaction that is set aside; the pass adds to them */
    Evaluation(
            List<Transaction> transactions,
            LockedSlots slots,
            Set<Transaction.Stream> blocked,
            Settings settings,
            Scripts scripts,
            Audience onLoop) {
        this.transactions = transactions;
        this.slots = slots;
        this.blocked = blocked;
        this.settings = settings;
        this.scripts = scripts;
        this.onLoop = onLoop;
        this.keyEvents = onLoop.keyEvents();
    }

    boolean isFinished() {
        return isFinished;
    }

    @Override
    public void onFinished(long now) {
        isFinished = true;
    }

    @Override
    public void run(Background.CoreAccess core) {
        Audience audience = new BackgroundAudience(keyEvents, onLoop, core);
        long guessedBytes = 0;
        for (Transaction transaction : transactions) {
            if (stopped != null || bytes + guessedBytes > BATCH_BYTES_MAX) {
                break;
            }
            if (blocked.contains(transaction.stream)) {
                setAside.add(transaction);
            } else {
                WorkingMemory memory = WorkingMemory.reservedFrom(settings.memory);
                guessedBytes +=
                        run(transaction, memory, () -> newRun(transaction, memory, audience, core));
                memory.release();
            }
        }
        slots.all().forEach(slot -> slot.guessedRows.clear());
    }

    private CrossSlotStore.Run newRun(
            Transaction transaction,
            WorkingMemory memory,
            Audience audience,
            Background.CoreAccess core) {
        NodeBounds bounds = settings.config.bounds();
        OperationLimits limits = new OperationLimits(
                bounds.limits(), bounds.pageBytes(), bounds.commandBytes(), memory, false);
        return new CrossSlotStore.Run(
                slots, settings, limits, audience, core::isCancelled, transaction.seed, hasGuessed);
    }

    /** Returns the bytes that the transaction has written on a guess. */
    private long run(
            Transaction transaction, WorkingMemory memory, Supplier<CrossSlotStore.Run> newRun) {
        CrossSlotStore.Run run = newRun.get();
        CrossSlotStore store =
                new CrossSlotStore(run, transaction.request.database(), transaction.firstSlot);
        Reply earlier = earlierReply(transaction);
        Reply reply = earlier != null || needsUnavailableSlot(run)
                ? earlier
                : evaluate(transaction, run, store);
        transaction.wantedBytes = reply == null && !run.hasGuessed() ? memory.wantedBytes() : 0;
        if (transaction.wantedBytes > 0) {
            settings.memory.budget().countWait();
        }
        if (needsUnavailableSlot(run) || transaction.wantedBytes > 0) {
            blocked.add(transaction.stream);
            setAside.add(transaction);
        } else if (run.hasGuessed() && settings.rules().isEnabled(Rule.X7)) {
            hasGuessed = true;
            return reply != null && reply.isOk() ? TransactionResult.keepAsGuess(run) : 0;
        } else if (reply == null) {
            stopped = transaction;
        } else {
            run.stores.keySet().forEach(slot -> transaction.slots.add(slot.number));
            TransactionResult result = new TransactionResult(transaction, slots, run);
            transaction.reply = earlier != null ? earlier : result.keep(reply, newRun);
            bytes += result.bytes() + reply.blockBytes();
            memory.release();
            settings.resultMemory.add(2 * result.bytes() + reply.blockBytes());
        }
        return 0;
    }

    private static boolean needsUnavailableSlot(CrossSlotStore.Run run) {
        return run.stores.keySet().stream().anyMatch(slot -> slot.isUnavailable);
    }

    /** A client's retry may be in the same batch as its first attempt. */
    private @Nullable Reply earlierReply(Transaction transaction) {
        for (SlotChanges.StoredResult result :
                slots.get(transaction.firstSlot).changes.results()) {
            if (result.id().equals(transaction.id) && result.key().equals(transaction.firstKey)) {
                return RequestIds.replayMultiKey(
                        transaction.request,
                        new StoredRequestId(
                                result.id(), Version.NONE, RequestResult.REPLIED, result.reply()));
            }
        }
        return transaction.earlierReply;
    }

    /** Returns null if the transaction was stopped. */
    private @Nullable Reply evaluate(
            Transaction transaction, CrossSlotStore.Run run, CrossSlotStore store) {
        Request request = transaction.request;
        if (transaction.hasScript()) {
            // A script that chooses its keys at random would otherwise miss new ones in every pass.
            scripts.seedRandom(transaction.seed);
        }
        try {
            Reply reply = MultiKeyEvaluator.evaluate(request, store, scripts, run::mustStop);
            // The intents are a second copy of the changes.
            long changedBytes = store.allRows().stream()
                    .mapToLong(rows -> rows.bytes() + rows.pages().bytes())
                    .sum();
            store.limits()
                    .memory()
                    .require(reply.isOk() && changedBytes <= slots.bytesMax() ? changedBytes : 0);
            return reply;
        } catch (StoppedException | Background.WorkCancelledException e) {
            boolean isOutOfMemory =
                    run.stores.values().stream().anyMatch(RowKeyStore::isOutOfMemory);
            return isOutOfMemory ? MultiKeyEvaluator.outOfMemory(store.limits()) : null;
        }
    }
}
