package io.ringkv.node.server;

import org.jspecify.annotations.Nullable;

/**
 * Checks whether a heap is large enough for the allowed values and for a store in memory. A node has several copies of
 * a value at once: received, stored, copied to replicas and sent. A node with too small a heap would start and then
 * fail on its first large value.
 */
final class HeapCheck {
    private static final long MIB = 1 << 20;
    private static final long BASE_BYTES = 64 * MIB;
    private static final int COPIES_PER_VALUE = 6;

    /** A smaller store in memory is certainly a mistake. */
    static final long STORE_BYTES_MIN = 16 * MIB;

    private HeapCheck() {}

    /**
     * Returns an error message with the fix; null if the heap is large enough.
     *
     * @param storeBytes the part of the heap for a memory store; 0 for none
     */
    static @Nullable String problem(int valueBytesMax, long storeBytes, long heapBytes) {
        long needed = heapWithoutStore(valueBytesMax) + storeBytes;
        if (isEnough(heapBytes, needed)) {
            return null;
        }
        return "--max-value-bytes=" + valueBytesMax
                + (storeBytes > 0
                        ? " and " + mib(storeBytes) + " MiB of rows in memory need"
                        : " needs")
                + " a heap of " + mib(needed) + " MiB, and this one has " + heapBytes / MIB
                + "; set KV_JAVA_OPTS=-Xmx" + mib(needed) + "m, or allow "
                + (storeBytes > 0 ? "less with --max-store-bytes" : "smaller values");
    }

    /** Returns the default size of a store in memory: half of the heap, if the other half is enough for the rest. */
    static long storeBytes(int valueBytesMax, long heapBytes) {
        return Math.max(
                STORE_BYTES_MIN,
                Math.min(heapBytes / 2, heapBytes - heapWithoutStore(valueBytesMax)));
    }

    /** Some collectors report less than the configured size, because they keep a part empty. */
    static boolean isEnough(long heapBytes, long needed) {
        return heapBytes >= needed - needed / 16;
    }

    static long heapWithoutStore(int valueBytesMax) {
        return BASE_BYTES + (long) COPIES_PER_VALUE * valueBytesMax;
    }

    static long mib(long bytes) {
        return (bytes + MIB - 1) / MIB;
    }
}
