package io.ringkv.node.core.replication.scrub;

import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.SlotScan;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Runs the replica checks of one source, a batch at a time and a few steps in each tick. It retries checks of replicas
 * that could not be compared yet or are being repaired. The source chooses the slots and the time, and {@link
 * MismatchHandler} reacts to the results.
 */
final class SlotChecks {
    /** Few enough steps that clients hardly notice. */
    static final int BACKGROUND_STEPS_PER_TICK = 200;

    private static final int SLOTS_PER_BATCH = 128;

    /** Requests checks of slots. */
    interface CheckSource {
        /** Returns the next slot that is due, whose check starts now; null if there is none. */
        @Nullable
        Integer take(long now);

        /** Called when a check has finished and its results have been counted. */
        default void finished(long now, int slot) {}
    }

    private final RoleTable roles;
    private final Rows rows;
    private final MismatchHandler mismatches;
    private final CheckSource source;
    /** Checks with replicas that could not be compared yet or are being repaired. */
    private final Deque<SlotCheck> retries = new ArrayDeque<>();

    private @Nullable CheckBatch batch;
    private CheckTally tally = new CheckTally();

    SlotChecks(RoleTable roles, Rows rows, MismatchHandler mismatches, CheckSource source) {
        this.roles = roles;
        this.rows = rows;
        this.mismatches = mismatches;
        this.source = source;
    }

    CheckTally tally() {
        return tally;
    }

    /** Abandons all checks and resets the counts. */
    void startOver() {
        if (batch != null) {
            batch.abandon();
            batch = null;
        }
        retries.clear();
        tally = new CheckTally();
    }

    /** Whether no check is in progress. */
    boolean isIdle() {
        return batch == null && retries.isEmpty();
    }

    void tick(long now, int stepsMax) {
        CheckBatch current = batch;
        if (current == null) {
            next(now, stepsMax);
        } else {
            current.read(stepsMax);
        }
        evaluateBatch(now);
    }

    private void next(long now, int stepsMax) {
        CheckBatch next = new CheckBatch(rows);
        int stepBudget = stepsMax;
        int slotBudget = SLOTS_PER_BATCH;
        while (!retries.isEmpty()
                && stepBudget > 0
                && slotBudget > 0
                && retries.element().retryAt() <= now) {
            SlotCheck check = retries.remove();
            if (check.isFinished(now)) {
                end(now, check);
                stepBudget--;
            } else {
                stepBudget -= next.add(now, check, stepBudget);
                slotBudget -= check.scan() == null ? 0 : 1;
            }
        }
        while (stepBudget > 0 && slotBudget > 0) {
            Integer slot = source.take(now);
            if (slot == null) {
                break;
            }
            stepBudget -= next.add(now, new SlotCheck(roles, slot), stepBudget);
            slotBudget--;
        }
        if (!next.checks().isEmpty()) {
            batch = next;
            next.sendRequests();
        }
    }

    private void evaluateBatch(long now) {
        CheckBatch current = batch;
        if (current == null || !current.isDone()) {
            return;
        }
        batch = null;
        for (SlotCheck check : current.checks()) {
            SlotScan own = check.scan();
            if (own != null) {
                tally.rows += own.rows();
                if (!own.matchesExpected()) {
                    mismatches.onLocalMismatch(own);
                    return;
                }
            }
            current.compare(now, check, mismatches);
            if (check.isFinished(now)) {
                end(now, check);
            } else {
                retries.add(check);
            }
        }
    }

    private void end(long now, SlotCheck check) {
        check.addTo(tally);
        source.finished(now, check.slot());
    }
}
