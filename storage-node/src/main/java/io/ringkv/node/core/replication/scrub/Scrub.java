package io.ringkv.node.core.replication.scrub;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.NodeTiming;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.storage.rows.Rows;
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
final class Scrub implements SlotChecks.CheckSource {
    private static final int FULL_SPEED_STEPS_PER_TICK = 2_000;
    /** The maximum pause between two slots, and before the first scrub, however long the interval is. */
    private static final long PAUSE_NANOS_MAX = 60_000_000_000L;

    private final RoleTable roles;
    private final MismatchHandler mismatches;
    private final Journal journal;
    private final long intervalNanos;
    private final SlotChecks checks;
    private final Deque<Integer> waiting = new ArrayDeque<>();

    private long number;
    /** The number of slots to check, including those of databases 1–15. */
    private int slots;
    /** Databases 1–15 are counted separately, because the first release of {@code kv} knows only the slots of database 0. */
    private int databases;

    private boolean running;
    private boolean atFullSpeed;
    private long startedAt;
    private long nextAt;
    private long completedAt = -1;

    Scrub(
            RoleTable roles,
            Rows rows,
            MismatchHandler mismatches,
            Journal journal,
            NodeTiming timing) {
        this.roles = roles;
        this.mismatches = mismatches;
        this.journal = journal;
        this.intervalNanos = timing.housekeeping().scrubIntervalNanos();
        this.checks = new SlotChecks(roles, rows, mismatches, this);
    }

    /** Call once, at process startup. */
    void start(long now) {
        nextAt = now + Math.min(intervalNanos, PAUSE_NANOS_MAX);
    }

    /** Handles {@code REPAIR START}. */
    Reply startNow(long now) {
        if (running && atFullSpeed) {
            return Repair.stillRuns(number);
        }
        if (mismatches.localRowsCorrupt()) {
            return Reply.error(ErrorCode.STORE_ERROR, "this node's stored rows are corrupt");
        }
        begin(now, true);
        return status(now);
    }

    /** Handles {@code REPAIR STATUS}. */
    Reply status(long now) {
        CheckTally tally = checks.tally();
        Reply reply = Reply.ok()
                .with("state", running ? "running" : "idle")
                .with("sweep", number)
                .with("slots", slots - databases)
                .with("checked", tally.slots)
                .with("databases", databases)
                .with("databases-checked", tally.databases)
                .with("match", tally.match)
                .with("repaired", tally.repaired)
                .with("not-comparable", tally.notComparable)
                .with("rows", tally.rows);
        if (running) {
            reply = reply.with("pace", atFullSpeed ? "full" : "leisure");
        }
        return completedAt < 0
                ? reply
                : reply.with("seconds-since", (now - completedAt) / 1_000_000_000L);
    }

    private void begin(long now, boolean full) {
        checks.startOver();
        waiting.clear();
        waiting.addAll(roles.slots());
        number++;
        slots = waiting.size();
        databases = (int)
                waiting.stream().filter(slot -> Slots.databaseOf(slot) > 0).count();
        running = true;
        atFullSpeed = full;
        startedAt = now;
        nextAt = now + intervalNanos;
    }

    /** Does a few steps, so that clients are not delayed. */
    void tick(long now) {
        if (mismatches.localRowsCorrupt()) {
            running = false;
            return;
        }
        if (!running && now >= nextAt) {
            begin(now, false);
        }
        if (!running) {
            return;
        }
        checks.tick(
                now,
                atFullSpeed ? FULL_SPEED_STEPS_PER_TICK : SlotChecks.BACKGROUND_STEPS_PER_TICK);
        if (mismatches.localRowsCorrupt()) {
            running = false;
        } else if (waiting.isEmpty() && checks.isIdle()) {
            end(now);
        }
    }

    /** Returns the next slot. The slots are spread over the interval. */
    @Override
    public @Nullable Integer take(long now) {
        long pause = Math.min(PAUSE_NANOS_MAX, intervalNanos / Math.max(1, slots));
        boolean isDue = atFullSpeed || now - startedAt >= (slots - waiting.size()) * pause;
        return isDue ? waiting.poll() : null;
    }

    private void end(long now) {
        running = false;
        completedAt = now;
        CheckTally tally = checks.tally();
        if (atFullSpeed || tally.repaired > 0 || tally.notComparable > 0) {
            journal.event("sweep " + number + ": " + (tally.slots + tally.databases) + " of "
                    + slots + " slots, " + tally.match + " replicas match, " + tally.repaired
                    + " repaired, " + tally.notComparable + " not comparable");
        }
    }
}
