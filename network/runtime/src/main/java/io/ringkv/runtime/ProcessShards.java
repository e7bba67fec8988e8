package io.ringkv.runtime;

import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.protocol.Request;
import io.ringkv.runtime.stats.Activity;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The event loops of one process that share its ports, its memory budget and its connection limit, by the index of their shard. The first
 * one listens. Any thread may use this class.
 */
public final class ProcessShards {
    private final MemoryBudget memory;
    private final Activity activity = new Activity();
    private final ConnectionLimit connectionLimit;
    private final AccessPolicy access;
    private final NavigableMap<Integer, ServerLoop> running = new ConcurrentSkipListMap<>();
    private final Set<Integer> servingClients = ConcurrentHashMap.newKeySet();
    private final Map<Long, SiblingClients.Client> clients = new ConcurrentHashMap<>();
    private volatile @Nullable NodeWideRequests nodeWide;
    private volatile @Nullable SnapshotSender snapshots;

    /** Only the first loop uses this. */
    private int lastChosen;

    public ProcessShards(MemoryBudget memory) {
        this(memory, AccessPolicy.byDefault());
    }

    public ProcessShards(MemoryBudget memory, AccessPolicy access) {
        this(memory, new ConnectionLimit(memory), access);
    }

    private ProcessShards(
            MemoryBudget memory, ConnectionLimit connectionLimit, AccessPolicy access) {
        this.access = access;
        this.memory = memory;
        this.connectionLimit = connectionLimit;
    }

    /** Returns a new group with other ports, which shares the memory budget and the connection limit of this one. */
    public ProcessShards withSameLimits() {
        return new ProcessShards(memory, connectionLimit, access.withOpenGate());
    }

    AccessPolicy access() {
        return access;
    }

    MemoryBudget memory() {
        return memory;
    }

    Activity activity() {
        return activity;
    }

    ConnectionLimit connectionLimit() {
        return connectionLimit;
    }

    /** Returns the accepted connections of all loops, by client id. */
    Map<Long, SiblingClients.Client> clients() {
        return clients;
    }

    void started(int shard, ServerLoop loop) {
        running.put(shard, loop);
    }

    void stopped(int shard) {
        servingClients.remove(shard);
        running.remove(shard);
    }

    /** Returns null unless the shard is running. */
    public @Nullable ServerLoop loop(int shard) {
        return running.get(shard);
    }

    /** Returns the running loops, in the order of their shards. */
    public List<ServerLoop> loops() {
        return List.copyOf(running.values());
    }

    /** Returns the highest {@link ServerLoop#turnAgeNanos}. */
    public long longestTurnAgeNanos() {
        return running.values().stream()
                .mapToLong(ServerLoop::turnAgeNanos)
                .max()
                .orElse(0);
    }

    /** Gives a shard its share of the new client connections. The first shard always gets some. */
    public void serveClients(int shard) {
        servingClients.add(shard);
    }

    /** Chooses the loop for a new connection, round-robin. Returns null for the first loop. */
    @Nullable
    ServerLoop nextForClient() {
        Integer next = running.higherKey(lastChosen);
        while (next != null && !servingClients.contains(next)) {
            next = running.higherKey(next);
        }
        lastChosen = next == null ? 0 : next;
        return next == null ? null : running.get(next);
    }

    public void answerWith(NodeWideRequests requests) {
        nodeWide = requests;
    }

    public void sendSnapshotsWith(SnapshotSender sender) {
        snapshots = sender;
    }

    /** Returns null in a server without data. */
    @Nullable
    SnapshotSender snapshots() {
        return snapshots;
    }

    /** Returns null for a request that one shard answers alone. */
    @Nullable
    NodeWideRequests handlerOf(Request request) {
        NodeWideRequests requests = nodeWide;
        return requests != null && requests.covers(request) ? requests : null;
    }
}
