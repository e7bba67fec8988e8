package io.ringkv.redis.command;

/**
 * How a key has been used, as far as its primary knows.
 *
 * @param frequency the logarithmic counter of LFU eviction; -1 if there is none
 */
public record KeyUsage(long idleMs, int frequency) {
    public static final KeyUsage JUST_USED = new KeyUsage(0, -1);
}
