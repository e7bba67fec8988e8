package io.ringkv.node.server;

import io.ringkv.node.core.config.Durability;
import io.ringkv.node.core.config.Eviction;
import io.ringkv.node.core.config.GossipPace;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.StoreLimit;
import io.ringkv.node.store.StoreKind;
import io.ringkv.protocol.Limits;
import io.ringkv.transport.process.ListenOptions.Listen;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The checked options of a node.
 *
 * @param id null to use the directory's id, or a new one
 * @param redisPorts the ports that speak only RESP
 * @param store what keeps the rows; null for the kind that the data directory has, or a log. In memory, the limit for them
 *     is a part of the heap
 * @param leases leases confirm the reads
 * @param sweepIntervalNanos the time in which all slots are compared with their replicas
 * @param gossip how often the node gossips, and with how many others
 */
public record NodeSettings(
        @Nullable String id,
        Listen listen,
        RedisPorts.Wanted redisPorts,
        List<NodeConfig.Endpoint> coordinators,
        String zone,
        int weight,
        @Nullable StoreKind store,
        StoreLimit storeLimit,
        Durability durability,
        boolean leases,
        Limits limits,
        long sweepIntervalNanos,
        GossipPace gossip) {
    private static final int RESERVED_PART = 8;

    /** Returns the room that puts leave free in a store in memory. Eviction begins at twice this room. */
    long storeReserveBytes() {
        long bytesMax = storeLimit.bytesMax();
        long reserve = Math.min(bytesMax / 2, bytesMax / RESERVED_PART + limits.valueBytesMax());
        return storeLimit.eviction() == Eviction.NOEVICTION ? reserve : reserve / 2;
    }

    private boolean inMemory() {
        return store == StoreKind.MEMORY;
    }

    /** Returns the heap without a store in it. */
    long heapBytes() {
        return Runtime.getRuntime().maxMemory() - (inMemory() ? storeLimit.bytesMax() : 0);
    }

    NodeBounds bounds() {
        NodeBounds bounds = NodeBounds.DEFAULT.fitting(limits, heapBytes());
        return inMemory() ? bounds.withStoreInMemory(storeReserveBytes()) : bounds;
    }
}
