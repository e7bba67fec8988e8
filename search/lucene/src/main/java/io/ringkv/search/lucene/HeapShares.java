package io.ringkv.search.lucene;

/** Divides the memory of an index. */
record HeapShares(long totalBytes) {
    private static final double MEGABYTE = 1 << 20;

    /** A smaller buffer would make a segment of every few documents. */
    private static final double BUFFER_MEGABYTES_MIN = 0.25;

    /** A larger buffer indexes no faster, and its flush delays searches for longer. */
    private static final double BUFFER_MEGABYTES_MAX = 16;

    double bufferMegabytes() {
        return Math.max(
                BUFFER_MEGABYTES_MIN, Math.min(BUFFER_MEGABYTES_MAX, totalBytes / MEGABYTE / 4));
    }

    long recentBytes() {
        return totalBytes / 8;
    }

    long graphBytes() {
        return totalBytes / 2;
    }
}
