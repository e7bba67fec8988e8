package io.ringkv.client.core;

import java.util.random.RandomGenerator;

/**
 * Exponential backoff with jitter: the delay doubles up to a limit, and half of it is random, so that clients do not
 * retry in step.
 */
final class Backoff {
    private final RandomGenerator random;
    private final long firstNanos;
    private final long mostNanos;

    Backoff(RandomGenerator random, long firstNanos, long mostNanos) {
        this.random = random;
        this.firstNanos = firstNanos;
        this.mostNanos = mostNanos;
    }

    /** @param failures the number of failures so far, at least 1 */
    long nanos(int failures) {
        long full = Math.min(mostNanos, firstNanos << Math.min(20, Math.max(0, failures - 1)));
        return full / 2 + random.nextLong(full / 2 + 1);
    }
}
