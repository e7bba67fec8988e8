package io.ringkv.node.port;

/** Iterates over keys, each with its slot. A new cursor is positioned before the first key. */
public interface KeyCursor extends AutoCloseable {

    /** Moves to the next key. Returns false only at the end; an unreadable one is a {@link StoreException}. */
    boolean next();

    /** Returns the slot of the current key; allowed only after {@link #next} returned true. */
    int slot();

    /** Returns the current key; allowed only after {@link #next} returned true. */
    byte[] key();

    @Override
    void close();
}
