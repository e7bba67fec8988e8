package io.ringkv.model.record;

import io.ringkv.protocol.record.Bytes;

/**
 * The deadlines of a hash's fields, as far as a node must know them without opening the hash. Times are in milliseconds
 * since 1970.
 *
 * @param firstMs the earliest deadline, which may be that of an expired field that is still stored
 * @param lastMs when the last field expires, and the key with it; {@link Row#NEVER} if some field has no deadline
 * @param expiredThroughMs fields up to this deadline have expired, even for a later primary whose clock is behind
 */
public record FieldExpiry(long firstMs, long lastMs, long expiredThroughMs) {
    static final int BYTES = 3 * Long.BYTES;

    static FieldExpiry read(byte[] from, int at) {
        return new FieldExpiry(
                Bytes.getLong(from, at),
                Bytes.getLong(from, at + Long.BYTES),
                Bytes.getLong(from, at + 2 * Long.BYTES));
    }

    void write(byte[] to, int at) {
        Bytes.putLong(to, at, firstMs);
        Bytes.putLong(to, at + Long.BYTES, lastMs);
        Bytes.putLong(to, at + 2 * Long.BYTES, expiredThroughMs);
    }
}
