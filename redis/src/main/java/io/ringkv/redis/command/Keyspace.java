package io.ringkv.redis.command;

import io.ringkv.protocol.record.Row;

import org.jspecify.annotations.Nullable;

/**
 * The keys of one database as a command sees them. Expired keys are absent. Changes are visible to the rest of the
 * operation at once, and are stored and replicated atomically when it finishes.
 */
public interface Keyspace {
    /** The expiry time of a key that does not expire. */
    long NO_EXPIRY = Row.NEVER;

    /** Returns the number of the database. */
    int database();

    /** Returns the time in milliseconds since 1970. It does not advance during an operation. */
    long nowMs();

    /** Returns the maximum length of a string. */
    int valueBytesMax();

    boolean exists(byte[] key);

    /** Returns the string, or null if the key does not exist. */
    byte @Nullable [] get(byte[] key);

    /** Returns the length of the string without copying it; 0 if the key does not exist. */
    int length(byte[] key);

    /** Replaces whatever the key holds. An expiry time in the past deletes it. */
    void set(byte[] key, byte[] value, long expiryMs);

    /** Returns whether the key existed. */
    boolean delete(byte[] key);

    /** Returns when the key expires; {@link #NO_EXPIRY} if it does not expire or does not exist. */
    long expiryMs(byte[] key);

    /** Changes the expiry time of an existing key. A time in the past deletes it. */
    void expire(byte[] key, long expiryMs);

    /** Replaces the destination with the value and the expiry time of an existing key. */
    void copy(byte[] source, byte[] destination);

    /** Like {@link #copy}, and deletes the source. Renaming a key to itself changes nothing. */
    void rename(byte[] source, byte[] destination);
}
