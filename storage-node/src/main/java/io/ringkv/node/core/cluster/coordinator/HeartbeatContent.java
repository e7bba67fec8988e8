package io.ringkv.node.core.cluster.coordinator;

import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.ShardLoad;
import io.ringkv.protocol.view.SuspectScope;

import java.util.EnumMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Collects what this node reports in its heartbeats. {@link CoordinatorLink} decides when they are sent. */
public final class HeartbeatContent {
    /** The state of this node in a heartbeat. */
    public record Health(
            long writes,
            SuspectScope suspectScope,
            boolean diskFull,
            byte[] laggingSlots,
            ShardLoad load) {}

    private final NodeConfig config;
    private final DurableView views;
    private final Supplier<Health> health;
    private final Map<Option, Supplier<String>> unreachableNodes = new EnumMap<>(Option.class);
    private LongSupplier writes = () -> 0;
    private LongSupplier users = () -> 0;
    private long reportedWrites;
    private boolean leaving;
    private long coordinatorFormat;
    private int clientCapacity;

    public HeartbeatContent(NodeConfig config, DurableView views, Supplier<Health> health) {
        this.config = config;
        this.views = views;
        this.health = health;
    }

    /**
     * Adds an option to every heartbeat with the nodes that this node cannot reach.
     *
     * @param ids returns comma-separated ids; empty for none
     */
    public void addOption(Option option, Supplier<String> ids) {
        unreachableNodes.put(option, ids);
    }

    /**
     * Sets the source of this node's write count. The first write is reported at once, because the coordinators
     * reassign slots without migrating data as long as no node has a write.
     */
    public void countWrites(LongSupplier count) {
        writes = count;
    }

    void reportUsersVersion(LongSupplier enforced) {
        users = enforced;
    }

    public void reportClientCapacity(int clients) {
        clientCapacity = clients;
    }

    void reportLeaving() {
        leaving = true;
    }

    /** Learns from a reply to a registration or a heartbeat which options the coordinator accepts. */
    void onCoordinatorReply(Reply reply) {
        coordinatorFormat = reply.longField("format", 0);
    }

    boolean hasUnreportedFirstWrite() {
        return reportedWrites == 0 && writes.getAsLong() > 0;
    }

    /** Returns the next heartbeat. The caller must send it, because its write count now counts as reported. */
    Request.Builder next() {
        Health state = health.get();
        reportedWrites = state.writes;
        Request.Builder heartbeat = Request.builder(Verb.HEARTBEAT)
                .option(Option.NODE, config.id())
                .option(Option.INCARNATION, config.incarnation())
                .option(Option.EPOCH, views.epoch())
                .option(Option.WRITES, state.writes)
                .option(Option.STORE, state.suspectScope.word());
        if (coordinatorFormat > 0) {
            // A coordinator of version 0.1.0 would refuse the options.
            heartbeat.option(Option.FORMAT, Formats.NEWEST);
            heartbeat.option(Option.CLUSTER_PORT, config.clusterPort());
            heartbeat.option(Option.USERS, Math.max(0, users.getAsLong()));
        }
        if (config.shards() > 1 && coordinatorFormat >= Formats.SHARDS) {
            heartbeat.option(Option.SHARDS, config.shards());
        }
        if (config.sentinelPort() != 0 && coordinatorFormat >= Formats.SENTINELS) {
            heartbeat.option(Option.SENTINEL_PORT, config.sentinelPort());
        }
        if (config.replicaPort() != 0 && coordinatorFormat >= Formats.REPLICA_PORTS) {
            heartbeat.option(Option.REPLICA_PORT, config.replicaPort());
        }
        if (clientCapacity > 0 && coordinatorFormat >= Formats.CLIENT_CAPACITY) {
            heartbeat.option(Option.CLIENT_CAPACITY, clientCapacity);
        }
        if (coordinatorFormat >= Formats.COLOCATION) {
            state.load.addTo(heartbeat);
        }
        if (leaving || state.diskFull) {
            heartbeat.option(Option.SICK, leaving ? "leaving" : "disk-full");
        }
        unreachableNodes.forEach((option, ids) -> {
            String all = ids.get();
            if (!all.isEmpty()) {
                heartbeat.option(option, all);
            }
        });
        if (state.laggingSlots.length > 0) {
            heartbeat.value(state.laggingSlots);
        }
        return heartbeat;
    }
}
