package io.ringkv.hashing;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The replica set of every slot, as a list of node ids with the preferred primary first. Immutable, with O(1) lookup.
 *
 * <p>{@link #compute} walks the {@link Ring} with bounded loads, after Mirrokni, Thorup and Zadimoghaddam ("Consistent
 * hashing with bounded loads"). Slots are visited in a fixed pseudo-random order. The walk skips a node that holds
 * {@code ceil((1 + loadBound) * its fair share)} of all replicas or, when choosing a primary, of all primaries. Each
 * slot always has min(replicas, nodes) distinct nodes. {@link DatabasePlacement} then gives databases 1–15 the replica
 * sets of some of these slots. Slots are placed on nodes first and then on their {@link Shards}, so no node has two
 * replicas of a slot.
 */
public final class Placement {
    private final List<RingMember> members;
    private final RingSettings settings;
    private final List<List<String>> replicaSets;

    private Placement(
            List<RingMember> members, RingSettings settings, List<List<String>> replicaSets) {
        this.members = members;
        this.settings = settings;
        this.replicaSets = replicaSets;
    }

    /**
     * Computes the placement of these members, in any order. Without members every replica set is empty.
     *
     * @throws IllegalArgumentException if two members have the same id
     */
    public static Placement compute(List<RingMember> members, RingSettings settings) {
        Ring ring = Ring.of(members, settings);
        List<List<String>> nodes = new PlacementBuilder(ring, settings).replicaSets();
        boolean hasShards = members.stream().anyMatch(member -> Shards.indexOf(member.id()) > 0);
        return new Placement(
                ring.members(), settings, hasShards ? onShards(nodes, members) : nodes);
    }

    /**
     * Replaces each node by one of its shards. A shard gets a range of slots, so that nodes with equally many shards
     * replicate from shard to shard, and a turn's records go to few peers.
     */
    private static List<List<String>> onShards(List<List<String>> nodes, List<RingMember> members) {
        Map<String, List<String>> shardsOf = members.stream()
                .map(RingMember::id)
                .sorted(Comparator.comparingInt(Shards::indexOf))
                .collect(Collectors.groupingBy(Shards::nodeOf, TreeMap::new, Collectors.toList()));
        return IntStream.range(0, nodes.size())
                .mapToObj(slot -> nodes.get(slot).stream()
                        .map(node -> shardFor(slot, shardsOf.getOrDefault(node, List.of())))
                        .toList())
                .toList();
    }

    private static String shardFor(int slot, List<String> shards) {
        int database = Slots.databaseOf(slot);
        return shards.get(
                database == 0 ? slot * shards.size() / Slots.COUNT : database % shards.size());
    }

    /** Returns the same replica sets, each with its members in this region first. An empty name changes nothing. */
    public Placement preferring(String region) {
        if (region.isEmpty()) {
            return this;
        }
        Set<String> inRegion = members.stream()
                .filter(member -> Locations.regionOf(member.zone()).equals(region))
                .map(RingMember::id)
                .collect(Collectors.toCollection(TreeSet::new));
        Comparator<String> regionFirst =
                Comparator.comparing(id -> !inRegion.contains(Shards.nodeOf(id)));
        return new Placement(
                members,
                settings,
                replicaSets.stream()
                        .map(ids -> ids.stream().sorted(regionFirst).toList())
                        .toList());
    }

    /** Returns the placement in which every slot of database 0 has the replica set of the transaction log. */
    public Placement colocated() {
        return new Placement(
                members,
                settings,
                IntStream.range(0, Slots.ALL)
                        .mapToObj(slot ->
                                replicasOf(slot < Slots.COUNT ? Slots.TRANSACTION_LOG : slot))
                        .toList());
    }

    /** Returns the members that hold a slot, its preferred primary first. */
    public List<String> replicasOf(int slot) {
        return replicaSets.get(Slots.check(slot, Slots.ALL));
    }

    /** Returns the nodes, ordered by id. */
    public List<RingMember> members() {
        return members;
    }

    public RingSettings settings() {
        return settings;
    }
}
