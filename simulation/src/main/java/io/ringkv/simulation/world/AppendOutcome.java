package io.ringkv.simulation.world;

import java.util.SplittableRandom;

/** The possible outcomes of an append to the metadata log. Its contract allows all of them. */
public enum AppendOutcome {
    COMMITTED,
    /** A layer below the log appended the entry again. */
    COMMITTED_TWICE,
    /** The reply was lost, but the entry was committed. */
    FAILED_BUT_COMMITTED,
    /** The entry is committed after the proposer's next actions. */
    FAILED_AND_COMMITTED_LATER,
    FAILED_AND_LOST,
    /** The leader is deposed before it replies. The entry is committed or lost. */
    LEADER_LOST;

    private static final AppendOutcome[] FAULTS = {
        COMMITTED_TWICE,
        FAILED_BUT_COMMITTED,
        FAILED_AND_COMMITTED_LATER,
        FAILED_AND_LOST,
        LEADER_LOST
    };

    static AppendOutcome draw(SplittableRandom faults, int faultPercent) {
        return faults.nextInt(100) < faultPercent
                ? FAULTS[faults.nextInt(FAULTS.length)]
                : COMMITTED;
    }

    boolean isReportedAsFailed() {
        return this == FAILED_BUT_COMMITTED
                || this == FAILED_AND_COMMITTED_LATER
                || this == FAILED_AND_LOST;
    }
}
