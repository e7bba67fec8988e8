package io.ringkv.node.core.write;

import io.ringkv.node.core.cluster.DurableView;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.multikey.NewestRows;
import io.ringkv.node.core.multikey.OperationRows;
import io.ringkv.node.core.multikey.SlotLogPosition;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.request.Operation;
import io.ringkv.node.core.request.OperationReplies;
import io.ringkv.node.core.rows.Rows;
import io.ringkv.node.core.script.Scripts;
import io.ringkv.node.port.Background;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.script.StoppedException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The operations that exceed their time slice of an event loop turn. Each is evaluated on a background thread, and
 * locks its slot until it is written or aborted. It restarts if its term ends, or if the slot was written to despite
 * the lock; that is safe because none of its changes has been written yet.
 */
public final class LongOperations {
    /** Notified of the outcome of an operation, and when the operations that wait for its slot can continue. */
    public interface Listener {
        /** The operation has been evaluated and can be written now. */
        void decided(
                long now,
                Operation operation,
                PrimaryRole role,
                MultiKeyEvaluator.Decision decision);

        /** The operation restarts, ahead of all operations that wait for its slot. */
        void restart(long now, Operation operation);

        /** A slot was unlocked, so the operations that waited for it can continue. */
        void slotUnlocked(long now);
    }

    private static final int LOCKED_SLOTS_MAX = 64;

    private static final Reply TOO_LONG = Reply.error(
            ErrorCode.TOO_LARGE,
            "the script did not finish in time; nothing was written. Do less work per script");

    private static final Reply KILLED = Reply.error(
            ErrorCode.TOO_LARGE, "Script killed by user with SCRIPT KILL; nothing was written");

    private final Background background;
    private final NodeBounds bounds;
    private final Rows rows;
    private final DurableView views;
    private final OperationReplies replies;
    private final Listener listener;
    /** The locked slots, in the order in which they were locked. */
    private final Map<Integer, SlotLock> locks = new LinkedHashMap<>();

    /** Script engines that no thread is using. */
    private final Deque<Scripts> idleEngines = new ArrayDeque<>();

    /** The number of attempts that have not finished, including cancelled ones. */
    private int running;

    private boolean stopping;

    public LongOperations(
            Background background,
            NodeBounds bounds,
            Rows rows,
            DurableView views,
            OperationReplies replies,
            Listener listener) {
        this.background = background;
        this.bounds = bounds;
        this.rows = rows;
        this.views = views;
        this.replies = replies;
        this.listener = listener;
    }

    /** An operation that has locked its slot. Its attempt is delayed while too many others are running. */
    private static final class SlotLock {
        final Operation operation;
        final PrimaryRole role;
        final SlotLogPosition position;
        final long nowMs;

        @Nullable
        Attempt attempt;

        SlotLock(Operation operation, PrimaryRole role, long nowMs) {
            this.operation = operation;
            this.role = role;
            this.position = SlotLogPosition.of(role);
            this.nowMs = nowMs;
        }

        void cancelAttempt() {
            if (attempt != null) {
                attempt.cancel();
                attempt = null;
                role.readFinished();
            }
        }
    }

    private final class Attempt implements Background.Work {
        private final SlotLock slotLock;
        private final Scripts scripts;
        private Background.@Nullable WorkHandle handle;
        private MultiKeyEvaluator.@Nullable Decision decision;

        Attempt(SlotLock slotLock) {
            Scripts idleEngine = idleEngines.poll();
            this.slotLock = slotLock;
            this.scripts = idleEngine == null ? new Scripts(bounds) : idleEngine;
        }

        void begin() {
            running++;
            handle = background.submit(this);
        }

        void cancel() {
            if (handle != null) {
                handle.cancel();
            }
        }

        @Override
        public void run(Background.CoreAccess core) {
            NewestRows reader = new BackgroundRowReader(rows, slotLock.operation.slot(), core);
            OperationRows operationRows = new OperationRows(
                    reader, slotLock.position, slotLock.nowMs, bounds.limits().valueBytesMax());
            try {
                decision = MultiKeyEvaluator.evaluate(
                        slotLock.operation.request(), operationRows, scripts, core::isCancelled);
            } catch (StoppedException | Background.WorkCancelledException e) {
                // There is no result; the client gets an error that says why.
                decision = null;
            }
        }

        @Override
        public void onFinished(long now) {
            running--;
            idleEngines.push(scripts);
            if (slotLock.attempt == this) {
                release(slotLock);
                decided(now, slotLock, decision);
                listener.slotUnlocked(now);
            }
            startNext();
        }
    }

    /** Whether an operation has locked the slot. */
    public boolean isLocked(int slot) {
        return !locks.isEmpty() && locks.containsKey(slot);
    }

    /**
     * Locks the slot for an operation. Returns false if too many slots are locked already.
     *
     * @param nowMs the single timestamp at which the whole operation happens (rule G6)
     */
    boolean tryLock(Operation operation, PrimaryRole role, long nowMs) {
        if (locks.size() >= LOCKED_SLOTS_MAX) {
            return false;
        }
        locks.put(operation.slot(), new SlotLock(operation, role, nowMs));
        startNext();
        return true;
    }

    private void startNext() {
        for (SlotLock each : locks.values()) {
            if (stopping || running >= background.concurrency()) {
                return;
            }
            if (each.attempt == null) {
                Attempt attempt = new Attempt(each);
                each.attempt = attempt;
                // Counts as a pending read, which delays a handoff of the slot unless that is
                // urgent.
                each.role.readStarted();
                attempt.begin();
            }
        }
    }

    private void release(SlotLock lock) {
        locks.remove(lock.operation.slot());
        lock.cancelAttempt();
    }

    private void decided(long now, SlotLock lock, MultiKeyEvaluator.@Nullable Decision decision) {
        if (!isStillValid(lock)) {
            listener.restart(now, lock.operation);
        } else if (decision == null) {
            replies.complete(lock.operation, TOO_LONG);
        } else {
            listener.decided(now, lock.operation, lock.role, decision);
        }
    }

    private boolean isStillValid(SlotLock lock) {
        return lock.position.isLogEndOf(lock.role) && views.accepting();
    }

    /** Fails the operations that have timed out, and restarts those whose slot has changed. */
    public void checkPending(long now) {
        for (SlotLock lock :
                releaseIf(each -> each.operation.deadline() <= now || !isStillValid(each))) {
            if (lock.operation.deadline() <= now) {
                replies.complete(lock.operation, TOO_LONG);
            } else {
                listener.restart(now, lock.operation);
            }
        }
    }

    /** Kills all scripts that run in the background. Returns their number. */
    int kill(long now) {
        List<SlotLock> killed = releaseIf(each -> each.attempt != null);
        killed.forEach(lock -> replies.complete(lock.operation, KILLED));
        listener.slotUnlocked(now);
        return killed.size();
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
