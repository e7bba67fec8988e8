package io.ringkv.redis.request;

import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * A verb of the text protocol.
 *
 * @param operand the value of {@code PUT} and {@code APPEND}, or the destination of {@code COPY} and {@code RENAME}; otherwise empty
 */
public record VerbAction(Verb verb, byte[] key, byte[] operand, VerbOptions options)
        implements Action {
    public static final byte[] NO_OPERAND = {};

    public static VerbAction exists(byte[] key) {
        return new VerbAction(Verb.EXISTS, key, NO_OPERAND, VerbOptions.NONE);
    }

    /** See {@link VerbOptions#since()}. */
    public static VerbAction watch(byte[] key, @Nullable Version since) {
        return new VerbAction(Verb.WATCH, key, NO_OPERAND, VerbOptions.ofWatch(since));
    }

    /** Returns the key that the verb's condition and the version in its reply refer to. */
    public byte[] target() {
        return verb.hasDestination() ? operand : key;
    }

    @Override
    public List<byte[]> keys() {
        return verb.hasDestination() ? List.of(key, operand) : List.of(key);
    }

    @Override
    public int keyCount() {
        return verb.hasDestination() ? 2 : 1;
    }

    @Override
    public long wordCount() {
        return keyCount();
    }

    @Override
    public long bytes() {
        return operand.length + options.textBytes();
    }

    @Override
    public long bytesAsPart() {
        return bytes() + key.length;
    }

    @Override
    public boolean writes() {
        return verb.writes();
    }

    @Override
    public boolean isSingleRow() {
        return !verb.hasDestination();
    }
}
