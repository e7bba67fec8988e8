package io.ringkv.node.core.sweep;

import io.ringkv.node.core.primary.Follower;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.slot.SlotScan;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Runs the replica checks of one source, a batch at a time and a few steps in each tick. It retries checks of replicas
 * that could not be compared yet or are being repaired. The source chooses the slots and the time, and {@link
 * RowVerdicts} reacts to the results.
 */
final class SlotChecks {
    /** Few enough steps that clients hardly notice. */
    static final int LEISURE_STEPS_IN_A_TICK = 200;

    private static final int SLOTS_IN_A_BATCH = 128;

    /** Requests checks of slots. */
    interface Asker {
        /** Returns the next check that is due; null if there is none now. */
        @Nullable
        SlotCheck next(long now);

        /** Called when a check has finished and its results have been counted. */
        void over(long now, SlotCheck check);
    }

    private final Rows rows;
    private final RowVerdicts verdicts;
    private final Asker asker;
    /** Checks with replicas that could not be compared yet or are being repaired. */
    private final Deque<SlotCheck> again = new ArrayDeque<>();

    private @Nullable CheckBatch batch;
    private CheckTally tally = new CheckTally();

    SlotChecks(Rows rows, RowVerdicts verdicts, Asker asker) {
        this.rows = rows;
        this.verdicts = verdicts;
        this.asker = asker;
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
        again.clear();
        tally = new CheckTally();
    }

    /** Whether no check is in progress. */
    boolean isIdle() {
        return batch == null && again.isEmpty();
    }

    void tick(long now, int stepsMax) {
        CheckBatch current = batch;
        if (current == null) {
            next(now, stepsMax);
        } else {
            current.read(stepsMax);
        }
        settle(now);
    }

    private void next(long now, int stepsMax) {
        CheckBatch next = new CheckBatch(rows);
        int left = stepsMax;
        int room = SLOTS_IN_A_BATCH;
        while (!again.isEmpty() && left > 0 && room > 0 && again.element().lookAt() <= now) {
            SlotCheck check = again.remove();
            if (check.isOver(now)) {
                end(now, check);
                left--;
            } else {
                left -= next.add(now, check, left);
                room -= check.scan() == null ? 0 : 1;
            }
        }
        while (left > 0 && room > 0) {
            SlotCheck check = asker.next(now);
            if (check == null) {
                break;
            }
            left -= next.add(now, check, left);
            room--;
        }
        if (!next.checks().isEmpty()) {
            batch = next;
            next.ask();
        }
    }

    private void settle(long now) {
        CheckBatch current = batch;
        if (current == null || !current.isDone()) {
            return;
        }
        batch = null;
        for (SlotCheck check : current.checks()) {
            SlotScan own = check.scan();
            if (own != null) {
                tally.read(own.rows());
                if (!own.matchesExpected()) {
                    verdicts.contradicts(own);
                    return;
                }
            }
            compare(now, current, check);
            if (check.isOver(now)) {
                end(now, check);
            } else {
                again.add(check);
            }
        }
    }

    private void compare(long now, CheckBatch current, SlotCheck check) {
        List<Follower> asked = current.asked(check);
        for (Follower follower : asked) {
            if (check.compare(now, follower, current.report(follower))) {
                verdicts.differs(follower);
            }
        }
    }

    private void end(long now, SlotCheck check) {
        check.addTo(tally);
        asker.over(now, check);
    }
}
