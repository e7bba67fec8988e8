package io.ringkv.node.core.execution.write;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.execution.background.BackgroundRowReader;
import io.ringkv.node.core.execution.background.BackgroundRunner;
import io.ringkv.node.core.execution.background.ScriptKill;
import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.execution.buffer.SlotLogPosition;
import io.ringkv.node.core.execution.buffer.Staging;
import io.ringkv.node.core.execution.context.ClusterLinks;
import io.ringkv.node.core.execution.context.LocalSlots;
import io.ringkv.node.core.execution.script.BackgroundBudget;
import io.ringkv.node.core.execution.script.CommandEngine;
import io.ringkv.node.core.execution.script.LibraryStates;
import io.ringkv.node.core.execution.script.Scripts;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.KeyLists;
import io.ringkv.node.port.Background;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.request.Action;
import io.ringkv.script.StoppedException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;

/**
 * The operations that exceed their time slice of an event loop turn. Each is evaluated on a background thread, and
 * locks its slot until it is written or aborted. It restarts if its term ends, or if the slot was written to despite
 * the lock; that is safe because none of its changes has been written yet.
 */
public final class LongOperations {
    /**
     * An operation that no longer needs its slot.
     *
     * @param outcome {@link Outcome#NOT_NOW} if it must restart, ahead of all operations that wait for its slot
     */
    public record Ended(Operation operation, PrimaryRole role, Outcome outcome) {}

    /** The other requests of its slot wait too, and should not time out. */
    private static final long MEMORY_WAIT_NANOS_MAX = 2_000_000_000L;

    private static final Reply TOO_LONG = Reply.error(
            ErrorCode.TOO_LARGE,
            "the script did not finish in time; nothing was written. Do less work per script");

    private static final Reply COMMAND_TOO_LONG = Reply.error(
            ErrorCode.TOO_LARGE,
            "the command did not finish in time; nothing was written. Split it");
    private static final Reply DELAYED = Reply.error(
                    ErrorCode.OVERLOADED,
                    "other long scripts or commands have delayed this one; nothing was applied. Try again")
            .with("retry-after", "1s");

    private final BackgroundRunner runner;
    private final int threads;
    private final MemoryAccount account;
    private final NodeBounds bounds;
    private final Rows rows;
    private final KeyLists keyLists;
    private final DurableView views;
    private final ClusterClock clock;
    private final OperationReplies replies;
    private final WriteAdmission admission;
    private final Committer committer;
    private final CommandRunner commands;
    private final Scripts scripts;
    private final LibraryStates libraries;

    /** The locked slots, in the order in which they were locked. */
    private final Map<Integer, SlotLock> locks = new LinkedHashMap<>();

    /** The locks whose operations are evaluated, and are written in steps. There are no more of them than threads. */
    private final Set<SlotLock> writing = new LinkedHashSet<>();

    /** By slot. These stay locked until the router has taken them, so that no request overtakes one that returns. */
    private final Map<Integer, Ended> ended = new LinkedHashMap<>();

    /** The engines that no thread is using. */
    private final Deque<CommandEngine> idleEngines = new ArrayDeque<>();

    /** The number of attempts that have not finished, including cancelled ones. */
    private int running;

    private IntConsumer onUnlock = slot -> {};
    private boolean stopping;

    LongOperations(
            NodePorts ports,
            WritePath writes,
            NodeBounds bounds,
            LocalSlots storage,
            ClusterLinks cluster,
            OperationReplies replies) {
        this.clock = cluster.clock();
        this.views = cluster.views();
        this.rows = storage.rows();
        this.runner = writes.background;
        this.threads = ports.background().concurrency();
        this.account = ports.memory();
        this.bounds = bounds;
        this.keyLists = writes.keyLists;
        this.replies = replies;
        this.admission = writes.admission;
        this.committer = writes.committer;
        this.commands = writes.commands;
        this.scripts = writes.engine.scripts();
        this.libraries = writes.libraries;
    }

    /** An operation that has locked its slot. Its attempt is delayed while too many others are running, or memory is short. */
    private static final class SlotLock {
        final PrimaryRole role;
        Operation operation;
        long checkedAt;
        SlotLogPosition position;

        /** What the last attempt needed when it ran out of memory. */
        long wantedBytes;

        long memoryDeadline = Long.MAX_VALUE;

        /** Until when the operation has waited for its slot or for a thread. */
        long waitedUntil;

        /** Set once the operation is evaluated, if it is too large to be written at once. */
        @Nullable
        Decision staged;

        @Nullable
        Attempt attempt;

        SlotLock(long now, Operation operation, PrimaryRole role) {
            this.waitedUntil = now;
            this.checkedAt = now;
            this.operation = operation;
            this.role = role;
            this.position = SlotLogPosition.of(role);
        }

        /** Neither the wait for a thread nor the run time counts toward the default timeout, which is meant for faults. */
        void advanceTo(long now) {
            waitedUntil = attempt == null ? now : waitedUntil;
            // Writing its pages depends on the replicas.
            if (staged == null || operation.action().hasScript()) {
                operation = operation.extendedBy(now - checkedAt);
            }
            checkedAt = now;
        }

        boolean hasTimedOut(long now) {
            return operation.deadline() <= now || attempt == null && memoryDeadline <= now;
        }

        void cancelAttempt() {
            if (attempt != null) {
                attempt.cancel();
                attempt = null;
                role.readFinished();
            }
        }
    }

    private final class Attempt extends BackgroundRunner.Job {
        private final SlotLock slotLock;
        private final long nowMs;
        private final CommandEngine engine;

        private final boolean findsStoreFull;

        /** The expired values that must be deleted although the operation writes nothing (rule G6). */
        private final Deque<Map.Entry<Key, Row>> expired = new ArrayDeque<>(0);

        private @Nullable Decision decision;

        /** @param nowMs the single timestamp at which the whole operation happens (rule G6) */
        Attempt(SlotLock slotLock, long nowMs) {
            super(runner, slotLock.operation.action());
            this.nowMs = nowMs;
            CommandEngine idleEngine = idleEngines.poll();
            this.slotLock = slotLock;

            this.findsStoreFull = admission.findsStoreFull(slotLock.operation, slotLock.role);
            this.engine =
                    idleEngine == null ? new CommandEngine(bounds, account, libraries) : idleEngine;
        }

        @Override
        protected boolean kill(long now) {
            if (slotLock.attempt != this) {
                return false;
            }
            release(slotLock);
            replies.complete(slotLock.operation, ScriptKill.replyTo(slotLock.operation.action()));
            end(slotLock, Outcome.DONE);
            return true;
        }

        @Override
        public void run(Background.CoreAccess core) {
            Action action = slotLock.operation.action();
            try {
                do {
                    // The rows of few keys are rarely deferred, which would take a second
                    // evaluation.
                    Decision evaluated =
                            action.writes() && action.keyCount() <= bounds.rowsPerTurn()
                                    ? evaluateInPlace(core)
                                    : null;
                    decision = (evaluated == null ? evaluate(core, newRows(core)) : evaluated)
                            .staged(action);
                } while (!decision.isRefused() && !engine.libraryDraft().tryKeep());
                if (!decision.hasLeftSlot()
                        && (decision.isRefused() || !slotLock.operation.isWrite())) {
                    expired.addAll(decision.rows().expired().entrySet());
                    expired.removeIf(each -> each.getValue().isFlushed());
                }
            } catch (StoppedException | Background.WorkCancelledException e) {
                // There is no result; the client gets an error that says why.
                decision = null;
            }
        }

        /** Returns null if the operation must copy the pages that it changes. */
        private @Nullable Decision evaluateInPlace(Background.CoreAccess core) {
            OperationRows buffer = newRows(core);
            buffer.allowOverwriting();
            try {
                Decision result = evaluate(core, buffer);
                return !result.isRefused() && Staging.mustCopyPages(buffer) ? null : result;
            } catch (StoppedException e) {
                if (Staging.mustCopyPages(buffer)) {
                    return null;
                }
                throw e;
            }
        }

        private OperationRows newRows(Background.CoreAccess core) {
            OperationRows buffer = new OperationRows(
                    new BackgroundRowReader(rows, keyLists, slotLock.role.slot(), core),
                    slotLock.position,
                    nowMs,
                    beginPass(),
                    audience(core));
            if (findsStoreFull) {
                buffer.markFull();
            }
            return buffer;
        }

        private Decision evaluate(Background.CoreAccess core, OperationRows buffer) {
            return CommandEvaluator.evaluateInSlot(
                    slotLock.operation,
                    buffer,
                    engine,
                    new BackgroundBudget(core, () -> Staging.mustCopyPages(buffer)));
        }

        @Override
        public void onFinished(long now) {
            super.onFinished(now);
            running--;
            scripts.takeFrom(engine.scripts(), slotLock.operation.action());
            idleEngines.push(engine);
            if (slotLock.attempt != this) {
                cancel();
            } else if (decision == null && wantedBytes() > 0) {
                waitForMemory(now);
            } else if (decision != null && (decision.staging() != null || hasManyExpired())) {
                slotLock.staged = decision;
                writing.add(slotLock);
            } else {
                finish(now, slotLock, decision);
            }
            startNext(now);
        }

        /** The last ones are left to the commit, so that the reply waits for all deletes. */
        boolean hasManyExpired() {
            return expired.size() > bounds.rowsPerTurn();
        }

        /** An operation that waits holds nothing, so two cannot wait for each other. */
        private void waitForMemory(long now) {
            account.budget().countWait();
            slotLock.wantedBytes = wantedBytes();
            slotLock.memoryDeadline =
                    Math.min(slotLock.memoryDeadline, now + MEMORY_WAIT_NANOS_MAX);
            slotLock.cancelAttempt();
        }
    }

    public boolean hasEnded() {
        return !ended.isEmpty();
    }

    /** Unlocks the slots of the operations that have ended, and returns those. */
    public List<Ended> takeEnded() {
        List<Ended> all = List.copyOf(ended.values());
        ended.clear();
        return all;
    }

    void onUnlock(IntConsumer action) {
        onUnlock = action;
    }

    /** Passes on each operation that is being evaluated, with the time since which it runs. */
    void forEachRunning(ObjLongConsumer<Operation> action) {
        for (SlotLock lock : locks.values()) {
            if (lock.attempt != null && lock.staged == null) {
                action.accept(lock.operation, lock.waitedUntil);
            }
        }
    }

    /** Whether an operation has locked the slot. */
    public boolean isLocked(int slot) {
        return !locks.isEmpty() && locks.containsKey(slot) || hasEnded() && ended.containsKey(slot);
    }

    /** Locks the slot for an operation, which then waits for a thread. The admission of requests bounds their number. */
    public void lock(long now, Operation operation, PrimaryRole role) {
        locks.put(operation.slot(), new SlotLock(now, operation, role));
        startNext(now);
    }

    private void startNext(long now) {
        for (SlotLock each : locks.values()) {
            // An operation holds its memory until its pages are appended.
            if (stopping || running + writing.size() >= threads) {
                return;
            }
            if (each.attempt == null
                    && account.budget().fitsInSteps(Purpose.COMMANDS, each.wantedBytes)) {
                Attempt attempt = new Attempt(each, clock.millis(now));
                each.attempt = attempt;

                // Counts as a pending read, which delays a handoff of the slot unless that is
                // urgent.
                each.role.readStarted();
                running++;
                attempt.start();
            }
        }
    }

    private void release(SlotLock lock) {
        locks.remove(lock.operation.slot());
        writing.remove(lock);
        lock.cancelAttempt();
        onUnlock.accept(lock.operation.slot());
    }

    private void end(SlotLock lock, Outcome outcome) {
        ended.put(lock.operation.slot(), new Ended(lock.operation, lock.role, outcome));
    }

    private void finish(long now, SlotLock lock, @Nullable Decision decision) {
        release(lock);
        if (!isStillValid(lock)) {
            end(lock, Outcome.NOT_NOW);
        } else if (decision == null) {
            failAsTimedOut(lock);
        } else {
            end(lock, commands.commitFromBackground(now, lock.operation, lock.role, decision));
        }
    }

    private void failAsTimedOut(SlotLock lock) {
        replies.complete(lock.operation, timeoutError(lock));
        end(lock, Outcome.DONE);
    }

    private Reply timeoutError(SlotLock lock) {
        if (lock.wantedBytes > 0) {
            return account.budget().refuse(Purpose.COMMANDS);
        }
        if (lock.waitedUntil - lock.operation.arrivedAt()
                > lock.operation.deadline() - lock.waitedUntil) {
            return DELAYED;
        }
        return lock.operation.action().hasScript() ? TOO_LONG : COMMAND_TOO_LONG;
    }

    /** Whether an operation can append more of its pages in the next turn, or has ended. */
    public boolean hasPendingWork() {
        return hasEnded() || nextToStage() != null;
    }

    private @Nullable SlotLock nextToStage() {
        for (SlotLock lock : writing) {
            if (lock.attempt != null && lock.role.followersKeepUp(bounds.peerBacklogBytes() / 32)) {
                return lock;
            }
        }
        return null;
    }

    /** Appends some pages or expiries of one evaluated operation, or commits it once they are all appended. */
    public void stagePages(long now) {
        SlotLock lock = nextToStage();
        if (lock == null) {
            return;
        }
        Decision decision = Objects.requireNonNull(lock.staged);
        Attempt attempt = Objects.requireNonNull(lock.attempt);
        Staging staging = decision.staging();
        if (attempt.hasManyExpired() && isStillValid(lock)) {
            for (int i = 0; i < bounds.rowsPerTurn(); i++) {
                committer.expireEarly(lock.role, decision.rows(), attempt.expired.remove());
            }
            lock.position = SlotLogPosition.of(lock.role);
        } else if (staging == null || staging.isDone() || !isStillValid(lock)) {
            finish(now, lock, decision);
        } else if (committer.stage(lock.operation, lock.role, staging)) {
            lock.position = SlotLogPosition.of(lock.role);
        } else {
            release(lock);
            end(lock, Outcome.DONE);
        }
        startNext(now);
    }

    private boolean isStillValid(SlotLock lock) {
        return lock.position.isLogEndOf(lock.role) && views.accepting();
    }

    /** Fails the operations that have timed out, and restarts those whose slot has changed. */
    public void checkPending(long now) {
        idleEngines.forEach(idle -> idle.scripts().shrinkCache());
        locks.values().forEach(each -> each.advanceTo(now));
        for (SlotLock lock : releaseIf(each -> each.hasTimedOut(now) || !isStillValid(each))) {
            if (lock.hasTimedOut(now)) {
                failAsTimedOut(lock);
            } else {
                end(lock, Outcome.NOT_NOW);
            }
        }
        startNext(now);
    }

    /**
     * Cancels all scripts, because this node is stopping. Their operations wait, and are forwarded to the next
     * primaries of their slots.
     */
    public void cancelAll() {
        stopping = true;
        locks.values().forEach(SlotLock::cancelAttempt);
    }

    /** Unlocks all slots, and returns the operations that no other node has taken over. */
    public List<Operation> releaseAll() {
        return releaseIf(each -> true).stream().map(lock -> lock.operation).toList();
    }

    private List<SlotLock> releaseIf(Predicate<SlotLock> condition) {
        if (locks.isEmpty()) {
            return List.of();
        }
        List<SlotLock> released = new ArrayList<>(locks.values());
        released.removeIf(condition.negate());
        released.forEach(this::release);
        return released;
    }
}
