package io.ringkv.hashing;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A node as placement sees it: its stable id, its relative share of the load, and its {@linkplain Locations location}.
 */
public record RingMember(String id, int weight, String zone) {
    /** A higher weight, with more virtual nodes, makes a ring slower but not fairer. */
    public static final int WEIGHT_MAX = 1000;

    public RingMember {
        if (id.isEmpty()) {
            throw new IllegalArgumentException("a ring member needs an id");
        }
        if (weight < 1 || weight > WEIGHT_MAX) {
            throw new IllegalArgumentException("weight " + weight + " of " + id + " is outside 1.."
                    + WEIGHT_MAX + "; drain a node instead of giving it 0");
        }
    }

    /** Returns the nodes that these shards belong to, ordered by id. A node's first shard gives its weight and zone. */
    public static List<RingMember> nodesOf(List<RingMember> shards) {
        Map<String, RingMember> nodes = new TreeMap<>();
        for (RingMember shard :
                shards.stream().sorted(Comparator.comparing(RingMember::id)).toList()) {
            nodes.computeIfAbsent(
                    Shards.nodeOf(shard.id),
                    node -> new RingMember(node, shard.weight, shard.zone));
        }
        return List.copyOf(nodes.values());
    }

    public static RingMember of(String id) {
        return new RingMember(id, 1, "");
    }
}
