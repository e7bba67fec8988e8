package io.ringkv.hashing;

import java.util.List;

/**
 * The replica set of every slot, as a list of node ids with the preferred primary first. Immutable, with O(1) lookup.
 *
 * <p>{@link #compute} walks the {@link Ring} with bounded loads, after Mirrokni, Thorup and Zadimoghaddam ("Consistent
 * hashing with bounded loads"). Slots are visited in a fixed pseudo-random order. The walk skips a node that holds
 * {@code ceil((1 + loadBound) * its fair share)} of all replicas or, when choosing a primary, of all primaries. Each
 * slot always has min(replicas, nodes) distinct nodes. {@link DatabasePlacement} then gives databases 1–15 the replica
 * sets of some of these slots.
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
        return new Placement(
                ring.members(), settings, new PlacementBuilder(ring, settings).replicaSets());
    }

    /** Returns the nodes that hold a slot, its preferred primary first. */
    public List<String> replicasOf(int slot) {
        return replicaSets.get(Slots.check(slot, Slots.ALL));
    }

    /** Returns the members, ordered by id. */
    public List<RingMember> members() {
        return members;
    }

    public RingSettings settings() {
        return settings;
    }
}
