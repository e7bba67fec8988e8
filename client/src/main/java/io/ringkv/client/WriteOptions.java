package io.ringkv.client;

import io.ringkv.protocol.record.Version;

import java.time.Duration;

/**
 * The options of a write.
 *
 * @param condition a version, {@code absent} or {@code present}; empty for none
 * @param identified whether the write gets a request id, so that the client can retry it after an unknown outcome
 *     without applying it twice
 * @param expiry the TTL, such as {@code 30000ms}, or {@code keep} to keep the key's current expiry; empty for a key
 *     that does not expire
 */
public record WriteOptions(
        Level level, Duration timeout, String condition, boolean identified, String expiry) {
    static final String KEEP = "keep";

    /** An unconditional write to a majority, with a request id, the default timeout and no expiry. */
    public static final WriteOptions DEFAULT =
            new WriteOptions(Level.QUORUM, RingKvClient.DEFAULT_TIMEOUT, "", true);

    /** Options for a key that does not expire. */
    public WriteOptions(Level level, Duration timeout, String condition, boolean identified) {
        this(level, timeout, condition, identified, "");
    }

    /** Returns a copy with this consistency level. */
    public WriteOptions withLevel(Level newLevel) {
        return new WriteOptions(newLevel, timeout, condition, identified, expiry);
    }

    /** Returns a copy with this timeout, which includes all retries. */
    public WriteOptions withTimeout(Duration newTimeout) {
        return new WriteOptions(level, newTimeout, condition, identified, expiry);
    }

    /** Returns a copy whose only condition is that the key is at this version. */
    public WriteOptions ifVersion(Version version) {
        return withCondition(version.toString());
    }

    /** Returns a copy whose only condition is that the key does not exist. */
    public WriteOptions ifAbsent() {
        return withCondition("absent");
    }

    /** Returns a copy whose only condition is that the key exists. */
    public WriteOptions ifPresent() {
        return withCondition("present");
    }

    private WriteOptions withCondition(String newCondition) {
        return new WriteOptions(level, timeout, newCondition, identified, expiry);
    }

    /**
     * Returns options without a request id. A write is then not retried after a lost reply, and its outcome is unknown.
     */
    public WriteOptions once() {
        return new WriteOptions(level, timeout, condition, false, expiry);
    }

    /** Returns options of a put whose key expires after this time, which is at least a millisecond. */
    public WriteOptions timeToLive(Duration time) {
        return new WriteOptions(level, timeout, condition, identified, Requests.milliseconds(time));
    }

    /** Returns options of a put that keeps the key's expiry. By default a put removes it. */
    public WriteOptions keepTimeToLive() {
        return new WriteOptions(level, timeout, condition, identified, KEEP);
    }
}
