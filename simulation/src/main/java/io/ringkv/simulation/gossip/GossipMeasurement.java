package io.ringkv.simulation.gossip;

import io.ringkv.node.core.cluster.gossip.Gossip;
import io.ringkv.node.core.config.GossipSettings;
import io.ringkv.protocol.view.View;

import java.util.Locale;
import java.util.function.ToLongFunction;

/**
 * The cost and the speed of gossip, for one cluster size and one packet loss rate. The run has three phases: one node
 * gets a new view, the cluster idles, and a machine loses power.
 *
 * @param spreadSeconds the time until every node has the new view; -1 if that takes more than two minutes
 * @param messages the messages per node and second, including replies
 * @param bytes the bytes per node and second
 * @param falseSuspicions the number of suspicions against running nodes during the idle phase
 * @param suspectedSeconds the time until the first node suspects the dead one
 * @param knownSeconds the time until all nodes suspect it
 */
public record GossipMeasurement(
        int nodes,
        int lossPercent,
        double spreadSeconds,
        double messages,
        double bytes,
        long falseSuspicions,
        long seconds,
        double suspectedSeconds,
        double knownSeconds) {
    private static final long WARM_UP_SECONDS = 5;
    private static final long SECONDS_MAX = 120;
    private static final int HOUR = 3600;

    /** Returns the same result for the same seed. */
    public static GossipMeasurement measure(long seed, int size, int lossPercent, long seconds) {
        GossipCluster cluster = new GossipCluster(seed, size, lossPercent);
        cluster.seconds(WARM_UP_SECONDS);
        View newer = cluster.view(2);
        cluster.nodes().get(0).adopt(newer);
        double spread = cluster.secondsUntil(
                SECONDS_MAX,
                () -> cluster.nodes().stream()
                        .allMatch(node -> node.view().epoch() == newer.epoch()));
        long bytes = bytes(cluster);
        long sent = sum(cluster, Gossip::sent);
        long suspicions = sum(cluster, Gossip::suspicions);
        cluster.seconds(seconds);
        double nodeSeconds = (double) size * seconds;
        double messages = (sum(cluster, Gossip::sent) - sent) / nodeSeconds;
        double bytesSent = (bytes(cluster) - bytes) / nodeSeconds;
        long falseSuspicionCount = sum(cluster, Gossip::suspicions) - suspicions;
        GossipNode deadNode = cluster.nodes().get(size - 1);
        deadNode.powerCut();
        String id = GossipCluster.id(size);
        double first = cluster.secondsUntil(
                SECONDS_MAX,
                () -> cluster.nodes().stream()
                        .anyMatch(node -> node.running() && node.gossip().isSuspected(id)));
        double rest = cluster.secondsUntil(
                SECONDS_MAX,
                () -> cluster.nodes().stream()
                        .allMatch(node -> !node.running() || node.gossip().isSuspected(id)));
        return new GossipMeasurement(
                size,
                lossPercent,
                spread,
                messages,
                bytesSent,
                falseSuspicionCount,
                seconds,
                first,
                rest < 0 ? rest : first + rest);
    }

    private static long sum(GossipCluster cluster, ToLongFunction<Gossip> counter) {
        return cluster.nodes().stream()
                .map(GossipNode::gossip)
                .mapToLong(counter)
                .sum();
    }

    private static long bytes(GossipCluster cluster) {
        return cluster.nodes().stream().mapToLong(GossipNode::bytes).sum();
    }

    /** Returns the rate of the whole cluster. */
    public double falseSuspicionsPerHour() {
        return (double) falseSuspicions * HOUR / seconds;
    }

    @Override
    public String toString() {
        double rounds =
                spreadSeconds * GossipCluster.SECOND / GossipSettings.DEFAULT.intervalNanos();
        return String.format(
                Locale.ROOT,
                "%d nodes, %d %% of packets lost: a new view is everywhere after %.1f s (%.1f rounds);"
                        + " a node sends %.1f messages and %.0f bytes a second;"
                        + " %.0f false suspicions an hour (%d in %d s);"
                        + " a machine without power is suspected after %.1f s, by all after %.1f s",
                nodes,
                lossPercent,
                spreadSeconds,
                rounds,
                messages,
                bytes,
                falseSuspicionsPerHour(),
                falseSuspicions,
                seconds,
                suspectedSeconds,
                knownSeconds);
    }
}
