package io.ringkv.node.core.execution.maintenance;

import io.ringkv.node.core.replication.primary.PrimaryRole;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * One kind of maintenance, with its queue of slots. A subclass finds the slots and does single steps; this class decides
 * how many. Work is counted in rows read or written.
 *
 * <p>In each turn a job may do the work that the turn's writes have caused, so no rate of writes outruns it. An older backlog
 * gets a slice of each tick in addition.
 *
 * @param <T> the progress in one slot
 */
abstract class SlotJob<T> {
    /** A slot that is often locked gets one turn per tick, which is as large as this many ordinary ones. */
    private static final int TURNS_PER_CLAIM = 4;

    final CollectorPace pace;

    private final SlotClaims claims;
    private final int rowsPerTurn;
    private final Map<PrimaryRole, T> tasks = new LinkedHashMap<>();
    private final Set<PrimaryRole> ready = new LinkedHashSet<>();

    /** The slots that are tried again at the next tick. */
    private final Set<PrimaryRole> postponed = new LinkedHashSet<>();

    private long causedBefore;

    SlotJob(SlotClaims claims, int rowsPerTurn, CollectorPace pace) {
        this.claims = claims;
        this.rowsPerTurn = rowsPerTurn;
        this.pace = pace;
    }

    /** Queues the slots that are due. It runs once per tick. */
    abstract void findWork(long now);

    /** Returns how much work all writes so far may have caused. It errs high, so that a backlog shrinks under load. */
    abstract long workCaused();

    /** Returns the work done, which may exceed the limit a little; 0 if there is nothing to do before the next tick. */
    abstract int step(long now, PrimaryRole role, T task, int rowsMax);

    /** Returns about how many rows wait in a queued slot. */
    abstract long backlogOf(PrimaryRole role, T task);

    /** Returns the task of the slot, and queues a new one if it has none. */
    final T enqueue(PrimaryRole role, Supplier<T> newTask) {
        return taskOf(role, newTask, ready);
    }

    final T enqueueForNextTick(PrimaryRole role, Supplier<T> newTask) {
        return taskOf(role, newTask, postponed);
    }

    private T taskOf(PrimaryRole role, Supplier<T> newTask, Set<PrimaryRole> queue) {
        return tasks.computeIfAbsent(role, any -> {
            queue.add(role);
            return newTask.get();
        });
    }

    final void finish(PrimaryRole role) {
        T task = tasks.remove(role);
        ready.remove(role);
        postponed.remove(role);
        if (task != null) {
            removed(task);
        }
    }

    /** Called for each task that leaves the queue, finished or not. */
    void removed(T task) {}

    final @Nullable T queuedTask(PrimaryRole role) {
        return tasks.get(role);
    }

    final boolean isQueued(PrimaryRole role) {
        return tasks.containsKey(role);
    }

    final long backlog() {
        return tasks.entrySet().stream()
                .mapToLong(each -> backlogOf(each.getKey(), each.getValue()))
                .sum();
    }

    final void tick(long now, boolean isSpaceShort) {
        pace.tick(isSpaceShort);
        ready.addAll(postponed);
        postponed.clear();
        findWork(now);
    }

    boolean hasPendingWork() {
        return !ready.isEmpty() && pace.mayContinue();
    }

    /** Works at full speed until the next tick. Returns whether there is anything to do. */
    final boolean hurry() {
        pace.hurry();
        return hasPendingWork();
    }

    final void endTurn(long now) {
        long caused = workCaused() - causedBefore;
        causedBefore += caused;
        if (hasPendingWork() && pace.tryStartTurn(now)) {
            work(now, caused + rowsPerTurn);
        } else if (caused > 0) {
            work(now, caused);
        }
    }

    /** Works on the queued slots in turn. Returns what is left of the limit. */
    long work(long now, long rowsMax) {
        long rowsLeft = rowsMax;
        while (rowsLeft > 0 && !ready.isEmpty()) {
            PrimaryRole role = ready.iterator().next();
            ready.remove(role);
            int rows = tryStep(now, role, rowsLeft);
            if (isQueued(role)) {
                (rows == 0 ? postponed : ready).add(role);
            }
            rowsLeft -= Math.max(1, rows);
        }
        return rowsLeft;
    }

    /** Takes the turn in a slot that was locked. Returns the work done. */
    final int workOn(long now, PrimaryRole role) {
        int rowsMax = TURNS_PER_CLAIM * rowsPerTurn;
        int done = 0;
        for (int rows = 1; rows > 0 && done < rowsMax; done += rows) {
            rows = tryStep(now, role, rowsMax - done);
        }
        return done;
    }

    private int tryStep(long now, PrimaryRole role, long rowsMax) {
        if (role.hasEnded()) {
            finish(role);
        }
        T task = tasks.get(role);
        if (task == null || !claims.mayWriteOrClaim(role)) {
            return 0;
        }
        long sequence = role.lastSequence();
        int rows = step(now, role, task, (int) Math.min(rowsMax, rowsPerTurn));
        claims.worked(role, rows, role.lastSequence() - sequence);
        return rows;
    }
}
