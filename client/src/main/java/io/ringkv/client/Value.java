package io.ringkv.client;

import io.ringkv.protocol.record.Version;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/**
 * A key's value and its version. The array belongs to the caller. Equality compares bytes and version, and ignores the
 * TTL.
 *
 * @param timeToLive the remaining TTL when the server replied; empty for a key that does not expire
 */
public record Value(byte[] bytes, Version version, Optional<Duration> timeToLive) {
    /** A value whose key does not expire. */
    public Value(byte[] bytes, Version version) {
        this(bytes, version, Optional.empty());
    }

    /** Returns the bytes as UTF-8 text. */
    public String text() {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Value that
                && Arrays.equals(bytes, that.bytes)
                && version.equals(that.version);
    }

    @Override
    public int hashCode() {
        return version.hashCode();
    }

    @Override
    public String toString() {
        return "Value[" + bytes.length + " bytes, v=" + version + "]";
    }
}
