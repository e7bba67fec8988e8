package io.ringkv.redis.server;

import io.ringkv.hashing.Slots;
import io.ringkv.redis.server.ClusterNodes.Node;
import io.ringkv.redis.server.ClusterNodes.Range;
import io.ringkv.redis.wire.RespWriter;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The replies of {@code CLUSTER}, in the format of Redis. Clients expect one role for each node, so a node that is the
 * primary of some slots is not reported as a replica of others.
 */
final class ClusterReplies {
    private ClusterReplies() {}

    static void slots(ClusterNodes cluster, RespWriter out) {
        SortedMap<Range, Node> servers = new TreeMap<>(Comparator.comparingInt(Range::from));
        for (Node node : cluster.all()) {
            node.slots().forEach(range -> servers.put(range, node));
        }
        out.array(servers.size());
        servers.forEach((range, node) -> {
            List<Node> shard = cluster.withReplicas(node);
            out.array(2L + shard.size());
            out.integer(range.from());
            out.integer(range.to());
            for (Node each : shard) {
                out.array(4);
                out.bulk(each.host());
                out.integer(each.port());
                out.bulk(each.id());
                out.map(0);
            }
        });
    }

    static void shards(ClusterNodes cluster, RespWriter out) {
        List<Node> primaries =
                cluster.all().stream().filter(node -> node.primary() == null).toList();
        out.array(primaries.size());
        for (Node node : primaries) {
            out.map(2);
            out.bulk("slots");
            out.array(2L * node.slots().size());
            for (Range range : node.slots()) {
                out.integer(range.from());
                out.integer(range.to());
            }
            out.bulk("nodes");
            List<Node> shard = cluster.withReplicas(node);
            out.array(shard.size());
            shard.forEach(each -> describe(each, out));
        }
    }

    private static void describe(Node node, RespWriter out) {
        out.map(7);
        out.bulk("id");
        out.bulk(node.id());
        out.bulk("port");
        out.integer(node.port());
        out.bulk("ip");
        out.bulk(node.host());
        out.bulk("endpoint");
        out.bulk(node.host());
        out.bulk("role");
        out.bulk(node.primary() == null ? "master" : "replica");
        out.bulk("replication-offset");
        out.integer(0);
        out.bulk("health");
        out.bulk(node.isUp() ? "online" : "fail");
    }

    static String nodes(ClusterNodes cluster) {
        StringBuilder text = new StringBuilder();
        for (Node node : cluster.all()) {
            text.append(node.id()).append(' ').append(node.host()).append(':').append(node.port());
            text.append('@').append(node.nodePort()).append(' ');
            text.append(node.isSelf() ? "myself," : "")
                    .append(node.primary() == null ? "master" : "slave");
            text.append(node.isUp() ? "" : ",fail").append(' ');
            text.append(Objects.requireNonNullElse(node.primary(), "-"))
                    .append(" 0 0 ")
                    .append(cluster.epoch());
            text.append(node.isUp() ? " connected" : " disconnected");
            for (Range range : node.slots()) {
                text.append(' ').append(range.from());
                text.append(range.size() == 1 ? "" : "-" + range.to());
            }
            text.append('\n');
        }
        return text.toString();
    }

    static String info(ClusterNodes cluster) {
        int assigned = cluster.all().stream().mapToInt(Node::slotCount).sum();
        int served = cluster.all().stream()
                .filter(Node::isUp)
                .mapToInt(Node::slotCount)
                .sum();
        long primaries =
                cluster.all().stream().filter(node -> node.slotCount() > 0).count();
        return String.join(
                "\r\n",
                "cluster_state:" + (served == Slots.COUNT ? "ok" : "fail"),
                "cluster_slots_assigned:" + assigned,
                "cluster_slots_ok:" + served,
                "cluster_slots_pfail:0",
                "cluster_slots_fail:" + (assigned - served),
                "cluster_known_nodes:" + cluster.all().size(),
                "cluster_size:" + primaries,
                "cluster_current_epoch:" + cluster.epoch(),
                "cluster_my_epoch:" + cluster.epoch(),
                "");
    }
}
