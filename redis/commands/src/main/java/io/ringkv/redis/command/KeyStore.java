package io.ringkv.redis.command;

import io.ringkv.hashing.Slots;
import io.ringkv.model.record.Row;
import io.ringkv.model.record.StoredValue;
import io.ringkv.protocol.message.Message;
import io.ringkv.redis.collection.StringLimits;
import io.ringkv.redis.tree.PageStore;
import io.ringkv.redis.wire.RespException;

import org.jspecify.annotations.Nullable;

import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The rows of one slot, or of several in a cross-slot transaction, as one operation sees them. Expired keys are absent. Changes are visible to the rest of the
 * operation at once, and are stored and replicated atomically when it finishes.
 */
public interface KeyStore {
    /** Returns the slot of the operation's first key, or one of the same database. */
    int slot();

    /** Whether the operation may use this key. A store may instead stop the operation, to run it across slots. */
    default boolean reaches(byte[] key) {
        return Slots.has(slot(), key);
    }

    /** Returns the keys of another database, or null if the operation may not use them. May stop it like {@link #reaches}. */
    default @Nullable KeyStore inDatabase(int database) {
        return null;
    }

    /** Returns the pages of the key's slot. */
    PageStore pagesOf(byte[] key);

    /** Returns the pages of the operation's first slot, which also account for temporary collections. */
    PageStore firstPages();

    /** See {@link PageReader#spend}. */
    void spend(long steps);

    /** See {@link PageStore#requireMemory}. */
    void requireMemory(long bytes);

    /** Returns the time in milliseconds since 1970. It does not advance during an operation. */
    long nowMs();

    /** Returns the maximum length of an element, and of a string that is read or written whole. */
    int valueBytesMax();

    StringLimits stringLimits();

    /** See {@link PageReader#format}. */
    int format();

    /** Says whether the command that begins counts as an access to its keys. */
    default void touchKeys(boolean touches) {
        // Only the event loop of a primary records accesses as they happen.
    }

    default KeyUsage usageOf(byte[] key) {
        return KeyUsage.JUST_USED;
    }

    RandomGenerator random();

    /** Returns null if the key does not exist. */
    @Nullable
    Row find(byte[] key);

    /** Like {@link #find}, but the row may {@linkplain Row#lacksValue lack its value}, so that a long one is not copied. */
    @Nullable
    Row findMetadata(byte[] key);

    /**
     * Passes on the keys of the database that have the prefix, each once and in unsigned byte order, until the action
     * returns false. They include the operation's own writes, and maybe keys that no longer exist. The action may read keys.
     *
     * @param from the lowest key to pass on; not below the prefix
     */
    void forEachPossibleKey(KeyFilter filter, byte[] from, Predicate<byte[]> action)
            throws RespException;

    /** Whether a key that {@link #forEachPossibleKey} has just passed on exists, and has the filter's type. */
    default boolean listedKeyExists(KeyFilter filter, byte[] key) {
        Row row = findMetadata(key);
        return row != null && (filter.type() == null || row.type() == filter.type());
    }

    /** Returns where the page of a {@link #cursorOf cursor} starts; no bytes if the scan starts again, and null if the caller must search for its key. */
    default byte @Nullable [] startOfPage(long cursor) {
        return null;
    }

    /** Returns null unless it finds a key that the operation has not deleted. May stop it like {@link #reaches}. */
    default byte @Nullable [] randomStoredKey() {
        return null;
    }

    /** Returns the number of keys in the database, after the operation's own writes. An expired key counts until it is deleted. */
    long keyCount() throws RespException;

    /** Deletes all keys of the database, or of all databases, at once. Returns false if the caller must delete each key instead. */
    default boolean tryFlush(boolean allDatabases) {
        return false;
    }

    /** Returns the cursor with which {@code SCAN} continues after this key: a positive hash. */
    long cursorOf(byte[] key);

    /**
     * Replaces the key's value, and frees the pages of the old one. An expiry time in the past deletes the key.
     */
    void put(byte[] key, StoredValue value, long expiryMs);

    /** Like {@link #put}, but the old value's pages stay, because the new value or another key has them now. */
    void update(byte[] key, StoredValue value, long expiryMs);

    /** Whether anybody may receive keyspace notifications. */
    boolean publishesEvents();

    /** Adds a keyspace notification, which is published once the operation is committed. */
    void addEvent(char eventClass, String event, byte[] key);

    /** Adds a message, which is published once the operation is committed. Returns the number of receivers. */
    long publish(Message message) throws RespException;

    /** Deletes a key that exists, and frees its pages unless they were moved or freed already. */
    void delete(byte[] key, boolean freesPages);
}
