package io.ringkv.client;

import java.time.Duration;

/**
 * The options of a read. Level {@code ONE} reads from any replica and may be stale; the other levels are linearizable.
 */
public record ReadOptions(Level level, Duration timeout) {
    /** A linearizable read with the default timeout. */
    public static final ReadOptions DEFAULT =
            new ReadOptions(Level.QUORUM, RingKvClient.DEFAULT_TIMEOUT);

    /** Returns a copy with this consistency level. */
    public ReadOptions withLevel(Level newLevel) {
        return new ReadOptions(newLevel, timeout);
    }

    /** Returns a copy with this timeout, which includes all retries. */
    public ReadOptions withTimeout(Duration newTimeout) {
        return new ReadOptions(level, newTimeout);
    }
}
