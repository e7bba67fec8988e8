package io.ringkv.node.core.storage.slot;

import io.ringkv.node.core.storage.rows.Key;

/** A reader that passes over a slot in many event loop turns. It holds no cursor between them, and follows the changes instead. */
public interface SlotWatcher {
    /** A record or a watermark is about to change the key's row or request ids. */
    void changing(Key key);

    /** A transfer, a recount or a move has changed the slot in another way than key by key. */
    default void replaced() {}
}
