package io.ringkv.redis.command;

import io.ringkv.protocol.record.ValueType;

import org.jspecify.annotations.Nullable;

/**
 * The keys that a command lists. A store may use the pattern and the type to leave out the others.
 *
 * @param prefix what all of them start with
 */
public record KeyFilter(
        byte[] prefix, byte @Nullable [] pattern, @Nullable ValueType type) {
    static final KeyFilter ALL = new KeyFilter(new byte[0], null, null);
}
