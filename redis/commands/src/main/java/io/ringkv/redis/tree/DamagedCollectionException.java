package io.ringkv.redis.tree;

/** A collection refers to a page that its slot does not have, as is possible after an accepted loss of data. */
public final class DamagedCollectionException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    DamagedCollectionException() {
        super(
                "a part of the collection is lost; nothing was applied. Delete the key, or restore it from a backup");
    }
}
