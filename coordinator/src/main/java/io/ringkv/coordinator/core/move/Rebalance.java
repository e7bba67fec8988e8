package io.ringkv.coordinator.core.move;

import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.metadata.Colocation;
import io.ringkv.coordinator.core.metadata.Decision;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.coordinator.core.metadata.Target;
import io.ringkv.coordinator.core.placement.PlacedSlots;
import io.ringkv.coordinator.core.placement.PlacementSummary;
import io.ringkv.coordinator.core.placement.Plan;
import io.ringkv.coordinator.core.placement.PlanOverride;
import io.ringkv.hashing.Locations;
import io.ringkv.hashing.RingMember;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.ColocatedSlots;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.function.LongSupplier;

/**
 * Handles {@code REBALANCE}, by which an operator plans, starts, throttles, pauses and cancels moves and follows their
 * progress.
 */
public final class Rebalance {
    private static final String NO_REGION = "none";

    private final Metadata metadata;
    private final NodeStates nodeStates;
    private final Moves moves;
    private final Colocator colocator;
    private final RingMembership ringMembership;
    private final LongSupplier now;

    public Rebalance(
            Metadata metadata,
            NodeStates nodeStates,
            Moves moves,
            Colocator colocator,
            RingMembership ringMembership,
            LongSupplier now) {
        this.metadata = metadata;
        this.nodeStates = nodeStates;
        this.moves = moves;
        this.ringMembership = ringMembership;
        this.colocator = colocator;
        this.now = now;
    }

    public Decision decide(Request request) {
        if (!metadata.view().formed()) {
            return RingMembership.NOT_FORMED;
        }
        Target target = metadata.target();
        if (request.has(Option.THROTTLE)) {
            target = target.withBytesPerSecond(request.longOption(Option.THROTTLE, 0));
        }
        String region = request.option(Option.PRIMARY_REGION);
        if (region != null) {
            String problem = regionProblem(region);
            if (problem != null) {
                return Decision.refused(problem);
            }
            target = target.withPrimaryRegion(hasRegion(region) ? region : "");
        }
        String mode = request.option(Option.COLOCATE);
        if (mode != null) {
            Colocation colocation = target.colocation().withMode(mode);
            if (colocation == null) {
                return Decision.refused("--colocate accepts auto, on and off, not " + mode);
            }
            target = target.withColocation(colocation);
        }
        return decide(request, target);
    }

    private Decision decide(Request request, Target target) {
        String action = request.argument(0).toUpperCase(Locale.ROOT);
        if (PlanOverride.isGiven(request) && !action.equals("PLAN")) {
            return Decision.refused(
                    "a weight and a zone are given to a node when it starts; --node,"
                            + " --weight and --zone apply only to PLAN, which shows what such a change would move");
        }
        if (request.has(Option.COLOCATE) && !action.equals("PLAN") && !action.equals("START")) {
            return Decision.refused("--colocate applies only to PLAN and START");
        }
        return switch (action) {
            case "PLAN" -> plan(request, target);
            case "STATUS" -> Decision.replyOnly(status());
            case "START" ->
                set(target.withMembers(ringMembership.ringMembers(now.getAsLong()))
                        .withMode(Target.Mode.RUNNING));
            case "RESUME" -> set(target.withMode(Target.Mode.RUNNING));
            case "PAUSE" -> set(target.withMode(Target.Mode.PAUSED));
            case "CANCEL" -> set(target.withMode(Target.Mode.CANCELLED));
            default ->
                Decision.refused(
                        "REBALANCE accepts PLAN, START, PAUSE, RESUME, CANCEL and STATUS, not "
                                + request.argument(0));
        };
    }

    private @Nullable String regionProblem(String region) {
        return hasRegion(region) || region.equals(NO_REGION)
                ? null
                : "no node is in the region " + region
                        + "; kv nodes shows them as REGION/ZONE, and " + NO_REGION
                        + " removes the preference";
    }

    private boolean hasRegion(String region) {
        return !region.isEmpty()
                && metadata.view().members().stream()
                        .anyMatch(member -> Locations.regionOf(member.zone()).equals(region));
    }

    private Decision set(Target target) {
        List<MetadataRecord> records = target.equals(metadata.target())
                ? List.of()
                : List.of(new MetadataRecord.TargetSet(target));
        return new Decision(records, Reply.ok());
    }

    /** Returns the moves that a decision would cause, and the resulting placement. Nothing is changed. */
    public Decision planned(Decision decision) {
        return decision.reply().isOk()
                ? Decision.replyOnly(plan(decision.reply(), decision.target(metadata.target())))
                : decision;
    }

    private Decision plan(Request request, Target target) {
        List<RingMember> ringMembers = ringMembership.ringMembers(now.getAsLong());
        String problem = PlanOverride.problem(request, ringMembers);
        return problem == null
                ? Decision.replyOnly(plan(
                        Reply.ok(), target.withMembers(PlanOverride.applyTo(ringMembers, request))))
                : Decision.refused(problem);
    }

    private Reply plan(Reply reply, Target target) {
        int virtualNodes = metadata.view().virtualNodes();
        PlacedSlots placed = PlacedSlots.compute(target, virtualNodes);
        Reply moves = planFor(placed, target.bytesPerSecond()).addedTo(reply, this::slotsNeeding);
        return new PlacementSummary(target.members(), placed, this::isDown)
                .addedTo(moves)
                .with("epoch", metadata.view().epoch());
    }

    private boolean isDown(String node) {
        Member member = metadata.view().member(node);
        return member != null && member.state() == MemberState.DOWN;
    }

    /** Returns the remaining work of moves in progress and of those that would start by themselves. */
    Reply status() {
        Target target = metadata.target();
        Reply status = planFor(moves.placed(), target.bytesPerSecond())
                .addedTo(Reply.ok(), this::slotsNeeding)
                .with("moves", target.mode().name().toLowerCase(Locale.ROOT))
                .with("throttle", target.bytesPerSecond())
                .with("colocate", target.colocation().mode())
                .with("colocated", ColocatedSlots.isComplete(metadata.view()) ? "yes" : "no")
                .with("cross-slot", metadata.catalog().settings().crossSlot().toString());
        String note = colocator.note();
        if (note != null) {
            status = status.with("colocation", note);
        }
        return target.primaryRegion().isEmpty()
                ? status
                : status.with("primary-region", target.primaryRegion());
    }

    private int slotsNeeding(String node) {
        return moves.slotsNeeding(node).size();
    }

    private Plan planFor(PlacedSlots placed, long bytesPerSecond) {
        return new Plan(
                metadata.view(), placed, bytesPerSecond, nodeStates.slotBytes(metadata.view()));
    }
}
