package io.ringkv.client.command.redis;

import io.ringkv.protocol.Limits;

/**
 * The type and length of a Redis key.
 *
 * @param type such as {@code string}, or {@code none} for a key that no longer exists
 * @param length the length of a string in bytes
 */
record RedisKeyInfo(String type, long length) {
    static final String STRING = "string";
    private static final String NONE = "none";

    /** Returns why RingKV cannot store the key; empty if it can, or if the key no longer exists. */
    String unsupportedReason(byte[] key, long valueBytesMax) {
        if (type.equals(NONE)) {
            return "";
        }
        if (!type.equals(STRING)) {
            return "type " + type;
        }
        if (key.length == 0 || key.length > Limits.DEFAULT.keyBytesMax()) {
            return "key not of 1 to " + Limits.DEFAULT.keyBytesMax() + " bytes";
        }
        return length > valueBytesMax ? "value longer than " + valueBytesMax + " bytes" : "";
    }
}
