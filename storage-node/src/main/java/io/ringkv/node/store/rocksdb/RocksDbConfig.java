package io.ringkv.node.store.rocksdb;

/**
 * The memory and background work of one RocksDB store.
 *
 * @param blockCacheBytes cache of table blocks, indexes and bloom filters included
 * @param writeBufferBytes size of one write buffer (memtable). A small one stays in the CPU cache: with 4 MB, a put
 *     took a third less time than with 32 MB
 * @param buffersPerTable number of full buffers that are merged into one table
 * @param writeBuffers maximum number of buffers, including those being flushed
 * @param bloomBitsPerKey with 10, one absent key in a hundred costs a read
 * @param openFilesMax maximum number of open table files
 * @param backgroundJobs threads for flushes and compactions
 */
public record RocksDbConfig(
        long blockCacheBytes,
        long writeBufferBytes,
        int buffersPerTable,
        int writeBuffers,
        int bloomBitsPerKey,
        int openFilesMax,
        int backgroundJobs) {

    public static final RocksDbConfig DEFAULT =
            new RocksDbConfig(32 << 20, 4 << 20, 8, 16, 10, 512, 2);

    public RocksDbConfig {
        atLeast("blockCacheBytes", blockCacheBytes, 1 << 20);
        atLeast("writeBufferBytes", writeBufferBytes, 64 << 10);
        atLeast("buffersPerTable", buffersPerTable, 1);
        atLeast("writeBuffers", writeBuffers, buffersPerTable + 1);
        atLeast("bloomBitsPerKey", bloomBitsPerKey, 1);
        atLeast("openFilesMax", openFilesMax, 16);
        atLeast("backgroundJobs", backgroundJobs, 1);
    }

    private static void atLeast(String name, long value, long min) {
        if (value < min) {
            throw new IllegalArgumentException(name + " is " + value + ", must be at least " + min);
        }
    }
}
