package io.ringkv.coordinator.core;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;

/**
 * Detects that this process was paused, alone or with its machine. The requests that it reads after a pause may be
 * stale, so a change has to be requested again.
 */
final class PauseDetector {
    /** A shorter pause is ignored, because clients' timeouts are longer than this. */
    private static final long NOTICED_NANOS = 1_000_000_000L;

    /** After this time every request that waited during the pause has been read. */
    private static final long AFTERMATH_NANOS = 500_000_000L;

    static final Reply ASK_AGAIN = Reply.error(
            ErrorCode.STARTING,
            "this coordinator was paused, and the request may be out of date; nothing was changed."
                    + " Try again");

    private long lastTurn;
    private long over = Long.MIN_VALUE;

    void begins(long now) {
        lastTurn = now;
    }

    /** Call on every tick and every request. */
    void turns(long now) {
        if (now - lastTurn > NOTICED_NANOS) {
            over = now + AFTERMATH_NANOS;
        }
        lastTurn = now;
    }

    boolean isJustOver(long now) {
        return now < over;
    }
}
