package io.ringkv.simulation.history;

/**
 * How a search ensures that it uses no more unknown-outcome accesses than were called. Accesses with the same effect
 * form a class; see {@link Unknowns}.
 */
enum Counting {
    /** There is no limit: an access that was called can take effect any number of times. */
    NONE,
    /**
     * There is one limit for all classes, by {@link Weights}. The search may still use too many accesses of one class.
     */
    WEIGHED,
    /** Each class has its exact limit. */
    EACH;

    /**
     * Whether {@code one} dominates {@code other}: every continuation of {@code other} is also possible after {@code
     * one}.
     */
    boolean dominates(UnknownUsage one, UnknownUsage other) {
        return switch (this) {
            case NONE -> true;
            case WEIGHED -> one.weight() <= other.weight();
            case EACH -> one.isSubsetOf(other);
        };
    }
}
