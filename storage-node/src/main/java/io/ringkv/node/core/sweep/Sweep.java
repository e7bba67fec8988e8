package io.ringkv.node.core.sweep;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.NodeTiming;
import io.ringkv.node.core.primary.RoleTable;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.port.Journal;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Periodically checks all slots of this primary in the background. It decides when a scrub (called a sweep in options
 * and replies) starts and how fast it runs, and reports its results. {@link SlotChecks} compares the slots with their
 * replicas.
 */
final class Sweep implements SlotChecks.Asker {
    private static final int FULL_STEPS_IN_A_TICK = 2_000;
    /** The maximum pause between two slots, and before the first scrub, however long the interval is. */
    private static final long PAUSE_NANOS_MAX = 60_000_000_000L;

    private final RoleTable roles;
    private final RowVerdicts verdicts;
    private final Journal journal;
    private final long intervalNanos;
    private final SlotChecks checks;
    private final Deque<Integer> waiting = new ArrayDeque<>();

    private SweepTally tally;
    private boolean running;
    private boolean atFullPace;
    private long startedAt;
    private long begun;
    private long nextAt;
    private long wholeAt = -1;

    Sweep(RoleTable roles, Rows rows, RowVerdicts verdicts, Journal journal, NodeTiming timing) {
        this.roles = roles;
        this.verdicts = verdicts;
        this.journal = journal;
        this.intervalNanos = timing.housekeeping().scrubIntervalNanos();
        this.checks = new SlotChecks(rows, verdicts, this);
        this.tally = new SweepTally(0, 0, 0, checks.tally());
    }

    /** Call once, at process startup. */
    void start(long now) {
        nextAt = now + Math.min(intervalNanos, PAUSE_NANOS_MAX);
    }

    /** Handles {@code REPAIR START}. */
    Reply startNow(long now) {
        if (running && atFullPace) {
            return Reply.error(
                    ErrorCode.BAD_ARGUMENT,
                    "sweep " + tally.number()
                            + " of this node was started and still runs; REPAIR STATUS shows its progress");
        }
        if (verdicts.distrusted()) {
            return Reply.error(
                    ErrorCode.STORE_ERROR, "the rows of this node are not what it wrote");
        }
        begin(now, true);
        return status(now);
    }

    /** Handles {@code REPAIR STATUS}. */
    Reply status(long now) {
        Reply reply = tally.addedTo(Reply.ok().with("state", running ? "running" : "idle"));
        if (running) {
            reply = reply.with("pace", atFullPace ? "full" : "leisure");
        }
        return wholeAt < 0 ? reply : reply.with("seconds-since", (now - wholeAt) / 1_000_000_000L);
    }

    private void begin(long now, boolean full) {
        checks.startOver();
        waiting.clear();
        waiting.addAll(roles.slots());
        int databases = (int)
                waiting.stream().filter(slot -> Slots.databaseOf(slot) > 0).count();
        tally = new SweepTally(tally.number() + 1, waiting.size(), databases, checks.tally());
        running = true;
        atFullPace = full;
        startedAt = now;
        begun = 0;
        nextAt = now + intervalNanos;
    }

    /** Does a few steps, so that clients are not delayed. */
    void tick(long now) {
        if (verdicts.distrusted()) {
            running = false;
            return;
        }
        if (!running && now >= nextAt) {
            begin(now, false);
        }
        if (!running) {
            return;
        }
        checks.tick(now, atFullPace ? FULL_STEPS_IN_A_TICK : SlotChecks.LEISURE_STEPS_IN_A_TICK);
        if (verdicts.distrusted()) {
            running = false;
        } else if (waiting.isEmpty() && checks.isIdle()) {
            end(now);
        }
    }

    /** Returns the next slot. The slots are spread over the interval. */
    @Override
    public @Nullable SlotCheck next(long now) {
        long pause = Math.min(PAUSE_NANOS_MAX, intervalNanos / Math.max(1, tally.slots()));
        boolean isDue = atFullPace || now - startedAt >= begun * pause;
        if (waiting.isEmpty() || !isDue) {
            return null;
        }
        begun++;
        return new SlotCheck(roles, waiting.remove());
    }

    @Override
    public void over(long now, SlotCheck check) {
        // The check has been counted, and the scrub continues by itself.
    }

    private void end(long now) {
        running = false;
        wholeAt = now;
        if (atFullPace || !tally.allWell()) {
            journal.event(tally.toString());
        }
    }
}
