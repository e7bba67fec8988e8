package io.ringkv.hashing;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Which members fail together, and how many replicas of one slot such a domain may hold. This quota is the replica count
 * divided by the number of domains, rounded up. With as many domains as replicas it is one. With fewer it is the spread
 * that loses the least when a domain fails.
 */
final class FailureDomains {
    private final int[] domainOf;
    private final List<List<Integer>> membersOf = new ArrayList<>();
    private final int quota;

    /** @param nameOf maps a location to its domain; a member without one is a domain of its own */
    private FailureDomains(List<RingMember> members, int replicas, UnaryOperator<String> nameOf) {
        domainOf = new int[members.size()];
        TreeMap<String, Integer> indexes = new TreeMap<>();
        for (int i = 0; i < domainOf.length; i++) {
            String name = nameOf.apply(members.get(i).zone());
            domainOf[i] = name.isEmpty()
                    ? membersOf.size()
                    : indexes.computeIfAbsent(name, absent -> membersOf.size());
            if (domainOf[i] == membersOf.size()) {
                membersOf.add(new ArrayList<>());
            }
            membersOf.get(domainOf[i]).add(i);
        }
        quota = domainOf.length == 0 ? 0 : (replicas + membersOf.size() - 1) / membersOf.size();
    }

    static FailureDomains zones(List<RingMember> members, int replicas) {
        return new FailureDomains(
                members, replicas, location -> Locations.hasZone(location) ? location : "");
    }

    /** A zone without a region is a region of its own. */
    static FailureDomains regions(List<RingMember> members, int replicas) {
        return new FailureDomains(members, replicas, location -> {
            String region = Locations.regionOf(location);
            return region.isEmpty() ? location : Locations.of(region, "");
        });
    }

    int count() {
        return membersOf.size();
    }

    int of(int member) {
        return domainOf[member];
    }

    List<Integer> membersOf(int domain) {
        return membersOf.get(domain);
    }

    /** Returns the maximum number of a slot's replicas in one domain, provided that the others have enough nodes. */
    int quota() {
        return quota;
    }
}
