package io.ringkv.node.core.service.transaction.manager;

import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.cluster.peer.MessageLimit;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.execution.buffer.Staging;
import io.ringkv.node.core.execution.write.CommandEvaluator;
import io.ringkv.node.core.request.pending.RequestIds;
import io.ringkv.node.port.Background;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.request.BatchAction;
import io.ringkv.script.StoppedException;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;

/** Runs the transactions of one batch, each on top of those before it, and keeps their results. */
final class Evaluator {
    enum Outcome {
        /** The transaction has its reply, and its changes are in the batch. */
        DONE,
        /** It lacked rows, has wrongly expected to change pages in place, or has used outdated variables, and must run again. */
        GUESSED,
        /** It needs a slot that could not be locked. */
        BLOCKED,
        /** It has run out of time or memory, or was cancelled. */
        STOPPED
    }

    private final ManagerServices services;
    private final MessageLimit messageLimit;
    private final Reservation resultMemory;

    private long bytes;
    private long guessedBytes;

    Evaluator(ManagerServices services) {
        this.services = services;

        this.messageLimit = services.peers().messageLimit();
        this.resultMemory = services.memory().reservation(Purpose.COMMANDS);
    }

    /** Returns the size of the changes and replies so far, with those that were guessed. */
    long bytes() {
        return bytes + guessedBytes;
    }

    void dropGuesses(LockedSlots slots) {
        guessedBytes = 0;
        slots.all().forEach(slot -> slot.guessedRows.clear());
    }

    void release() {
        resultMemory.releaseAll();
    }

    Outcome evaluate(TransactionRun run) {
        services.engine().libraryDraft().discard();
        Reply earlier = earlierReply(run);
        Reply reply = replyOf(run, earlier);
        Outcome outcome = keepResult(run, earlier, reply);
        run.limits.memory().release();
        return outcome;
    }

    private Outcome keepResult(TransactionRun run, @Nullable Reply earlier, @Nullable Reply reply) {
        Transaction transaction = run.transaction;
        if (isBlocked(run)) {
            return Outcome.BLOCKED;
        }
        if (run.hasGuessed && services.config().rules().isEnabled(Rule.X7)) {
            guessedBytes += reply != null && reply.isOk() ? TransactionResult.keepAsGuess(run) : 0;
            return Outcome.GUESSED;
        }
        if (reply == null) {
            return Outcome.STOPPED;
        }
        if (run.limits.inBackground() && run.allRows.stream().anyMatch(Staging::mustCopyPages)) {
            transaction.overwritesPages = false;
            return Outcome.GUESSED;
        }
        try {
            if (reply.isOk() && !services.engine().libraryDraft().tryKeep()) {
                return Outcome.GUESSED;
            }
        } catch (Background.WorkCancelledException e) {
            return Outcome.STOPPED;
        }
        transaction.slots = List.copyOf(run.usedSlots());
        TransactionResult result = new TransactionResult(run);
        transaction.reply = earlier != null ? earlier : result.keep(reply);
        bytes += result.bytes() + reply.blockBytes();

        resultMemory.add(2 * result.bytes() + reply.blockBytes());
        return Outcome.DONE;
    }

    private static boolean isBlocked(TransactionRun run) {
        for (LockedSlot slot : run.usedSlots()) {
            if (slot.isUnavailable) {
                return true;
            }
        }
        return false;
    }

    /** A client's retry may be in the same batch as its first attempt. */
    private static @Nullable Reply earlierReply(TransactionRun run) {
        Transaction transaction = run.transaction;
        StoredRequestId stored = transaction.id == null
                ? null
                : run.slots
                        .get(transaction.firstSlot)
                        .changes
                        .findResult(transaction.firstKey, transaction.id);
        return stored == null
                ? transaction.earlierReply
                : RequestIds.replayStoredReply(transaction.request.action(), stored);
    }

    /** Returns null if the transaction was stopped. */
    private @Nullable Reply replyOf(TransactionRun run, @Nullable Reply earlier) {
        Transaction transaction = run.transaction;
        try {
            CrossSlotStore store = new CrossSlotStore(run, transaction.request.database());
            if (earlier != null || run.slots.get(transaction.firstSlot).isUnavailable) {
                return earlier;
            }
            if (transaction.refusalUnlessRetry != null) {
                return transaction.refusalUnlessRetry;
            }
            if (transaction.request.action() instanceof BatchAction batch && batch.isFlush()) {
                return Reply.ok()
                        .with("deleted", store.flush(batch.mode() == BatchAction.Mode.FLUSH_ALL));
            }
            if (transaction.request.action().hasScript()) {
                // A script with random keys would otherwise miss new ones in every pass.
                services.engine().scripts().seedRandom(transaction.seed);
            }
            Reply reply = CommandEvaluator.evaluate(
                    transaction.request, store, null, services.engine(), run);
            if (!run.hasGuessed) {
                run.listed.requireUnchanged();
            }
            // The intents are a second copy of the changes.
            long changedBytes = 0;
            for (OperationRows rows : store.allRows()) {
                changedBytes += rows.bytes() + rows.pages().bytes();
            }
            run.limits
                    .memory()
                    .require(
                            reply.isOk() && changedBytes <= run.slots.bytesMax()
                                    ? changedBytes
                                    : 0);
            return Objects.requireNonNullElse(messageLimit.refusalOf(reply.blockBytes()), reply);
        } catch (StoppedException | Background.WorkCancelledException e) {
            return run.limitError();
        }
    }
}
