package io.ringkv.node.store.rocksdb;

import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.Env;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.Priority;
import org.rocksdb.WALRecoveryMode;

import java.util.Properties;

/** RocksDB's options and the native objects that they refer to. These objects must outlive the database. */
public final class RocksDbTuning implements AutoCloseable {

    private static final int LOG_FILE_BYTES_MAX = 4 << 20;
    private static final int BYTES_PER_SYNC = 1 << 20;

    /**
     * Four shards. RocksDB's default splits a small cache into many shards. A shard smaller than a table's filter never
     * keeps it, so every read loads it again (measured: 220 us for a read instead of 3).
     */
    private static final int CACHE_SHARD_BITS = 2;

    /**
     * The share of the cache that is reserved for indexes and filters, so that rows do not push them out. Without it
     * their priority has no effect (measured: 3 % fewer bytes read for each row of a store that is ten times the
     * cache).
     */
    private static final double INDEX_SHARE = 0.5;

    /** The share of a write buffer for its bloom filter, so that a read does not search all buffers. */
    private static final double BUFFER_FILTER_SHARE = 0.05;

    private final Cache cache;
    private final BloomFilter bloom;
    private final Options options;

    /** @param logsTracked RocksDB notices at the next open if a synced log is missing or too short */
    public RocksDbTuning(RocksDbConfig config, boolean logsTracked) {
        cache = new LRUCache(config.blockCacheBytes(), CACHE_SHARD_BITS, false, INDEX_SHARE);
        bloom = new BloomFilter(config.bloomBitsPerKey());
        options = options(logsTracked);
        configureRecovery();
        boundMemory(config);
        lowerCompactionPriority();
        reduceLogging();
    }

    public Options options() {
        return options;
    }

    /** Builds the options from properties, because the Java API has no setter for WAL tracking. */
    private static Options options(boolean logsTracked) {
        Properties tracked = new Properties();
        tracked.setProperty("track_and_verify_wals_in_manifest", Boolean.toString(logsTracked));
        try (DBOptions store = DBOptions.getDBOptionsFromProps(tracked);
                ColumnFamilyOptions rows = new ColumnFamilyOptions()) {
            return new Options(store, rows);
        }
    }

    /**
     * Chooses the only recovery mode that never keeps a later write without an earlier one. With two logs, the first
     * may end early. {@link LogScan} checks beforehand what this mode drops. Recovered writes go into synced tables
     * before the store is open.
     */
    private void configureRecovery() {
        options.setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery)
                .setParanoidChecks(true)
                .setForceConsistencyChecks(true)
                .setAvoidFlushDuringRecovery(false)
                .setManualWalFlush(false);
    }

    /**
     * Splits indexes and filters into small parts. When not all of them fit in the cache, a read loads only the parts
     * that it needs.
     */
    private void boundMemory(RocksDbConfig config) {
        options.setWriteBufferSize(config.writeBufferBytes())
                .setMaxWriteBufferNumber(config.writeBuffers())
                .setMinWriteBufferNumberToMerge(config.buffersPerTable())
                .setMemtablePrefixBloomSizeRatio(BUFFER_FILTER_SHARE)
                .setMemtableWholeKeyFiltering(true)
                .setMaxOpenFiles(config.openFilesMax())
                .setMaxBackgroundJobs(config.backgroundJobs())
                // Only one thread writes, so support for several would only add overhead.
                .setAllowConcurrentMemtableWrite(false)
                .setCompressionType(CompressionType.LZ4_COMPRESSION)
                .setLevelCompactionDynamicLevelBytes(true)
                .setBytesPerSync(BYTES_PER_SYNC)
                .setTableFormatConfig(new BlockBasedTableConfig()
                        .setBlockCache(cache)
                        .setCacheIndexAndFilterBlocks(true)
                        .setCacheIndexAndFilterBlocksWithHighPriority(true)
                        .setPinL0FilterAndIndexBlocksInCache(true)
                        .setIndexType(IndexType.kTwoLevelIndexSearch)
                        .setPartitionFilters(true)
                        .setPinTopLevelIndexAndFilter(true)
                        .setFilterPolicy(bloom)
                        .setWholeKeyFiltering(true));
    }

    /**
     * Lowers the priority of compactions below the threads that serve requests (measured: one compaction blocked puts
     * for half a second on two busy cores). Flushes keep their priority, because a full write buffer that is not
     * flushed stops the writer.
     */
    private void lowerCompactionPriority() {
        Env env = Env.getDefault();
        env.lowerThreadPoolCPUPriority(Priority.LOW);
        options.setEnv(env);
    }

    private void reduceLogging() {
        options.setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
                .setKeepLogFileNum(2)
                .setMaxLogFileSize(LOG_FILE_BYTES_MAX)
                .setStatsDumpPeriodSec(0)
                .setStatsPersistPeriodSec(0)
                .setAvoidFlushDuringShutdown(true);
    }

    @Override
    public void close() {
        options.close();
        bloom.close();
        cache.close();
    }
}
