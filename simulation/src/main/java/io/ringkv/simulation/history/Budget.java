package io.ringkv.simulation.history;

/**
 * Limits the cost of a linearizability search. The problem is NP-complete, so a few histories would take too long; for
 * these the checker gives up without a verdict.
 */
final class Budget {
    static final Budget UNLIMITED = new Budget(Long.MAX_VALUE, Integer.MAX_VALUE);

    /** The cost of visiting one configuration, in units of one comparison between two configurations. */
    private static final int LOOK = 32;

    /** The maximum number of configurations in memory, each of about 150 bytes. */
    private final int atOnceMax;

    private long left;

    Budget(long configurationsMax, int atOnceMax) {
        left = configurationsMax < Long.MAX_VALUE / LOOK
                ? configurationsMax * LOOK
                : Long.MAX_VALUE;
        this.atOnceMax = atOnceMax;
    }

    /** Returns the budget for all keys of a history together: about a minute. */
    static Budget standard() {
        return new Budget(30_000_000, 500_000);
    }

    /** Charges for one more configuration, while {@code held} configurations are in memory. */
    void spend(int held) {
        compare(LOOK);
        if (held > atOnceMax) {
            throw new GaveUpException();
        }
    }

    void compare(int comparisons) {
        left -= comparisons;
        if (left < 0) {
            throw new GaveUpException();
        }
    }
}
