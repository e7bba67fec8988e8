package io.ringkv.search.index;

import io.ringkv.search.document.Document;

/**
 * The documents of one index on one shard. One thread at a time uses it. After any exception, it can only be verified or
 * closed.
 */
public interface IndexStore {
    /** The checkpoint of a commit whose documents match no known state of the rows. */
    long NO_CHECKPOINT = 0;

    /** Returns the checkpoint of the last commit. */
    long checkpoint();

    /** Adds a document, or replaces that of its key. */
    void put(Document document);

    void remove(byte[] key);

    /** Returns all documents so far. Any thread may read the snapshot, and must close it. */
    Snapshot snapshot();

    /**
     * Returns an action that makes the documents durable, and may run beside later calls. It stores the checkpoint only if
     * no document has changed meanwhile.
     *
     * @param isLast whether a new checkpoint alone is worth a commit
     */
    Runnable prepareCommit(long checkpoint, boolean isLast);

    /** Throws if the stored data is damaged. */
    void verify();

    long heapBytes();

    /** Moves the buffered documents out of the heap. */
    void releaseMemory();

    long diskBytes();

    /** Whether the store has postponed its upkeep until the disk has room. */
    default boolean awaitsDiskSpace() {
        return false;
    }

    /** Discards the changes since the last commit. Snapshots stay readable. */
    void close();
}
