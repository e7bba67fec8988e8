package io.ringkv.node.core.config;

/**
 * How often a node gossips, and with how many peers. The cost of gossip per node depends on these two settings and not
 * on the cluster size.
 *
 * @param intervalNanos time between two rounds
 * @param fanout peers contacted in each round
 */
public record GossipSettings(long intervalNanos, int fanout) {
    public static final GossipSettings DEFAULT = new GossipSettings(1_000_000_000L, 3);
}
