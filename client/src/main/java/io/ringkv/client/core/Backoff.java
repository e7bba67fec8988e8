package io.ringkv.client.core;

import java.util.random.RandomGenerator;

/**
 * Exponential backoff with jitter: the delay doubles up to a limit, and half of it is random, so that clients do not
 * retry in step.
 */
final class Backoff {
    private final RandomGenerator random;
    private final long initialNanos;
    private final long maxNanos;

    Backoff(RandomGenerator random, long initialNanos, long maxNanos) {
        this.random = random;
        this.initialNanos = initialNanos;
        this.maxNanos = maxNanos;
    }

    /** @param failures the number of failures so far, at least 1 */
    long nanos(int failures) {
        long full = Math.min(maxNanos, initialNanos << Math.min(20, Math.max(0, failures - 1)));
        return full / 2 + random.nextLong(full / 2 + 1);
    }
}
