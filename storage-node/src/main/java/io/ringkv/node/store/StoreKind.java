package io.ringkv.node.store;

import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.store.log.LogConfig;
import io.ringkv.node.store.log.LogStore;
import io.ringkv.node.store.rocksdb.RocksDbConfig;
import io.ringkv.node.store.rocksdb.RocksDbStore;
import io.ringkv.protocol.Formats;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.IntSupplier;

/** The storage engine of a node. The file names of a store on disk identify its engine. */
public enum StoreKind {
    ROCKSDB("CURRENT", ".sst", ".log"),
    LOG("STORE_ID", ".seg"),
    MEMORY;

    private final List<String> suffixes;

    StoreKind(String... suffixes) {
        this.suffixes = List.of(suffixes);
    }

    /** Whether only a store of this kind has a file of this name. */
    public boolean ownsFile(String file) {
        return suffixes.stream().anyMatch(file::endsWith);
    }

    /** Returns the option that chooses this kind. */
    public String option() {
        return "--store=" + name().toLowerCase(Locale.ROOT);
    }

    /** Opens a store of this kind, which must be an on-disk engine. */
    public KeyValueStore open(Path directory) {
        return open(directory, false, () -> 1, () -> 0);
    }

    /**
     * @param everyWriteSynced whether writes will be synced before they are acknowledged
     * @param shards the number of stores of the node, which is known only after the first is open
     * @param format the format below which releases refuse the directory
     */
    public KeyValueStore open(
            Path directory, boolean everyWriteSynced, IntSupplier shards, IntSupplier format) {
        return switch (this) {
            case ROCKSDB -> RocksDbStore.open(directory, RocksDbConfig.DEFAULT);
            case LOG -> {
                LogConfig config = LogConfig.ofThisProcess(shards);
                yield LogStore.open(
                        directory,
                        everyWriteSynced
                                ? config.forFrequentSyncs(
                                        () -> format.getAsInt() >= Formats.RECYCLED_SEGMENTS)
                                : config);
            }
            case MEMORY -> throw new IllegalStateException("a store in memory has no directory");
        };
    }
}
