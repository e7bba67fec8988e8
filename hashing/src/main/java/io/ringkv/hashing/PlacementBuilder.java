package io.ringkv.hashing;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Computes one placement. It visits every slot once, and assigns it to the first members clockwise that still have
 * capacity. It holds the counts that the immutable {@link Placement} does not need.
 *
 * <p>A member that is skipped as primary stays a replica of the slot, so the bound on primaries moves no data. Limits are
 * relaxed rather than leave a slot without a replica that some member could hold: first load bounds, then zone quotas,
 * then region quotas, because a node slightly above its share costs less than a slot that is lost with one zone.
 */
final class PlacementBuilder {
    private static final int WITHIN_REGION_QUOTA = 4;
    private static final int WITHIN_ZONE_QUOTA = 2;
    private static final int HAS_CAPACITY = 1;

    private final Ring ring;
    private final Ring.Walk walk;
    private final FailureDomains regions;
    private final FailureDomains zones;
    private final int replicaCount;
    private final int[] primaryCapacity;
    private final int[] replicaCapacity;
    private final int[] chosenInRound;
    private final int[] chosenInRegion;
    private final int[] chosenInZone;

    PlacementBuilder(Ring ring, RingSettings settings) {
        this.ring = ring;
        walk = ring.new Walk();
        List<RingMember> members = ring.members();
        replicaCount = Math.min(settings.replicas(), members.size());
        regions = FailureDomains.regions(members, replicaCount);
        zones = FailureDomains.zones(members, replicaCount);
        primaryCapacity = new int[members.size()];
        replicaCapacity = new int[members.size()];
        chosenInRound = new int[members.size()];
        chosenInRegion = new int[regions.count()];
        chosenInZone = new int[zones.count()];
        FairShares shares = new FairShares(members, regions, replicaCount);
        for (int i = 0; i < primaryCapacity.length; i++) {
            primaryCapacity[i] = bound(shares.primaries(i), settings.loadBound());
            replicaCapacity[i] = bound(shares.replicas(i), settings.loadBound());
        }
    }

    /** Returns the replica set of each slot, its preferred primary first. */
    List<List<String>> replicaSets() {
        List<List<String>> sets = new ArrayList<>(Slots.COUNT);
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            sets.add(List.of());
        }
        for (int position = 0; position < Slots.COUNT && replicaCount > 0; position++) {
            int slot = SlotOrder.slotAt(position);
            sets.set(slot, place(slot, position + 1));
        }
        sets.addAll(new DatabasePlacement(ring.members()).place(sets));
        return List.copyOf(sets);
    }

    private List<String> place(int slot, int round) {
        Arrays.fill(chosenInRegion, 0);
        Arrays.fill(chosenInZone, 0);
        String[] chosen = new String[replicaCount];
        int primary = choosePrimary(slot);
        primaryCapacity[primary]--;
        chosen[0] = choose(primary, round);
        for (int i = 1; i < replicaCount; i++) {
            chosen[i] = choose(chooseReplica(slot, round), round);
        }
        return List.of(chosen);
    }

    private String choose(int member, int round) {
        chosenInRound[member] = round;
        chosenInRegion[regions.of(member)]++;
        chosenInZone[zones.of(member)]++;
        replicaCapacity[member]--;
        return ring.members().get(member).id();
    }

    private int choosePrimary(int slot) {
        walk.from(slot);
        int first = -1;
        for (int member = walk.next(); member >= 0; member = walk.next()) {
            if (primaryCapacity[member] > 0 && replicaCapacity[member] > 0) {
                return member;
            }
            // The primary capacities add up to more than all slots, so such a member always exists.
            first = first < 0 && primaryCapacity[member] > 0 ? member : first;
        }
        return first;
    }

    /** Returns the first member clockwise among those that keep the most important limits. */
    private int chooseReplica(int slot, int round) {
        walk.from(slot);
        int best = -1;
        int bestRank = -1;
        for (int member = walk.next(); member >= 0; member = walk.next()) {
            int rank = chosenInRound[member] == round ? -1 : rank(member);
            if (rank == WITHIN_REGION_QUOTA + WITHIN_ZONE_QUOTA + HAS_CAPACITY) {
                return member;
            }
            if (rank > bestRank) {
                best = member;
                bestRank = rank;
            }
        }
        return best;
    }

    private int rank(int member) {
        return (chosenInRegion[regions.of(member)] < regions.quota() ? WITHIN_REGION_QUOTA : 0)
                + (chosenInZone[zones.of(member)] < zones.quota() ? WITHIN_ZONE_QUOTA : 0)
                + (replicaCapacity[member] > 0 ? HAS_CAPACITY : 0);
    }

    private static int bound(double share, double loadBound) {
        return (int) Math.min(Slots.COUNT, Math.ceil(share * (1 + loadBound)));
    }
}
