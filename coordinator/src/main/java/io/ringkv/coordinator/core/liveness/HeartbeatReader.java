package io.ringkv.coordinator.core.liveness;

import io.ringkv.model.request.Heartbeat;

/** Reads a heartbeat into a node's soft state. */
public final class HeartbeatReader {
    private HeartbeatReader() {}

    public static void read(Heartbeat.Report report, NodeStates.Node node) {
        node.epoch = report.epoch();
        node.writes = report.writes();
        node.catalogVersion = report.catalogVersion();
        node.load = report.load();
        node.capacity = report.capacity();

        Heartbeat.Setup setup = report.setup();
        node.format = setup.format();
        node.clusterPort = setup.clusterPort();
        node.sentinelPort = setup.sentinelPort();
        node.replicaPort = setup.replicaPort();
        node.clientCapacity = setup.clientCapacity();

        Heartbeat.Health health = report.health();
        node.storeState = health.store();
        node.unhealthyReason = health.unhealthyReason();
        node.suspects = health.suspects();
        node.unconnectedPeers.report(health.unconnected());
        node.reportLagging(health.laggingSlots());
        node.awaitsReplica = health.awaitsReplica();
    }
}
