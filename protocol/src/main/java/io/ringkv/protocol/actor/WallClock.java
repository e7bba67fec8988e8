package io.ringkv.protocol.actor;

/** The time of day, for session ids and for display. No ordering and no decision depends on it. */
@FunctionalInterface
public interface WallClock {
    /** Milliseconds since 1970. */
    long millis();
}
