package io.ringkv.coordinator.core.move;

import io.ringkv.coordinator.core.metadata.Colocation;
import io.ringkv.coordinator.core.metadata.Colocation.State;
import io.ringkv.model.cluster.ShardLoad;

import org.jspecify.annotations.Nullable;

import java.util.function.BooleanSupplier;

/**
 * Decides from one sample of the load per second where database 0 should be. Only {@link Colocation} survives a change of
 * leader. A new leader counts from zero, which can delay a decision but never hasten one.
 */
final class ColocationPolicy {
    private static final int DOMINANT_SECONDS = 10;
    private static final int DOMINANT_SECONDS_IF_SMALL = 3;
    private static final int SATURATED_SECONDS = 30;
    private static final int PATIENCE_SECONDS = 600;

    private static final int DOUBLINGS_MAX = 5;

    /** Transactions per second. It is low, so that one client without pipelining reaches it on a cold cluster. */
    private static final int DOMINANT_RATE = 10;

    private static final int DOMINANT_PERCENT = 20;
    private static final int QUIET_RATE = 3;
    private static final int MINOR_PERCENT = 5;
    private static final int SATURATED_CPU_PERCENT = 85;

    private final Colocation current;
    private long seconds;
    private long quietSeconds;
    private int dominantSeconds;
    private int saturatedSeconds;

    ColocationPolicy(Colocation current) {
        this.current = current;
    }

    /** @param load the requests of all shards, and the CPU of the transaction manager's */
    void sample(ShardLoad load) {
        long percent =
                100 * load.transactions() / Math.max(1, load.transactions() + load.otherRequests());
        boolean isDominant = load.transactions() >= DOMINANT_RATE && percent >= DOMINANT_PERCENT;
        boolean isSaturated = load.cpuPercent() >= SATURATED_CPU_PERCENT
                && load.otherRequests() > 0
                && percent < MINOR_PERCENT;
        seconds++;
        quietSeconds = load.transactions() < QUIET_RATE ? quietSeconds + 1 : 0;
        dominantSeconds = count(dominantSeconds, isDominant, DOMINANT_SECONDS);
        saturatedSeconds = count(saturatedSeconds, isSaturated, SATURATED_SECONDS);
    }

    /** A second without the condition cancels only one with it, so that a short pause does not restart the count. */
    private static int count(int before, boolean holds, int threshold) {
        return holds ? Math.min(before + 1, 2 * threshold) : Math.max(before - 1, 0);
    }

    boolean transactionsDominate() {
        return dominantSeconds >= DOMINANT_SECONDS;
    }

    /** Whether it is too soon to colocate again. The estimate of a capacity may differ between the two placements. */
    boolean isBackingOff() {
        return (current.state() == State.TOO_LARGE
                        || current.state() == State.DISPLACED
                        || current.state() == State.SATURATED)
                && seconds < patience(current.reversals() - 1);
    }

    private static long patience(int reversals) {
        return (long) PATIENCE_SECONDS << Math.min(reversals, DOUBLINGS_MAX);
    }

    /**
     * Returns the next setting, which is usually the current one.
     *
     * @param fits whether database 0 fits on one replica set, and could move there now
     * @param isSmall whether it has so little data that a wrong decision is quickly undone
     */
    Colocation decideWhileSpread(BooleanSupplier fits, BooleanSupplier isSmall) {
        if (!current.isAuto() || isBackingOff()) {
            return current;
        }
        if (current.isPreferred()) {
            return fits.getAsBoolean() ? current.withState(State.STRICT) : current;
        }
        boolean colocates = dominantSeconds
                        >= (current.reversals() == 0 ? DOMINANT_SECONDS_IF_SMALL : DOMINANT_SECONDS)
                && fits.getAsBoolean()
                && (transactionsDominate() || isSmall.getAsBoolean());
        return colocates ? current.withState(State.DOMINATED) : current;
    }

    /**
     * @param isStrict a cluster that started colocated is spread once its operator gives up strict, which has no other use
     * @param outgrown why database 0 no longer fits; null if it does
     * @param isCheap whether it could spread now, and would copy little
     */
    Colocation decideWhileColocated(
            boolean isStrict, @Nullable State outgrown, BooleanSupplier isCheap) {
        if (!current.isAuto()) {
            return current;
        }
        if (outgrown != null) {
            return current.withState(outgrown);
        }
        if (current.isPreferred()) {
            return isStrict ? current : current.withState(State.RELAXED);
        }
        if (saturatedSeconds >= SATURATED_SECONDS) {
            return current.withState(State.SATURATED);
        }
        return quietSeconds >= patience(current.reversals()) && isCheap.getAsBoolean()
                ? current.withState(State.QUIET)
                : current;
    }
}
