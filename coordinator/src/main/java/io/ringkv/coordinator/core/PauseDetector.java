package io.ringkv.coordinator.core;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;

/**
 * Detects that this process was paused, alone or with its machine. The requests that it reads after a pause may be
 * stale, so a change has to be requested again.
 */
final class PauseDetector {
    /** A shorter pause is ignored, because clients' timeouts are longer than this. */
    private static final long PAUSE_THRESHOLD_NANOS = 1_000_000_000L;

    /** After this time every request that waited during the pause has been read. */
    private static final long DRAIN_NANOS = 500_000_000L;

    static final Reply RETRY_ERROR = Reply.error(
            ErrorCode.STARTING,
            "this coordinator was paused, and the request may be out of date; nothing was changed."
                    + " Try again");

    private long lastEventAt;
    private long recentPauseUntil = Long.MIN_VALUE;

    void start(long now) {
        lastEventAt = now;
    }

    /** Call on every tick and every request. */
    void onEvent(long now) {
        if (now - lastEventAt > PAUSE_THRESHOLD_NANOS) {
            recentPauseUntil = now + DRAIN_NANOS;
        }
        lastEventAt = now;
    }

    boolean wasRecentlyPaused(long now) {
        return now < recentPauseUntil;
    }
}
