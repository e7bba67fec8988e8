package io.ringkv.model.actor;

/** The time of day, for key expiry, session ids and display. The order of writes does not depend on it. */
@FunctionalInterface
public interface WallClock {
    /** Milliseconds since 1970. */
    long millis();
}
