package io.ringkv.coordinator.core.placement;

import io.ringkv.hashing.RingMember;
import io.ringkv.hashing.Shards;
import io.ringkv.model.cluster.Majority;
import io.ringkv.protocol.Reply;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Describes a placement: how even it is, whether replicas of a slot share a zone, and how many more nodes may fail
 * before a slot is blocked. Nodes that are down now are assumed to stay down.
 */
public final class PlacementSummary {
    private final List<RingMember> members;
    private final Map<String, String> zones = new TreeMap<>();
    private final Map<String, Integer> primaries = new TreeMap<>();
    private int slotsInOneZone;
    private int failuresTolerated = Integer.MAX_VALUE;

    /** @param isDown whether a node cannot serve now */
    public PlacementSummary(List<RingMember> shards, PlacedSlots placed, Predicate<String> isDown) {
        this.members = RingMember.nodesOf(shards);
        members.forEach(member -> {
            zones.put(member.id(), member.zone());
            primaries.put(member.id(), 0);
        });
        long zoneCount = zones.values().stream().distinct().count();
        placed.all().forEach((nodes, slots) -> {
            long distinct = nodes.stream()
                    .map(Shards::nodeOf)
                    .map(zones::get)
                    .distinct()
                    .count();
            slotsInOneZone += distinct < Math.min(zoneCount, nodes.size()) ? slots.size() : 0;
            int upCount = (int) nodes.stream().filter(isDown.negate()).count();
            failuresTolerated = Math.min(failuresTolerated, upCount - Majority.of(nodes.size()));
            primaries.merge(Shards.nodeOf(nodes.get(0)), slots.size(), Integer::sum);
        });
    }

    /**
     * Adds the summary to a reply. {@code balance} is the load of the busiest primary relative to its weight;
     * {@code survives} counts nodes.
     */
    public Reply addedTo(Reply reply) {
        int survives = primaries.isEmpty() ? 0 : Math.max(0, failuresTolerated);
        return reply.with("balance", String.format(Locale.ROOT, "%.2f", balance()))
                .with("same-zone", slotsInOneZone)
                .with("survives", survives);
    }

    private double balance() {
        double slots = primaries.values().stream().mapToInt(Integer::intValue).sum();
        double weight = members.stream().mapToInt(RingMember::weight).sum();
        return members.stream()
                .mapToDouble(member ->
                        primaries.getOrDefault(member.id(), 0) / slots * weight / member.weight())
                .max()
                .orElse(0);
    }
}
