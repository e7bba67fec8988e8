package io.ringkv.coordinator.core.liveness;

import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.ShardLoad;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.SuspectScope;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** Reads a heartbeat into a node's soft state. */
public final class HeartbeatReader {
    private HeartbeatReader() {}

    public static void read(Request heartbeat, NodeStates.Node node) {
        node.epoch = heartbeat.longOption(Option.EPOCH, 0);
        node.writes = heartbeat.longOption(Option.WRITES, 0);
        node.storeState = SuspectScope.of(heartbeat.option(Option.STORE));
        node.unhealthyReason = heartbeat.option(Option.SICK);
        node.format = (int) heartbeat.longOption(Option.FORMAT, Formats.FIRST);
        node.clusterPort = (int) heartbeat.longOption(Option.CLUSTER_PORT, 0);
        node.sentinelPort = (int) heartbeat.longOption(Option.SENTINEL_PORT, 0);
        node.replicaPort = (int) heartbeat.longOption(Option.REPLICA_PORT, 0);
        node.clientCapacity = heartbeat.longOption(Option.CLIENT_CAPACITY, 0);
        node.usersVersion = heartbeat.longOption(Option.USERS, 0);
        node.load = ShardLoad.of(heartbeat);
        node.suspects = ids(heartbeat, Option.SUSPECTS);
        node.unconnectedPeers.report(ids(heartbeat, Option.UNCONNECTED));
        byte[] lagging = heartbeat.value();
        node.laggingSlots = SlotSet.parse(
                lagging == null ? "-" : new String(lagging, StandardCharsets.US_ASCII));
    }

    private static List<String> ids(Request heartbeat, Option option) {
        String ids = heartbeat.option(option);
        return ids == null ? List.of() : Arrays.asList(ids.split(",", -1));
    }
}
