package io.ringkv.node.store.log.index;

import io.ringkv.hashing.Slots;

import org.jspecify.annotations.Nullable;

import java.util.function.IntFunction;

/**
 * Iterates over all leaves of the key lists while they change. It resumes after the last key that it has visited, so it
 * visits every key that is not removed.
 */
public final class KeyListWalk {
    private final IntFunction<OrderedKeys> keyLists;
    private int database;
    private byte @Nullable [] last;

    /** @param keyLists returns the key list of a database */
    public KeyListWalk(IntFunction<OrderedKeys> keyLists) {
        this.keyLists = keyLists;
    }

    /** Returns the next leaf, or null at the end. */
    @Nullable
    public KeyLeaf next() {
        while (database < Slots.DATABASES) {
            KeyLeaf leaf = keyLists.apply(database).leafAfter(last);
            if (leaf != null) {
                last = leaf.key(leaf.count() - 1);
                return leaf;
            }
            database++;
            last = null;
        }
        return null;
    }

    /** Returns the database of the leaf that was returned last. */
    public int database() {
        return database;
    }
}
