package io.ringkv.cli.command.transfer.redis.source;

import io.ringkv.cli.command.transfer.content.PartRequests;
import io.ringkv.protocol.record.ValueType;

import org.jspecify.annotations.Nullable;

/**
 * The type and length of a Redis key.
 *
 * @param type such as {@code string}, or {@code none} for a key that no longer exists
 * @param length the length in bytes of a string, or of the longest element of a collection; 0 if that is not known
 */
public record RedisKeyInfo(String type, long length) {
    public static final String STRING = "string";
    private static final String NONE = "none";

    /** Returns null for a string, and for a type that RingKV lacks. */
    public @Nullable ValueType collectionType() {
        return type.equals(STRING) ? null : ValueType.named(type);
    }

    /** Returns why RingKV cannot store the key; empty if it can, or if the key no longer exists. */
    public String unsupportedReason(byte[] key, long valueBytesMax) {
        if (type.equals(NONE)) {
            return "";
        }
        if (ValueType.named(type) == null) {
            return "type " + type;
        }
        return length > valueBytesMax
                ? "value longer than " + valueBytesMax + " bytes"
                : PartRequests.keyProblem(key);
    }
}
