package io.ringkv.hashing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Places databases 1–15, which are one slot each. A database may be much larger than other slots, so no node is the
 * preferred primary of more databases than its share by weight, rounded up. Each database starts its search at its own
 * slot of database 0, so a new node moves few of them.
 */
final class DatabasePlacement {
    private static final int DATABASES = Slots.ALL - Slots.COUNT;

    private final Map<String, Integer> primaryQuota = new LinkedHashMap<>();

    DatabasePlacement(List<RingMember> members) {
        int totalWeight = members.stream().mapToInt(RingMember::weight).sum();
        for (RingMember member : members) {
            primaryQuota.put(
                    member.id(), (DATABASES * member.weight() + totalWeight - 1) / totalWeight);
        }
    }

    /**
     * Returns the replica set of each database, the preferred primary first.
     *
     * @param replicaSets the replica set of each slot of database 0
     */
    List<List<String>> place(List<List<String>> replicaSets) {
        List<List<String>> placed = new ArrayList<>(DATABASES);
        for (int i = 0; i < DATABASES; i++) {
            placed.add(nextFrom(i * (Slots.COUNT / Slots.DATABASES), replicaSets));
        }
        return placed;
    }

    private List<String> nextFrom(int first, List<List<String>> replicaSets) {
        for (int i = 0; i < Slots.COUNT; i++) {
            List<String> nodes = replicaSets.get((first + i) % Slots.COUNT);
            int left = nodes.isEmpty() ? 0 : primaryQuota.getOrDefault(nodes.get(0), 0);
            if (left > 0) {
                primaryQuota.put(nodes.get(0), left - 1);
                return nodes;
            }
        }
        return replicaSets.get(first);
    }
}
