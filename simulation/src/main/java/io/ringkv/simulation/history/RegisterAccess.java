package io.ringkv.simulation.history;

/**
 * One operation, modelled as an access to a register that stands for its key. A read observes a value, and a write sets
 * one. A successful compare-and-set (SWAP) does both. A failed one (DIFFERS) observes that the value is not the
 * expected one.
 *
 * @param observes the id of the observed value; for DIFFERS, the value that the register must not hold
 * @param writes the id of the written value
 * @param called the index of the call in the key's timeline
 * @param returned the index of the return; {@link #NEVER} if the outcome is unknown, in which case the access need not
 *     take effect
 */
record RegisterAccess(
        Operation operation, Kind kind, int observes, int writes, int called, int returned) {

    enum Kind {
        READ,
        WRITE,
        SWAP,
        DIFFERS
    }

    static final int NEVER = Integer.MAX_VALUE;
    static final int NONE = -1;

    boolean known() {
        return returned != NEVER;
    }

    /** Whether the register must hold the observed value. */
    boolean requiresValue() {
        return kind == Kind.READ || kind == Kind.SWAP;
    }

    boolean writesValue() {
        return kind == Kind.WRITE || kind == Kind.SWAP;
    }

    /** Whether the access can take effect while the register holds this value. */
    boolean isEnabledBy(int value) {
        return kind == Kind.WRITE || requiresValue() == (observes == value);
    }

    RegisterAccess withValues(int newObserves, int newWrites) {
        return new RegisterAccess(operation, kind, newObserves, newWrites, called, returned);
    }
}
