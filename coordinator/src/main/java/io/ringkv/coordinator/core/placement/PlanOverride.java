package io.ringkv.coordinator.core.placement;

import io.ringkv.coordinator.core.metadata.RegistrationValidator;
import io.ringkv.hashing.RingMember;
import io.ringkv.hashing.Shards;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The what-if options of {@code REBALANCE PLAN} for one node: another weight or another zone. A node gets both only at
 * its start, so they can be planned but not changed by a request.
 */
public final class PlanOverride {
    private PlanOverride() {}

    public static boolean isGiven(Request request) {
        return request.has(Option.NODE) || request.has(Option.WEIGHT) || request.has(Option.ZONE);
    }

    /** Returns why the options are invalid; null if they are valid. */
    public static @Nullable String problem(Request request, List<RingMember> members) {
        if (!isGiven(request)) {
            return null;
        }
        String node = request.option(Option.NODE);
        if (node == null || !request.has(Option.WEIGHT) && !request.has(Option.ZONE)) {
            return "a plan for another weight or zone names the node and at least one of the two:"
                    + " REBALANCE --node=n2 --weight=2 PLAN";
        }
        return members.stream().anyMatch(member -> Shards.nodeOf(member.id()).equals(node))
                ? RegistrationValidator.zoneOrWeightProblem(request)
                : "there is no node " + node + " on the ring; kv nodes lists all";
    }

    /** Returns the members with the override applied. */
    public static List<RingMember> applyTo(List<RingMember> members, Request request) {
        return members.stream()
                .map(member -> Shards.nodeOf(member.id()).equals(request.option(Option.NODE))
                        ? overridden(member, request)
                        : member)
                .toList();
    }

    private static RingMember overridden(RingMember member, Request request) {
        String zone = request.option(Option.ZONE);
        return new RingMember(
                member.id(),
                (int) request.longOption(Option.WEIGHT, member.weight()),
                zone == null ? member.zone() : zone);
    }
}
