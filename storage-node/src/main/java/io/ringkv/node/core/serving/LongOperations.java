package io.ringkv.node.core.serving;

import io.ringkv.node.core.cluster.ViewKeeper;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.group.OperationRows;
import io.ringkv.node.core.group.NewestRows;
import io.ringkv.node.core.group.SlotLogPosition;
import io.ringkv.node.core.primary.PrimaryRole;
import io.ringkv.node.core.request.OperationReplies;
import io.ringkv.node.core.request.Operation;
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
final class LongOperations {
    /** Notified of the outcome of an operation, and when the operations that wait for its slot can continue. */
    interface Listener {
        /** The operation has been evaluated and can be written now. */
        void decided(long now, Operation operation, PrimaryRole role, Groups.Decision decision);

        /** The operation restarts, ahead of all operations that wait for its slot. */
        void again(long now, Operation operation);

        /** A slot was unlocked, so the operations that waited for it can continue. */
        void freed(long now);
    }

    private static final int SLOTS_MAX = 64;

    private static final Reply TOO_LONG = Reply.error(
            ErrorCode.TOO_LARGE,
            "the script did not finish in time; nothing was written. Do less work per script");

    private static final Reply KILLED = Reply.error(
            ErrorCode.TOO_LARGE, "Script killed by user with SCRIPT KILL; nothing was written");

    private final Background background;
    private final NodeBounds bounds;
    private final Rows rows;
    private final ViewKeeper views;
    private final OperationReplies answers;
    private final Listener listener;
    /** The locked slots, in the order in which they were locked. */
    private final Map<Integer, Taken> taken = new LinkedHashMap<>();

    /** Script engines that no thread is using. */
    private final Deque<Scripts> idle = new ArrayDeque<>();

    /** The number of attempts that have not finished, including cancelled ones. */
    private int running;

    private boolean leaving;

    LongOperations(
            Background background,
            NodeBounds bounds,
            Rows rows,
            ViewKeeper views,
            OperationReplies answers,
            Listener listener) {
        this.background = background;
        this.bounds = bounds;
        this.rows = rows;
        this.views = views;
        this.answers = answers;
        this.listener = listener;
    }

    /** An operation that has locked its slot. Its attempt is delayed while too many others are running. */
    private static final class Taken {
        final Operation operation;
        final PrimaryRole role;
        final SlotLogPosition place;
        final long nowMs;

        @Nullable
        Attempt attempt;

        Taken(Operation operation, PrimaryRole role, long nowMs) {
            this.operation = operation;
            this.role = role;
            this.place = SlotLogPosition.of(role);
            this.nowMs = nowMs;
        }

        void giveUpAttempt() {
            if (attempt != null) {
                attempt.end();
                attempt = null;
                role.readFinished();
            }
        }
    }

    private final class Attempt implements Background.Work {
        private final Taken of;
        private final Scripts scripts;
        private Background.@Nullable Begun begun;
        private Groups.@Nullable Decision decision;

        Attempt(Taken of) {
            Scripts free = idle.poll();
            this.of = of;
            this.scripts = free == null ? new Scripts(bounds) : free;
        }

        void begin() {
            running++;
            begun = background.begin(this);
        }

        void end() {
            if (begun != null) {
                begun.end();
            }
        }

        @Override
        public void run(Background.Core core) {
            NewestRows asked = new AskedRows(rows, of.operation.slot(), core);
            OperationRows group =
                    new OperationRows(asked, of.place, of.nowMs, bounds.limits().valueBytesMax());
            try {
                decision = Groups.decide(of.operation.request(), group, scripts, core::isOver);
            } catch (StoppedException | Background.EndedException e) {
                // There is no result; the client gets an error that says why.
                decision = null;
            }
        }

        @Override
        public void ended(long now) {
            running--;
            idle.push(scripts);
            if (of.attempt == this) {
                release(of);
                decided(now, of, decision);
                listener.freed(now);
            }
            beginNext();
        }
    }

    /** Whether an operation has locked the slot. */
    boolean have(int slot) {
        return !taken.isEmpty() && taken.containsKey(slot);
    }

    /**
     * Locks the slot for an operation. Returns false if too many slots are locked already.
     *
     * @param nowMs the single timestamp at which the whole operation happens (rule G6)
     */
    boolean take(Operation operation, PrimaryRole role, long nowMs) {
        if (taken.size() >= SLOTS_MAX) {
            return false;
        }
        taken.put(operation.slot(), new Taken(operation, role, nowMs));
        beginNext();
        return true;
    }

    private void beginNext() {
        for (Taken each : taken.values()) {
            if (leaving || running >= background.places()) {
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

    private void release(Taken one) {
        taken.remove(one.operation.slot());
        one.giveUpAttempt();
    }

    private void decided(long now, Taken one, Groups.@Nullable Decision decision) {
        if (!stands(one)) {
            listener.again(now, one.operation);
        } else if (decision == null) {
            answers.complete(one.operation, TOO_LONG);
        } else {
            listener.decided(now, one.operation, one.role, decision);
        }
    }

    private boolean stands(Taken one) {
        return one.place.isLogEndOf(one.role) && views.accepting();
    }

    /** Fails the operations that have timed out, and restarts those whose slot has changed. */
    void look(long now) {
        for (Taken one : releaseIf(each -> each.operation.deadline() <= now || !stands(each))) {
            if (one.operation.deadline() <= now) {
                answers.complete(one.operation, TOO_LONG);
            } else {
                listener.again(now, one.operation);
            }
        }
    }

    /** Kills all scripts that run in the background. Returns their number. */
    int kill(long now) {
        List<Taken> killed = releaseIf(each -> each.attempt != null);
        killed.forEach(one -> answers.complete(one.operation, KILLED));
        listener.freed(now);
        return killed.size();
    }

    /**
     * Cancels all scripts, because this node is stopping. Their operations wait, and are forwarded to the next
     * primaries of their slots.
     */
    void leave() {
        leaving = true;
        taken.values().forEach(Taken::giveUpAttempt);
    }

    /** Unlocks all slots, and returns the operations that no other node has taken over. */
    List<Operation> giveUp() {
        return releaseIf(each -> true).stream().map(one -> one.operation).toList();
    }

    private List<Taken> releaseIf(Predicate<Taken> which) {
        if (taken.isEmpty()) {
            return List.of();
        }
        List<Taken> released = new ArrayList<>(taken.values());
        released.removeIf(which.negate());
        released.forEach(this::release);
        return released;
    }
}
