package io.ringkv.node.core.service.transaction.manager;

import io.ringkv.model.record.PageKeys;
import io.ringkv.model.request.ScanRequest;
import io.ringkv.node.core.execution.background.BackgroundRunner;
import io.ringkv.node.core.execution.background.ScriptKill;
import io.ringkv.node.core.execution.buffer.OperationLimits;
import io.ringkv.node.core.execution.buffer.RowKeyStore;
import io.ringkv.node.core.execution.write.CommandEvaluator;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.port.Background;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.script.StoppedException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Runs one long transaction on a background thread. It is suspended while a missing row is fetched. After many such keys
 * it guesses that the next ones are absent, only to learn their names, and then runs again (rule X7). Each run is suspended
 * twice as often as the last, so the time stays linear even if no guess helps.
 * The event loop uses the batch's slots only while the thread waits for it.
 */
final class BackgroundEvaluation extends BackgroundRunner.Job implements Evaluation {
    private static final Reply TOO_LONG = Reply.error(
            ErrorCode.TOO_LARGE,
            "the transaction did not finish in time; nothing was written. Do less work in each transaction");
    private static final Reply FLUSH_TIMED_OUT = Reply.error(
            ErrorCode.OVERLOADED,
            "the slots could not be locked in time; nothing was deleted. Repeat the request with a longer --timeout");

    private static final int FIRST_SUSPENSIONS = 64;
    private static final int FIRST_GUESSES = 16_384;

    /** A run that guesses may never end, so it is stopped after this many checks of its budget without a new key. */
    private static final int IDLE_CHECKS_MAX = 20;

    private final ManagerServices services;
    private final PrimaryRole logRole;
    private final LockedSlots slots;
    private final Evaluator evaluator;
    private final Transaction transaction;
    private @Nullable Runnable resume;
    private Evaluator.Outcome outcome = Evaluator.Outcome.STOPPED;

    /** The slots of a blocked run. Only the event loop may look up why one of them is unavailable. */
    private Collection<LockedSlot> usedSlots = List.of();

    private @Nullable Reply scanError;
    private long advancedAt;
    private long nowMs;
    private boolean isFetching = true;
    private boolean isKilled;

    BackgroundEvaluation(
            ManagerServices services,
            PrimaryRole logRole,
            LockedSlots slots,
            Evaluator evaluator,
            Transaction transaction) {
        super(services.background(), transaction.request.action());
        this.services = services;
        this.logRole = logRole;
        this.slots = slots;
        this.evaluator = evaluator;
        this.transaction = transaction;
        transaction.wantedBytes = 0;
    }

    @Override
    public List<Transaction> evaluated() {
        return outcome == Evaluator.Outcome.DONE ? List.of(transaction) : List.of();
    }

    @Override
    public boolean isReady() {
        return isFinished() || resume != null && !isFetching;
    }

    @Override
    protected boolean kill(long now) {
        isKilled = true;
        return true;
    }

    @Override
    public boolean advance(long now) {
        if (hasStarted()) {
            // The background thread stops a script that makes no progress.
            transaction.extendDeadline(now - advancedAt);
        }
        advancedAt = now;
        if (isFinished()) {
            finish(now);
            return true;
        }
        if (hasStarted() && (isKilled || logRole.hasEnded() || transaction.deadline <= now)) {
            cancel();
        }
        if (resume != null && !isFetching) {
            isFetching = true;
            if (slots.tryReserveFetch()) {
                services.fetcher().fetch(now, slots, List.of());
            } else {
                transaction.wantedBytes = slots.memoryBytes() + slots.nextFetchBytes();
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
            start();
        } else {
            suspended.run();
        }
    }

    private void finish(long now) {
        if (outcome == Evaluator.Outcome.DONE || logRole.hasEnded()) {
            return;
        }
        if (isKilled) {
            transaction.reply = ScriptKill.replyTo(transaction.request.action());
        } else if (outcome == Evaluator.Outcome.BLOCKED) {
            transaction.waitFor(now, usedSlots, services.participants()::isLate);
        } else if (scanError != null) {
            transaction.reply = scanError.errorClass() == ErrorClass.FATAL ? scanError : null;
            transaction.stall();
            transaction.retryLater(now);
        } else if (transaction.wantedBytes > 0) {
            services.memory().budget().countWait();
            transaction.retryLater(now);
        } else {
            transaction.reply = transaction.request.isFlush() ? FLUSH_TIMED_OUT : TOO_LONG;
        }
    }

    @Override
    public void run(Background.CoreAccess core) {
        transaction.wantDeclaredKeys(slots, slot -> true);
        long suspensions = FIRST_SUSPENSIONS;
        do {
            evaluator.dropGuesses(slots);
            TransactionRun run = new SuspendingRun(core, beginPass(), suspensions);
            outcome = evaluator.evaluate(run);
            usedSlots = outcome == Evaluator.Outcome.BLOCKED ? run.usedSlots() : List.of();
            suspensions *= 2;
        } while (outcome == Evaluator.Outcome.GUESSED && !core.isCancelled());
        if (outcome == Evaluator.Outcome.STOPPED) {
            transaction.wantedBytes = Math.max(transaction.wantedBytes, wantedBytes());
        }
    }

    private final class SuspendingRun extends TransactionRun {
        private final Background.CoreAccess core;
        private final long keysMax = FIRST_GUESSES + 8L * slots.keys();
        private long suspensionsLeft;
        private int idleChecks;

        SuspendingRun(Background.CoreAccess core, OperationLimits limits, long suspensions) {
            super(
                    BackgroundEvaluation.this.transaction,
                    BackgroundEvaluation.this.slots,
                    limits,
                    services.config().rules(),
                    BackgroundEvaluation.this.audience(core),
                    nowMs);
            this.core = core;
            this.suspensionsLeft = suspensions;
        }

        @Override
        void fetch(LockedSlot slot, Key key) {
            idleChecks = 0;
            if (PageKeys.isReserved(key.bytes())) {
                fetchIfLocal(slot, List.of(key));
                while (!slot.isUnavailable && !slot.has(key)) {
                    awaitFetch();
                }
            } else if (suspensionsLeft-- > 0) {
                do {
                    awaitFetch();
                } while (!slot.isUnavailable && slots.needsFetch());
            }
        }

        @Override
        void fetchIfLocal(LockedSlot slot, List<Key> pages) {
            if (slot.isUnavailable || !services.fetcher().isLocal(slot)) {
                return;
            }
            List<Key> missing = new ArrayList<>(pages);
            missing.removeIf(slot::has);
            if (!missing.isEmpty()) {
                idleChecks = 0;
                core.read(
                        () -> services.fetcher().fetchLocalPages(advancedAt, slots, slot, missing));
            }
        }

        @Override
        void fetchAll() {
            while (slots.needsFetch()) {
                awaitFetch();
            }
        }

        private void awaitFetch() {
            if (slots.exceedsLimits() || transaction.wantedBytes > 0) {
                throw new StoppedException();
            }
            core.suspend(continuation -> resume = continuation);
        }

        @Override
        Reply scan(ScanRequest request) {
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

        /** While suspensions are left, only an unavailable slot makes the run guess, and it has no reason to go on. */
        @Override
        void onRead(int bytes) {
            if (hasGuessed && (suspensionsLeft >= 0 || slots.keys() > keysMax)) {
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
                    ? CommandEvaluator.outOfMemory(limits)
                    : null;
        }

        @Override
        public void onCommand(long bytes) {
            core.restartTimeLimit();
        }

        @Override
        public boolean isExhausted() {
            return hasGuessed && ++idleChecks > IDLE_CHECKS_MAX || core.isCancelled();
        }
    }
}
