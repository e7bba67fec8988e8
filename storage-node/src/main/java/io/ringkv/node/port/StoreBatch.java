package io.ringkv.node.port;

import java.util.Arrays;

/**
 * Changes that are written to the store atomically, in the order in which they were added. A batch is reused after a
 * clear. It belongs to the store that made it.
 */
public interface StoreBatch extends AutoCloseable {

    void put(RowSpace space, int slot, byte[] key, byte[] row);

    /** Puts the start of a buffer, which the caller may then reuse. */
    default void put(RowSpace space, int slot, byte[] key, byte[] buffer, int length) {
        put(space, slot, key, Arrays.copyOf(buffer, length));
    }

    void delete(RowSpace space, int slot, byte[] key);

    /**
     * Adds a key of {@code RowSpace.DATA} to the key list, the ordered index for scans. Adding it again has no effect.
     */
    void addToKeyList(int slot, byte[] key);

    /** Removes a key from the key list. */
    void removeFromKeyList(int slot, byte[] key);

    boolean isEmpty();

    /** Returns the bytes of the keys and rows added since the last clear. */
    long bytes();

    void clear();

    @Override
    void close();
}
