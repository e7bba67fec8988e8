package io.ringkv.cli.command.transfer.redis.source;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Arrays;

/**
 * A value and its expiry time on this process's clock. Both servers report a relative TTL, so their own clocks may
 * differ.
 *
 * @param value a string, or the digest of a collection
 */
public record Entry(String type, byte[] value, long expiryMs) {
    /** PTTL's reply for a key that does not exist. */
    public static final int PTTL_NO_KEY = -2;

    public static final String ONLY_IN_RINGKV = "only in RingKV";
    public static final String TIME_TO_LIVE = "time to live";

    private static final long NEVER = Long.MAX_VALUE;
    private static final long TTL_TOLERANCE_MS = 1_000;
    /** About three centuries, RingKV's maximum TTL. */
    private static final long TTL_MS_MAX = Duration.ofDays(106_751).toMillis();

    private static final long START_NANOS = System.nanoTime();

    /** @param ttlMs the TTL; negative for a key that does not expire */
    public static Entry of(String type, byte[] value, long ttlMs) {
        return new Entry(type, value, ttlMs < 0 ? NEVER : now() + Math.min(ttlMs, TTL_MS_MAX));
    }

    private static long now() {
        return (System.nanoTime() - START_NANOS) / 1_000_000;
    }

    public boolean expires() {
        return expiryMs != NEVER;
    }

    /** Returns the remaining TTL, capped at RingKV's maximum. */
    public long ttlMs() {
        return expiryMs - now();
    }

    /**
     * Returns what differs; empty if nothing does. A key that expires within a second may be missing on one side.
     *
     * @param inRedis null if Redis does not have the key
     * @param inRingKv null if RingKV does not have the key
     */
    public static String difference(@Nullable Entry inRedis, @Nullable Entry inRingKv) {
        if (inRedis == null) {
            return inRingKv == null || inRingKv.ttlMs() <= TTL_TOLERANCE_MS ? "" : ONLY_IN_RINGKV;
        }
        if (inRingKv == null) {
            return inRedis.ttlMs() <= TTL_TOLERANCE_MS ? "" : "only in Redis";
        }
        if (!inRedis.type.equals(inRingKv.type)) {
            return "type";
        }
        if (!Arrays.equals(inRedis.value, inRingKv.value)) {
            return "value";
        }
        return Math.abs(inRedis.expiryMs - inRingKv.expiryMs) > TTL_TOLERANCE_MS
                ? TIME_TO_LIVE
                : "";
    }
}
