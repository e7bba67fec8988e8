package io.ringkv.node.core.multikey;

/**
 * How much an operation has written so far.
 *
 * @param garbageLists the most in one slot
 * @param bytesProduced also counts the values that it has overwritten again
 */
public record WriteSize(long keys, long garbageLists, long bytes, long bytesProduced) {
    public static final WriteSize NONE = new WriteSize(0, 0, 0, 0);

    /** Returns this total after one of its slots has changed. */
    public WriteSize replace(WriteSize before, WriteSize after) {
        return new WriteSize(
                keys - before.keys + after.keys,
                Math.max(garbageLists, after.garbageLists),
                bytes - before.bytes + after.bytes,
                bytesProduced - before.bytesProduced + after.bytesProduced);
    }
}
