package io.ringkv.client;

import java.time.Duration;

/**
 * The options of a read. Level {@code ONE} reads from any replica and may be stale; the other levels are linearizable.
 */
public record ReadOptions(Level level, Duration timeout) {
    public static final ReadOptions DEFAULT =
            new ReadOptions(Level.QUORUM, RingKvClient.DEFAULT_TIMEOUT);

    public ReadOptions withLevel(Level newLevel) {
        return new ReadOptions(newLevel, timeout);
    }

    public ReadOptions withTimeout(Duration newTimeout) {
        return new ReadOptions(level, newTimeout);
    }
}
