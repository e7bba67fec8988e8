package io.ringkv.redis.tree;

/** An element of a tree. */
public record Entry(byte[] key, byte[] value) {
    /** The key in a tree that is ordered only by position, and the value in one that has only keys. */
    public static byte[] empty() {
        return Page.EMPTY;
    }
}
