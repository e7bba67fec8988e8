package io.ringkv.coordinator.core.metadata;

import org.jspecify.annotations.Nullable;

import java.util.Locale;

/**
 * Whether database 0 belongs with the transaction log, and why.
 *
 * @param reversals how often the policy has spread it again since an operator changed the mode
 */
public record Colocation(State state, int reversals) {
    public static final Colocation OFF = new Colocation(State.OFF, 0);
    public static final Colocation ON = new Colocation(State.ON, 0);
    public static final Colocation AUTO = new Colocation(State.UNDECIDED, 0);

    /** Like {@link #AUTO}, but database 0 starts colocated, and only its size spreads it. */
    public static final Colocation PREFERRED = new Colocation(State.STRICT, 0);

    /** The last decision: the first two are an operator's, and the others belong to {@code auto}.
     * The metadata log stores these names. */
    public enum State {
        OFF(false, "colocation is off"),
        ON(true, "colocation is on"),
        UNDECIDED(false, "cross-slot transactions or pipelines have not dominated yet"),
        KEPT(true, "colocation was on before it was set to auto"),
        DOMINATED(true, "cross-slot transactions or pipelines dominated its requests"),
        STRICT(true, "the cluster started that way"),
        RELAXED(false, "cross-slot was set to relaxed"),
        QUIET(false, "cross-slot transactions and pipelines stopped"),
        SATURATED(false, "other requests saturated its primary"),
        TOO_LARGE(false, "it needed 80 % of the capacity of one of its nodes"),
        DISPLACED(false, TOO_LARGE.reason),
        /** Only in the logs of release 0.4.0. */
        OUTGROWN(false, "the cluster got more nodes than replicas");

        private final boolean isColocated;
        private final String reason;

        State(boolean isColocated, String reason) {
            this.isColocated = isColocated;
            this.reason = reason;
        }
    }

    public boolean isColocated() {
        return state.isColocated;
    }

    /** Whether the cluster started colocated, so that the load does not decide. */
    public boolean isPreferred() {
        return state == State.STRICT || state == State.DISPLACED;
    }

    /** Returns a clause that can follow "because". */
    public String reason() {
        return state.reason;
    }

    /** Returns the operator's setting. */
    public String mode() {
        return isAuto() ? "auto" : state.name().toLowerCase(Locale.ROOT);
    }

    public boolean isAuto() {
        return state != State.OFF && state != State.ON;
    }

    /** Applies a decision of the policy. */
    public Colocation withState(State next) {
        return new Colocation(next, next.isColocated ? reversals : reversals + 1);
    }

    /** Applies an operator's setting. Returns null if there is no such mode. */
    public @Nullable Colocation withMode(String mode) {
        return switch (mode.toLowerCase(Locale.ROOT)) {
            case "auto" ->
                new Colocation(
                        switch (state) {
                            case OFF -> State.UNDECIDED;
                            case ON -> State.KEPT;
                            default -> state;
                        },
                        reversals);
            case "on" -> ON;
            case "off" -> OFF;
            default -> null;
        };
    }
}
