package io.ringkv.node.server;

import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.settings.BackupDestination;
import io.ringkv.model.settings.Eviction;
import io.ringkv.node.core.config.Durability;
import io.ringkv.node.core.config.GossipSettings;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.config.StoreLimit;
import io.ringkv.node.store.StoreKind;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.view.Address;
import io.ringkv.runtime.process.ListenOptions.Listen;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The validated options of a node.
 *
 * @param id null to use the directory's id, or a new one
 * @param shards null for the number in the data directory, or for one that suits the machine in a new directory
 * @param redisPorts the ports that speak only RESP
 * @param store the storage engine; null for that of the data directory, or the log store in a new one. The limit of a
 *     memory store is a part of the heap
 * @param leases whether reads are confirmed by leases
 * @param scrubIntervalNanos the time in which all slots are compared with their replicas
 * @param gossip gossip interval and fanout
 */
public record NodeSettings(
        @Nullable String id,
        @Nullable Integer shards,
        Listen listen,
        RedisPorts.Requested redisPorts,
        SentinelPort.Requested sentinel,
        List<Address> coordinators,
        String zone,
        int weight,
        @Nullable StoreKind store,
        StoreLimit storeLimit,
        Durability durability,
        boolean leases,
        Limits limits,
        int pageBytes,
        long scrubIntervalNanos,
        GossipSettings gossip,
        List<BackupDestination> backupDestinations,
        int backupMemoryMib,
        Heap heap) {
    private static final int RESERVE_DIVISOR = 8;

    /** Returns the space that puts leave free in a memory store. Eviction starts when twice this space is left. */
    long storeReserveBytes() {
        long bytesMax = storeLimit.bytesMax();
        long reserve = Math.min(bytesMax / 2, bytesMax / RESERVE_DIVISOR + limits.valueBytesMax());
        return storeLimit.eviction() == Eviction.NOEVICTION ? reserve : reserve / 2;
    }

    private boolean inMemory() {
        return store == StoreKind.MEMORY;
    }

    /** A store in memory has a fixed part of the heap. If that was divided, one shard would be full early. */
    boolean allowsShards() {
        return !inMemory();
    }

    public MemoryBudget newMemoryBudget() {
        return new MemoryBudget(bounds().memoryBytes());
    }

    NodeBounds bounds() {
        long heapBytes = heap.bytes() - (inMemory() ? storeLimit.bytesMax() : 0);
        NodeBounds bounds = NodeBounds.of(limits, heapBytes).withPageBytes(pageBytes);
        return inMemory() ? bounds.withStoreInMemory(storeReserveBytes()) : bounds;
    }
}
