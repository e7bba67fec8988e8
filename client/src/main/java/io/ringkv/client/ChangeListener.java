package io.ringkv.client;

import io.ringkv.protocol.record.ValueType;
import io.ringkv.protocol.record.Version;

/**
 * Receives a cluster's change feed. Its methods are called on a dedicated thread, so they may block. On one connection
 * to a node, the versions of a key never decrease. After a reconnect, some changes are delivered again.
 */
public interface ChangeListener {
    /** Called when a string was written. */
    void changed(byte[] key, Value value);

    /**
     * Called when a collection, such as a hash, was written. {@link RingKvClient#call} reads its elements. By default
     * this calls {@link #deleted}, because the key has no string value. It is also called for a string that is
     * longer than the nodes' {@code --max-value-bytes}.
     */
    default void collectionChanged(byte[] key, ValueType type, Version version) {
        deleted(key, version);
    }

    /** Called when a key was deleted or has expired. */
    void deleted(byte[] key, Version version);

    /**
     * Called when deletes may have been missed. Discard the keys that the gap covers; the current keys are sent next.
     */
    void missed(Gap gap);

    /**
     * Called when all changes up to the cursor have been delivered. {@link RingKvClient#follow(String, byte[],
     * ChangeListener)} resumes from such a cursor, also in a later process.
     */
    default void reached(byte[] cursor) {
        // An application that never resumes needs no cursor.
    }

    /** Called when no node can serve the feed at the moment. The client keeps retrying, and no change is missed. */
    default void interrupted(String why) {
        // Most applications just wait for the retry.
    }
}
