package io.ringkv.simulation.history;

/**
 * Limits the cost of a linearizability search. The problem is NP-complete, so a few histories would take too long; for
 * these the checker gives up without a verdict.
 */
final class Budget {
    static final Budget UNLIMITED = new Budget(Long.MAX_VALUE, Integer.MAX_VALUE);

    /** The cost of visiting one configuration, in units of one comparison between two configurations. */
    private static final int VISIT_COST = 32;

    /** The maximum number of configurations in memory, each of about 150 bytes. */
    private final int configurationsInMemoryMax;

    private long remaining;

    Budget(long configurationsMax, int configurationsInMemoryMax) {
        remaining = configurationsMax < Long.MAX_VALUE / VISIT_COST
                ? configurationsMax * VISIT_COST
                : Long.MAX_VALUE;
        this.configurationsInMemoryMax = configurationsInMemoryMax;
    }

    /** Returns the budget for all keys of a history together: about a minute. */
    static Budget standard() {
        return new Budget(30_000_000, 500_000);
    }

    /** Charges for one more configuration, while {@code held} configurations are in memory. */
    void chargeVisit(int held) {
        chargeComparisons(VISIT_COST);
        if (held > configurationsInMemoryMax) {
            throw new GaveUpException();
        }
    }

    void chargeComparisons(int comparisons) {
        remaining -= comparisons;
        if (remaining < 0) {
            throw new GaveUpException();
        }
    }
}
