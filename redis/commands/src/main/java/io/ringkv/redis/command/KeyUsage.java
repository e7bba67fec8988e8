package io.ringkv.redis.command;

/**
 * How a key has been used, as far as its primary knows.
 *
 * @param frequency the logarithmic counter of LFU eviction; -1 if there is none
 */
public record KeyUsage(long idleMs, int frequency) {
    /** The frequency for an operation that runs apart from the primary's counters. */
    public static final int UNKNOWN_FREQUENCY = -2;

    public static final KeyUsage JUST_USED = new KeyUsage(0, UNKNOWN_FREQUENCY);
}
