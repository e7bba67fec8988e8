package io.ringkv.node.core.cluster.coordinator;

import io.ringkv.model.cluster.NodeCapacity;
import io.ringkv.model.cluster.ShardLoad;
import io.ringkv.model.cluster.SuspectScope;
import io.ringkv.model.request.Heartbeat;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.SlotSet;

import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Collects what this node reports in its heartbeats. {@link CoordinatorLink} decides when they are sent. */
public final class HeartbeatContent {
    /** The state of this node in a heartbeat. */
    public record Health(
            long writes,
            SuspectScope suspectScope,
            boolean diskFull,
            boolean awaitsReplica,
            SlotSet laggingSlots,
            ShardLoad load,
            NodeCapacity capacity) {}

    private final NodeConfig config;
    private final DurableView views;
    private final Supplier<Health> health;
    private Supplier<List<String>> suspects = List::of;
    private Supplier<List<String>> unconnected = List::of;
    private LongSupplier writes = () -> 0;
    private LongSupplier users = () -> 0;
    private long reportedWrites;
    private boolean leaving;
    private int clientCapacity;

    public HeartbeatContent(NodeConfig config, DurableView views, Supplier<Health> health) {
        this.config = config;
        this.views = views;
        this.health = health;
    }

    /** Sets the sources of the nodes that this node cannot reach. */
    public void reportUnreachable(
            Supplier<List<String>> byGossip, Supplier<List<String>> withoutConnection) {
        suspects = byGossip;
        unconnected = withoutConnection;
    }

    /**
     * Sets the source of this node's write count. The first write is reported at once, because the coordinators
     * reassign slots without migrating data as long as no node has a write.
     */
    public void countWrites(LongSupplier count) {
        writes = count;
    }

    void reportCatalogVersion(LongSupplier enforced) {
        users = enforced;
    }

    public void reportClientCapacity(int clients) {
        clientCapacity = clients;
    }

    void reportLeaving() {
        leaving = true;
    }

    boolean hasUnreportedFirstWrite() {
        return reportedWrites == 0 && writes.getAsLong() > 0;
    }

    /** Returns the next heartbeat. The caller must send it, because its write count now counts as reported. */
    Request.Builder next() {
        Health state = health.get();
        reportedWrites = state.writes;
        String unhealthyReason = leaving ? "leaving" : state.diskFull ? "disk-full" : null;
        Heartbeat.Report report = new Heartbeat.Report(
                config.id(),
                config.incarnation(),
                views.epoch(),
                state.writes,
                Math.max(0, users.getAsLong()),
                new Heartbeat.Setup(
                        Formats.CURRENT,
                        config.shards(),
                        config.clusterPort(),
                        config.sentinelPort(),
                        config.replicaPort(),
                        clientCapacity),
                new Heartbeat.Health(
                        state.suspectScope,
                        unhealthyReason,
                        suspects.get(),
                        unconnected.get(),
                        state.awaitsReplica,
                        state.laggingSlots),
                state.load,
                state.capacity);
        return report.toBuilder();
    }
}
