package io.ringkv.node.core.config;

import io.ringkv.hashing.Shards;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.Disk;

import java.util.List;

/**
 * The validated configuration of one shard of a node.
 *
 * @param id the id of the shard; see {@link Shards}
 * @param shards how many shards the node is configured with; the data of any further ones moves away
 * @param clusterPort the port for Redis Cluster clients; 0 for none
 * @param sentinelPort the port for Sentinel clients; 0 for none
 * @param replicaPort the port for Sentinel clients that read from replicas; 0 for none
 * @param incarnation unique id of this run of the process
 * @param previous the incarnation that last registered with this disk, 0 for none; a coordinator that knows a later one
 *     recognises the disk as an old copy
 * @param startedSince the incarnations between that one and this one, which may have registered without recording it
 * @param dataId identifies the disk's generation; it changes whenever the store starts empty
 * @param savedEpoch epoch of the newest view on disk; the node accepts nothing before it has a view at least as new
 *     (rule E3)
 * @param clusterId the cluster of this disk; empty before the first registration
 * @param leases whether reads are confirmed by leases (rule E6) instead of a round trip for each batch of reads
 * @param secret proves membership to peers; empty if none is configured
 */
public record NodeConfig(
        String id,
        int shards,
        String dataId,
        long incarnation,
        long previous,
        List<Long> startedSince,
        StoreHealth health,
        String host,
        int port,
        int clusterPort,
        int sentinelPort,
        int replicaPort,
        List<Address> coordinators,
        String zone,
        int weight,
        String clusterId,
        long savedEpoch,
        String secret,
        Durability durability,
        boolean leases,
        NodeTiming timing,
        NodeBounds bounds,
        StoreLimit storeLimit,
        Rules rules) {

    public NodeConfig {
        coordinators = List.copyOf(coordinators);
    }

    /** Returns the id by which clients and operators know this process. */
    public String node() {
        return Shards.nodeOf(id);
    }

    /** Whether a member is a shard of this process. */
    public boolean isOfThisNode(String member) {
        return Shards.sameNode(id, member);
    }

    /** Returns the disk of this shard. */
    public Disk disk() {
        return new Disk(id, dataId);
    }
}
