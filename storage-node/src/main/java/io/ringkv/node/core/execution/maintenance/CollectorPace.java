package io.ringkv.node.core.execution.maintenance;

import io.ringkv.node.core.replication.primary.Follower;
import io.ringkv.node.core.replication.primary.PrimaryRole;

import java.util.function.BooleanSupplier;

/**
 * Gives a collector a slice of each tick. At full speed, its deletes would take all CPU of the primary, and queue up in
 * front of the requests that are forwarded to its replicas. That is right only if space is short.
 */
final class CollectorPace {
    private static final long SLICE_NANOS = 5_000_000;

    private final int turnsPerTick;
    private int turns;
    private long sliceEndsAt;
    private boolean isOver;
    private boolean isUrgent;
    private BooleanSupplier isReplicated = () -> true;

    CollectorPace(int turnsPerTick) {
        this.turnsPerTick = turnsPerTick;
    }

    void tick(boolean isSpaceShort) {
        turns = 0;
        isOver = false;
        isReplicated = () -> true;
        isUrgent = isSpaceShort;
    }

    /** Lifts the limit until the next tick. */
    void hurry() {
        isUrgent = true;
    }

    /** Makes the next turn of this slice wait for the replicas, so that the slowest one sets the pace. */
    void awaitReplicas(PrimaryRole role) {
        long sequence = role.lastSequence();
        await(() -> role.followers().stream()
                .allMatch(follower -> follower.state() != Follower.State.IN_SYNC
                        || follower.matchSequence() >= sequence));
    }

    void await(BooleanSupplier condition) {
        isReplicated = condition;
    }

    boolean mayContinue() {
        return isUrgent || !isOver && isReplicated.getAsBoolean();
    }

    /** Returns whether the collector may work in this turn. The slice starts with the first call after a tick. */
    boolean tryStartTurn(long now) {
        if (!mayContinue()) {
            return false;
        }
        if (turns++ == 0) {
            sliceEndsAt = now + SLICE_NANOS;
        }
        isOver = turns > turnsPerTick || now >= sliceEndsAt;
        return mayContinue();
    }
}
