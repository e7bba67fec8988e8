package io.ringkv.coordinator.core.metadata;

import org.jspecify.annotations.Nullable;
import java.util.Locale;
/** Whether database 0 belongs with the transaction log, and why. */
public record Colocation(State state) {
    public static final Colocation OFF = new Colocation(State.OFF);
    public static final Colocation ON = new Colocation(State.ON);

    /** The last decision. The metadata log stores these names. */
    public enum State {
        OFF(false, "colocation is off"),
        ON(true, "colocation is on");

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

    /** Returns a clause that can follow "because". */
    public String reason() {
        return state.reason;
    }

    /** Returns the operator's setting. */
    public String mode() {
        return state.name().toLowerCase(Locale.ROOT);
    }

    /** Applies an operator's setting. Returns null if there is no such mode. */
    public @Nullable Colocation withMode(String mode) {
        return switch (mode.toLowerCase(Locale.ROOT)) {
            case "on" -> ON;
            case "off" -> OFF;
            default -> null;
        };
    }
}
