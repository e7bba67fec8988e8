package io.ringkv.node.core.execution.buffer;

import io.ringkv.protocol.Limits;

/**
 * How much an operation has written so far.
 *
 * @param garbageLists the most in one slot
 * @param bytesProduced also counts the values that it has overwritten again
 */
public record WriteSize(long keys, long garbageLists, long bytes, long bytesProduced) {
    public static final WriteSize NONE = new WriteSize(0, 0, 0, 0);

    /** The objects that hold a written key. */
    static final int KEY_BYTES = 400;

    private static final int GARBAGE_LISTS_MAX = 1_024;

    /** Whether the writes may be one entry of a slot's log. */
    public boolean fitsIntoEntry(Limits limits) {
        return keys <= Limits.OPERATION_KEYS_MAX
                && garbageLists <= GARBAGE_LISTS_MAX
                && bytes <= limits.operationBytesMax();
    }

    public long memoryBytes() {
        return bytes + KEY_BYTES * keys;
    }

    /** Returns this total after one of its slots has changed. */
    public WriteSize replace(WriteSize before, WriteSize after) {
        return new WriteSize(
                keys - before.keys + after.keys,
                Math.max(garbageLists, after.garbageLists),
                bytes - before.bytes + after.bytes,
                bytesProduced - before.bytesProduced + after.bytesProduced);
    }
}
