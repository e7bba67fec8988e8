package io.ringkv.node.core.service.transaction.manager;

import io.ringkv.model.memory.Purpose;
import io.ringkv.model.request.ScanRequest;
import io.ringkv.node.core.execution.buffer.OperationLimits;
import io.ringkv.node.core.execution.script.TimeSliceBudget;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.Reply;
import io.ringkv.script.StoppedException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Runs short transactions on the event loop. The manager's own slots are locked and read on first use. A row of another
 * node that has not been fetched counts as absent. After that guess, the rest of the pass runs only to find the rows
 * that it needs, so that one round trip fetches them for all transactions (rule X7).
 */
final class LoopEvaluation implements Evaluation {
    /** A batch takes no more transactions once its changes and replies, or the rows that one pass reads, have this size. */
    private static final long BYTES_MAX = 1 << 20;

    /** After this many passes, the transactions with a result no longer wait for the others. */
    private static final int PASSES_MAX = 8;

    /** A step is a command of a script, or the read of a small row. */
    private static final int STEPS_PER_TURN = 1_000;

    private static final int STEPS_PER_CHECK = 100;
    private static final int BYTES_PER_STEP = 4 << 10;

    private final ManagerServices services;
    private final LockedSlots slots;
    private final Evaluator evaluator;
    private final Deque<Transaction> pending;
    private final Deque<Transaction> guessed = new ArrayDeque<>(0);
    private final List<Transaction> evaluated = new ArrayList<>();

    /** The connections with a transaction that has left the batch, which the later ones must not overtake. */
    private final Set<Transaction.Stream> blocked = new LinkedHashSet<>();

    private boolean isFetching = true;
    private long bytesBeforePass;
    private int passes;
    private int turnSteps;

    LoopEvaluation(
            ManagerServices services,
            LockedSlots slots,
            Evaluator evaluator,
            List<Transaction> transactions) {
        this.services = services;
        this.slots = slots;
        this.evaluator = evaluator;
        this.pending = new ArrayDeque<>(transactions);
    }

    @Override
    public List<Transaction> evaluated() {
        return evaluated;
    }

    @Override
    public boolean isReady() {
        return !isFetching || services.participants().isIdle();
    }

    @Override
    public boolean advance(long now) {
        if (isFetching) {
            if (!services.participants().collect(now)) {
                return false;
            }
            isFetching = false;
            slots.endFetch();
            bytesBeforePass = slots.bytes();
        }
        long nowMs = services.clock().millis(now);
        for (turnSteps = 0; !pending.isEmpty() && !isPassFull(); turnSteps++) {
            if (turnSteps > STEPS_PER_TURN) {
                return false;
            }
            Transaction next = pending.remove();
            if (blocked.isEmpty() || !blocked.contains(next.stream)) {
                evaluate(new LoopRun(now, nowMs, next));
            }
        }
        return endPass(now);
    }

    private boolean isPassFull() {
        return evaluator.bytes() > BYTES_MAX
                || slots.bytes() - bytesBeforePass > BYTES_MAX
                || slots.exceedsLimits();
    }

    private void evaluate(LoopRun run) {
        Transaction transaction = run.transaction;
        switch (evaluator.evaluate(run)) {
            case DONE -> evaluated.add(transaction);
            case GUESSED -> guessed.add(transaction);
            case BLOCKED -> {
                transaction.waitFor(run.now, run.usedSlots(), services.participants()::isLate);
                blocked.add(transaction.stream);
            }
            case STOPPED -> {
                transaction.isLong = true;
                blocked.add(transaction.stream);
            }
        }
    }

    /** Returns whether it was the last one. */
    private boolean endPass(long now) {
        if (!guessed.isEmpty()) {
            evaluator.dropGuesses(slots);
            while (!guessed.isEmpty()) {
                pending.addFirst(guessed.removeLast());
            }
            if (++passes < PASSES_MAX && !slots.exceedsLimits() && slots.tryReserveFetch()) {
                isFetching = true;
                services.fetcher().fetch(now, slots, List.of());
                return false;
            }
        }
        if (evaluated.isEmpty() && !pending.isEmpty()) {
            pending.element().isLong = true;
        }
        pending.stream()
                .filter(each -> !blocked.contains(each.stream))
                .forEach(each -> each.keepWaiting(now));
        return true;
    }

    private final class LoopRun extends TransactionRun {
        final long now;
        private final TimeSliceBudget budget = new TimeSliceBudget();
        private int readSteps;

        LoopRun(long now, long nowMs, Transaction transaction) {
            super(
                    transaction,
                    LoopEvaluation.this.slots,
                    OperationLimits.onEventLoop(
                            services.config().bounds(),
                            services.views().view().format(),
                            services.memory().reservation(Purpose.COMMANDS)),
                    services.config().rules(),
                    services.messages(),
                    nowMs);
            this.now = now;
            hasGuessed = !guessed.isEmpty();
        }

        @Override
        void fetch(LockedSlot slot, Key key) {
            services.fetcher().fetchIfLocal(now, slots, slot);
        }

        @Override
        void onRead(int bytes) {
            turnSteps++;
            for (readSteps += 1 + bytes / BYTES_PER_STEP;
                    readSteps >= STEPS_PER_CHECK;
                    readSteps -= STEPS_PER_CHECK) {
                if (isExhausted()) {
                    throw new StoppedException();
                }
            }
        }

        @Override
        void fetchAll() {
            throw new StoppedException();
        }

        @Override
        Reply scan(ScanRequest request) {
            throw new StoppedException();
        }

        /** The limits are higher in the background. */
        @Override
        @Nullable
        Reply limitError() {
            return null;
        }

        @Override
        public boolean isExhausted() {
            turnSteps += STEPS_PER_CHECK;
            return budget.isExhausted();
        }

        @Override
        public void onCommand(long bytes) {
            turnSteps++;
            budget.onCommand(bytes);
        }
    }
}
