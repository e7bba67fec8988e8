package io.ringkv.cli.command.inspect;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.Counters;
import io.ringkv.cli.command.cluster.PendingMoves;
import io.ringkv.cli.command.cluster.Servers;
import io.ringkv.client.KvException;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A sample of all nodes' counters. Unreachable nodes are omitted.
 *
 * @param nanos the sample time, by this process's monotonic clock
 * @param nodes the counters and latencies of each node, by name
 * @param health null if no server reported it
 * @param pendingMoves the pending moves; null if no coordinator reported them
 */
record Sample(
        long nanos,
        Map<String, Map<String, Long>> nodes,
        @Nullable String health,
        @Nullable PendingMoves pendingMoves) {

    static Sample take(ClusterClient cluster, List<Servers.Server> servers) {
        Map<String, Map<String, Long>> nodes = new TreeMap<>();
        for (Servers.Server server : servers) {
            try {
                nodes.put(server.name(), counts(cluster, server));
            } catch (KvException e) {
                // The node's row shows it as "away".
            }
        }
        return new Sample(System.nanoTime(), nodes, health(cluster), pendingMoves(cluster));
    }

    private static Map<String, Long> counts(ClusterClient cluster, Servers.Server server) {
        Map<String, Long> counts = new TreeMap<>();
        Request latency = Request.builder(Verb.INFO).argument("latency").build();
        Reply percentiles = cluster.sendChecked(latency, server.address());
        for (String name : List.of("p50-us", "p99-us", "max-us")) {
            counts.put(name, percentiles.longField(name, 0));
        }
        counts.putAll(Counters.of(cluster.sendChecked(Request.of(Verb.STATS), server.address())));
        return counts;
    }

    private static @Nullable String health(ClusterClient cluster) {
        try {
            return cluster.send(Request.of(Verb.STATUS)).field("health");
        } catch (KvException e) {
            return null;
        }
    }

    private static @Nullable PendingMoves pendingMoves(ClusterClient cluster) {
        try {
            Reply reply =
                    cluster.sendToCoordinator(PendingMoves.request("STATUS").build());
            return new PendingMoves(reply);
        } catch (KvException e) {
            return null;
        }
    }

    long count(String node, String name) {
        return nodes.getOrDefault(node, Map.of()).getOrDefault(name, 0L);
    }
}
