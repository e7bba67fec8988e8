package io.ringkv.node.server;

import io.ringkv.hashing.Shards;
import io.ringkv.node.core.NodeCore;
import io.ringkv.node.core.config.Durability;
import io.ringkv.node.directory.DataDirectory;
import io.ringkv.node.directory.OpenOptions;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.StoreException;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.node.store.MemoryStore;
import io.ringkv.node.store.StoreKind;
import io.ringkv.node.store.log.LogStore;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.runtime.process.ServerDirectory;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * A data directory and its store, opened and closed together. A store that turns out to be corrupt when it is opened or
 * first read is quarantined. The node then starts empty, with a new data id, and copies the data from other replicas.
 */
final class OpenStore {
    private static final Logger LOG = LoggerFactory.getLogger(OpenStore.class);

    private final DataDirectory directory;

    /** How many stores the node has opened. They share its disk. */
    private final AtomicInteger shards;

    private volatile KeyValueStore store;

    OpenStore(DataDirectory directory, KeyValueStore store, AtomicInteger shards) {
        this.shards = shards;
        this.directory = directory;
        this.store = store;
    }

    /** Opens the store of the first shard. */
    static OpenStore open(NodeSettings settings) {
        ServerDirectory.prepareForNode(settings.listen().dataDir());
        return open(
                settings,
                settings.listen().dataDir(),
                settings.id(),
                settings.store(),
                new AtomicInteger(1));
    }

    /** Opens the store of a further shard of this node. A new one has the same storage engine as this one. */
    OpenStore openShard(NodeSettings settings, int shard, Path path) {
        shards.incrementAndGet();
        boolean isNew = DataDirectory.kindIn(path) == null;
        return open(
                settings,
                path,
                Shards.id(directory.nodeId(), shard),
                isNew ? directory.kind() : settings.store(),
                shards);
    }

    private static OpenStore open(
            NodeSettings settings,
            Path path,
            @Nullable String id,
            @Nullable StoreKind kind,
            AtomicInteger shards) {
        boolean synced = settings.durability() == Durability.FSYNC;
        DataDirectory directory = DataDirectory.open(path, new OpenOptions(id, null, synced, kind));
        try {
            KeyValueStore store = directory.kind() == StoreKind.MEMORY
                    ? new MemoryStore(settings.storeLimit().bytesMax())
                    : openOrReplace(directory, shards);
            if (directory.health() == StoreHealth.SUSPECT) {
                LOG.warn(
                        "the machine or the disk went down while it was in use, or its log is damaged: this store may"
                                + " have lost its newest writes, and is excluded from quorums until it is brought in sync");
            }
            return new OpenStore(directory, store, shards);
        } catch (RuntimeException e) {
            directory.close();
            throw e;
        }
    }

    private static KeyValueStore openOrReplace(DataDirectory directory, AtomicInteger shards) {
        try {
            return openOnDisk(directory, shards);
        } catch (StoreException e) {
            return quarantineAndReplace(directory, shards, e);
        }
    }

    static KeyValueStore openOnDisk(DataDirectory directory, AtomicInteger shards) {
        KeyValueStore store = directory
                .kind()
                .open(
                        directory.storePath(),
                        directory.everyWriteSynced(),
                        shards::get,
                        directory::format);
        if (store instanceof LogStore log && log.hasHole()) {
            directory.markSuspectNow();
        }
        return store;
    }

    private static KeyValueStore quarantineAndReplace(
            DataDirectory directory, AtomicInteger shards, StoreException cause) {
        if (cause.kind() != StoreException.Kind.CORRUPT) {
            throw cause;
        }
        SlotSet soleReplicas = SoleReplicas.of(directory);
        if (!soleReplicas.isEmpty()) {
            throw SoleReplicas.refusal(directory, soleReplicas, cause);
        }
        LOG.error(
                "{}; it is kept in {}, and this node starts empty and copies its data from the others",
                cause.getMessage(),
                directory.quarantineStore());
        return openOnDisk(directory, shards);
    }

    /** Builds the core, which reads the whole store once. */
    NodeCore createCore(Function<KeyValueStore, NodeCore> create) {
        try {
            return create.apply(store);
        } catch (StoreException e) {
            store.close();
            store = quarantineAndReplace(directory, shards, e);
            return create.apply(store);
        }
    }

    long stalledNanos() {
        return store.stalledNanos();
    }

    DataDirectory directory() {
        return directory;
    }

    /**
     * Names the new directory or store that this start has created; empty if the node continues an old one. The
     * operator should see it, because a mistyped path or an unmounted disk also looks new.
     */
    String newlyCreated() {
        Path store = directory.storePath().toAbsolutePath().normalize();
        if (directory.isNew()) {
            return "a new, empty directory " + store.getParent();
        }
        return !isInMemory() && directory.health() == StoreHealth.EMPTY
                ? "a new, empty store " + store
                : "";
    }

    boolean isInMemory() {
        return directory.kind() == StoreKind.MEMORY;
    }

    /** Returns the free space in a memory store. Only the event loop may call it. */
    long bytesLeft() {
        return store.bytesLeft();
    }

    int concurrentSyncs() {
        return store.concurrentSyncs();
    }

    void sync() {
        try {
            store.sync();
        } catch (RuntimeException failure) {
            markSuspectAfter(failure);
            throw failure;
        }
    }

    /**
     * Marks the store as suspect after a failed write or sync. The system may have dropped unwritten data and may
     * report no error the next time. Releasing the ballast makes space for the mark. If the file system refuses even
     * the mark, it has to be remounted, and a remount makes the store suspect too.
     */
    void markSuspectAfter(RuntimeException failure) {
        try {
            directory.disk().releaseBallast();
            directory.markSuspectOnDisk();
        } catch (RuntimeException markFailure) {
            failure.addSuppressed(markFailure);
        }
    }

    void closeCleanly() {
        try (directory) {
            try {
                sync();
            } finally {
                store.close();
            }
            directory.markCleanStop();
        }
    }
}
