package io.ringkv.protocol.view;

import io.ringkv.hashing.Shards;

/**
 * One shard of a storage node in a view. Clients see one member for each node; see {@link View#byNode}.
 *
 * @param id stable over restarts; that of the node for its first shard
 * @param dataId identifies the node's data directory, and changes when that is replaced; replica sets refer to it, not
 *     just to the node id
 * @param incarnation identifies one start of the process
 * @param lostEpoch the newest epoch in which this incarnation lost the primary role of a slot, or 0; it lets a peer
 *     answer a read confirmation without a list of slots (rule Q1)
 * @param suspect whether its store may have lost its newest writes; the node is then in no quorum until it is in sync
 * @param clusterPort the port for Redis Cluster clients; 0 if unknown
 */
public record Member(
        String id,
        String dataId,
        long incarnation,
        String host,
        int port,
        String zone,
        int weight,
        MemberState state,
        long lostEpoch,
        boolean suspect,
        int clusterPort) {
    private static final String LOST_DISK_PREFIX = "gone-";

    public Member(
            String id,
            String dataId,
            long incarnation,
            String host,
            int port,
            String zone,
            int weight,
            MemberState state,
            long lostEpoch,
            boolean suspect) {
        this(id, dataId, incarnation, host, port, zone, weight, state, lostEpoch, suspect, 0);
    }

    /** Returns the id of the node that this shard belongs to. */
    public String node() {
        return Shards.nodeOf(id);
    }

    /** Returns the index of this shard in its node; 0 for the first. */
    public int shard() {
        return Shards.indexOf(id);
    }

    public boolean isUp() {
        return state.isUp();
    }

    /** Returns the disk that the node is registered with. */
    public Disk disk() {
        return new Disk(id, dataId);
    }

    public String address() {
        return host + ":" + port;
    }

    public Member withState(MemberState newState) {
        return new Member(
                id,
                dataId,
                incarnation,
                host,
                port,
                zone,
                weight,
                newState,
                lostEpoch,
                suspect,
                clusterPort);
    }

    /**
     * Marks the disk as permanently lost, as declared by an operator. No replica set may contain the disk, and it
     * cannot rejoin.
     */
    public Member withLostDisk() {
        return dataId.startsWith(LOST_DISK_PREFIX) ? this : withDataId(LOST_DISK_PREFIX + dataId);
    }

    public boolean hasLostDisk(String disk) {
        return dataId.equals(LOST_DISK_PREFIX + disk);
    }

    /** Returns the member with another disk; the old one is gone. */
    public Member withDataId(String newDataId) {
        return new Member(
                id,
                newDataId,
                incarnation,
                host,
                port,
                zone,
                weight,
                state,
                lostEpoch,
                suspect,
                clusterPort);
    }

    public Member withLostEpoch(long epoch) {
        return new Member(
                id,
                dataId,
                incarnation,
                host,
                port,
                zone,
                weight,
                state,
                epoch,
                suspect,
                clusterPort);
    }

    public Member withSuspect(boolean newSuspect) {
        return new Member(
                id,
                dataId,
                incarnation,
                host,
                port,
                zone,
                weight,
                state,
                lostEpoch,
                newSuspect,
                clusterPort);
    }

    public Member withClusterPort(int newPort) {
        return new Member(
                id,
                dataId,
                incarnation,
                host,
                port,
                zone,
                weight,
                state,
                lostEpoch,
                suspect,
                newPort);
    }
}
