package io.ringkv.node.core.transaction;

import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.multikey.OperationLimits;
import io.ringkv.node.core.multikey.RowKeyStore;
import io.ringkv.node.core.multikey.WorkingMemory;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.write.BackgroundAudience;
import io.ringkv.node.core.write.MultiKeyEvaluator;
import io.ringkv.node.port.Background;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.message.KeyEvents;
import io.ringkv.script.StoppedException;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Runs one long transaction on a background thread. It is suspended while a missing row is fetched, so it runs only once.
 * The event loop uses the batch's slots only during a suspension.
 */
final class BackgroundEvaluation implements Evaluation, Background.Work {
    private static final Reply TOO_LONG = Reply.error(
            ErrorCode.TOO_LARGE,
            "the transaction did not finish in time; nothing was written. Do less work in each transaction");
    private static final Reply KILLED = Reply.error(
            ErrorCode.TOO_LARGE, "Script killed by user with SCRIPT KILL; nothing was written");

    private final ManagerServices services;
    private final PrimaryRole logRole;
    private final LockedSlots slots;
    private final Evaluator evaluator;
    private final Transaction transaction;
    private final KeyEvents keyEvents;
    private final int format;

    private Background.@Nullable WorkHandle handle;
    private @Nullable Runnable resume;
    private Evaluator.Outcome outcome = Evaluator.Outcome.STOPPED;
    private @Nullable Reply scanError;
    private long advancedAt;
    private long nowMs;
    private boolean isFetching = true;
    private boolean isKilled;
    private boolean isFinished;

    BackgroundEvaluation(
            ManagerServices services,
            PrimaryRole logRole,
            LockedSlots slots,
            Evaluator evaluator,
            Transaction transaction) {
        this.services = services;
        this.logRole = logRole;
        this.slots = slots;
        this.evaluator = evaluator;
        this.transaction = transaction;
        this.keyEvents = services.messages().keyEvents();
        this.format = services.views().view().format();
        transaction.wantedBytes = 0;
    }

    @Override
    public List<Transaction> evaluated() {
        return outcome == Evaluator.Outcome.DONE ? List.of(transaction) : List.of();
    }

    @Override
    public boolean isReady() {
        return isFinished || resume != null && !isFetching;
    }

    /** Stops the script. Returns false if there is none. */
    boolean kill() {
        isKilled |= !isFinished && transaction.request.hasScript();
        return isKilled;
    }

    @Override
    public boolean advance(long now) {
        if (isFetching && handle != null) {
            // The limits bound the number of fetches, but their time depends on the network.
            transaction.extendDeadline(now - advancedAt);
        }
        advancedAt = now;
        if (isFinished) {
            finish(now);
            return true;
        }
        if (handle != null && (isKilled || logRole.hasEnded() || transaction.deadline <= now)) {
            handle.cancel();
        }
        if (resume != null && !isFetching) {
            isFetching = true;
            if (slots.tryReserveFetch()) {
                services.fetcher().fetch(now, slots, List.of());
            } else {
                transaction.wantedBytes = slots.bytes() + slots.nextFetchBytes();
            }
        }
        if (isFetching && services.participants().collect(now)) {
            isFetching = false;
            slots.endFetch();
            startOrResume(now);
        }
        return false;
    }

    private void startOrResume(long now) {
        Runnable suspended = resume;
        resume = null;
        if (suspended == null) {
            nowMs = services.clock().millis(now);
            handle = services.background().submit(this);
        } else {
            suspended.run();
        }
    }

    private void finish(long now) {
        if (outcome == Evaluator.Outcome.DONE || logRole.hasEnded()) {
            return;
        }
        if (isKilled) {
            transaction.reply = KILLED;
        } else if (outcome == Evaluator.Outcome.BLOCKED) {
            transaction.retryLater(now);
        } else if (scanError != null) {
            transaction.reply = scanError.errorClass() == ErrorClass.FATAL ? scanError : null;
            transaction.stall();
            transaction.retryLater(now);
        } else if (transaction.wantedBytes > 0) {
            services.memory().budget().countWait();
            transaction.retryLater(now);
        } else {
            transaction.reply = TOO_LONG;
        }
    }

    @Override
    public void run(Background.CoreAccess core) {
        NodeBounds bounds = services.config().bounds();
        WorkingMemory memory = WorkingMemory.reservedFrom(services.memory());
        outcome = evaluator.evaluate(new SuspendingRun(
                core,
                new OperationLimits(bounds.strings(format), bounds.commandBytes(), memory, false)));
        if (outcome == Evaluator.Outcome.STOPPED) {
            transaction.wantedBytes = Math.max(transaction.wantedBytes, memory.wantedBytes());
        }
    }

    @Override
    public void onFinished(long now) {
        isFinished = true;
    }

    private final class SuspendingRun extends Run {
        private final Background.CoreAccess core;

        SuspendingRun(Background.CoreAccess core, OperationLimits limits) {
            super(
                    BackgroundEvaluation.this.transaction,
                    BackgroundEvaluation.this.slots,
                    limits,
                    services.config().rules(),
                    new BackgroundAudience(keyEvents, services.messages(), core),
                    nowMs);
            this.core = core;
        }

        @Override
        void fetch(LockedSlot slot) {
            do {
                if (slots.exceedsLimits() || transaction.wantedBytes > 0) {
                    throw new StoppedException();
                }
                core.suspend(continuation -> resume = continuation);
            } while (!slot.isUnavailable && !slot.wanted.isEmpty());
        }

        @Override
        Reply scan(Request request) {
            Reply[] reply = new Reply[1];
            core.suspend(continuation -> services.scans().start(advancedAt, request, result -> {
                reply[0] = result;
                continuation.run();
            }));
            if (reply[0].isError()) {
                scanError = reply[0];
                throw new StoppedException();
            }
            return reply[0];
        }

        /** This run guesses only if a slot is unavailable, and then has no reason to go on. */
        @Override
        void onRead(int bytes) {
            if (hasGuessed) {
                throw new StoppedException();
            }
        }

        @Override
        @Nullable
        Reply limitError() {
            if (slots.exceedsLimits()) {
                return slots.tooLarge();
            }
            return stores.values().stream().anyMatch(RowKeyStore::isOutOfMemory)
                    ? MultiKeyEvaluator.outOfMemory(limits)
                    : null;
        }

        @Override
        public boolean isExhausted() {
            return hasGuessed || core.isCancelled();
        }
    }
}
