package io.ringkv.node.server;

import io.ringkv.hashing.Shards;
import io.ringkv.node.directory.ShardDirectories;
import io.ringkv.node.store.StoreKind;
import io.ringkv.runtime.process.ServerMain;

import java.util.List;

/**
 * How many shards a node has.
 *
 * @param configured the number that it is to have
 * @param running that number, plus the shards of an earlier configuration that may still have data
 */
record ShardCount(int configured, int running) {
    static final String ONLY_ON_DISK =
            "cannot be used with a store in memory; give --shards=1, and run several nodes";

    /** With this much heap for each, the state and the copies of all shards fit beside the memory budget. */
    private static final long HEAP_BYTES_PER_SHARD = 240L << 20;

    /** One core in eight is left to the disk threads, the garbage collector and the kernel. */
    private static final int CORES_PER_SPARE = 8;

    /** Takes the number from the options or the directory, or chooses one for a new directory, and saves it. */
    static ShardCount choose(
            NodeSettings settings, ShardDirectories directories, boolean isNewDirectory) {
        long heapBytes = settings.heap().bytes();
        // Each RocksDB store has its own buffers and open files, for which the machine may be too
        // small.
        int fallback =
                isNewDirectory && settings.allowsShards() && settings.store() != StoreKind.ROCKSDB
                        ? suitedTo(
                                Runtime.getRuntime().availableProcessors(),
                                heapBytes,
                                settings.bounds().eventLoopValueBytes())
                        : 1;
        Integer given = settings.shards();
        int configured = given == null ? directories.count().orElse(fallback) : given;
        List<Integer> existing = directories.existing();
        ShardCount count = new ShardCount(
                configured,
                configured
                        + (int) existing.stream()
                                .filter(shard -> shard >= configured)
                                .count());
        count.check(settings, heapBytes);
        directories.saveCount(configured);
        return count;
    }

    static int suitedTo(int cores, long heapBytes, int valueBytesMax) {
        long byHeap = heapBytes
                / Math.max(HEAP_BYTES_PER_SHARD, HeapCheck.heapWithoutStore(valueBytesMax));
        int byCores = cores - Math.max(1, cores / CORES_PER_SPARE);
        return (int) Math.max(1, Math.min(Shards.MAX, Math.min(byCores, byHeap)));
    }

    private void check(NodeSettings settings, long heapBytes) {
        if (configured > 1 && !settings.allowsShards()) {
            throw new ServerMain.OperatorError(
                    "the data directory has " + configured + " shards, which " + ONLY_ON_DISK,
                    null);
        }
        long needed = running * HeapCheck.heapWithoutStore(settings.bounds().eventLoopValueBytes());
        if (running > 1 && !HeapCheck.isEnough(heapBytes, needed)) {
            throw new ServerMain.OperatorError(
                    running + " shards need a heap of " + HeapCheck.mib(needed)
                            + " MiB, and this one has "
                            + (heapBytes >> 20) + "; set KV_JAVA_OPTS=-Xmx" + HeapCheck.mib(needed)
                            + "m"
                            + (running > configured
                                    ? " until the data of the surplus shards has moved"
                                    : ", or give fewer --shards"),
                    null);
        }
    }
}
