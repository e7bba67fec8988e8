package io.ringkv.node.core.storage.slot;

/** The bytes of the keys and rows of all slots together. */
public final class StoredBytes {
    private long sum;

    void add(long change) {
        sum += change;
    }

    public long sum() {
        return sum;
    }
}
