package io.ringkv.coordinator.core.status;

import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.loss.LossReport;
import io.ringkv.coordinator.core.loss.LostMajorities;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.placement.InitialPlacement;
import io.ringkv.hashing.Ring;
import io.ringkv.hashing.Slots;
import io.ringkv.model.cluster.ViewReplies;
import io.ringkv.model.cluster.ViewStatus;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Handles queries about the health of the cluster and the placement of a key, with reasons. */
public final class ClusterStatus implements ViewStatus.LocalKnowledge {
    private static final String STALLED =
            "its process is stuck, most likely in a call to its disk; look at that disk";

    private final Metadata metadata;
    private final NodeStates nodeStates;
    private final LossReport lossReport;
    private final LostMajorities lostMajorities;
    private final SlowRecoveries recoveries;
    private final Supplier<List<Item>> unreachableCoordinators;
    private final BooleanSupplier isInGracePeriod;
    private final FailureForecast failureForecast;
    private BlockedRecoveries blockedRecoveries = BlockedRecoveries.NONE;
    private long countedVersion = -1;
    private @Nullable Ring ring;
    private long ringEpoch;

    /**
     * @param unreachableCoordinators returns a reason for each unreachable coordinator
     * @param isInGracePeriod whether this coordinator leads but has not had the time to hear from all live nodes
     */
    public ClusterStatus(
            Metadata metadata,
            NodeStates nodeStates,
            LossReport lossReport,
            LostMajorities lostMajorities,
            SlowRecoveries recoveries,
            Supplier<List<Item>> unreachableCoordinators,
            BooleanSupplier isInGracePeriod) {
        this.metadata = metadata;
        this.nodeStates = nodeStates;
        this.lossReport = lossReport;
        this.lostMajorities = lostMajorities;
        this.recoveries = recoveries;
        this.unreachableCoordinators = unreachableCoordinators;
        this.isInGracePeriod = isInGracePeriod;
        this.failureForecast = new FailureForecast(metadata, nodeStates);
    }

    /**
     * Builds the reply to {@code STATUS} from the view, the heartbeats and the losses that no operator has
     * acknowledged.
     */
    public Reply status() {
        return lossReport.addedTo(lostMajorities.addedTo(health()));
    }

    private Reply health() {
        if (countedVersion != metadata.version()) {
            countedVersion = metadata.version();
            blockedRecoveries = BlockedRecoveries.of(metadata);
        }
        return ViewStatus.of(metadata.view(), this);
    }

    /**
     * Whether the member counts as reachable. The log may say UP of a node that has not registered with this leader.
     * Shortly after an election, that is normal.
     */
    @Override
    public boolean reaches(Member member) {
        return isRegistered(member) || isInGracePeriod.getAsBoolean();
    }

    @Override
    public SlotSet suspectSlotsOf(Member member, View.AssignedSlots assigned) {
        return nodeStates.suspectSlots(member, assigned);
    }

    @Override
    public boolean canServe(Assignment assignment) {
        return nodeStates.reachesMajority(
                metadata.view(), assignment.voters(), assignment.primary());
    }

    private boolean isRegistered(Member member) {
        return nodeStates.of(member.id()).isRegistered(member.incarnation());
    }

    @Override
    public @Nullable String problemOf(Member member) {
        NodeStates.Node node = nodeStates.of(member.id());
        if (node.notAdmittedReason != null) {
            return node.notAdmittedReason;
        }
        if (member.state() == MemberState.DOWN) {
            // Its last report is outdated.
            return null;
        }
        if (member.isUp() && !isRegistered(member)) {
            return unregisteredText();
        }
        if (node.stalled) {
            return STALLED;
        }
        if (node.unhealthyReason != null) {
            return unhealthyText(node.unhealthyReason);
        }
        if (node.unconnectedPeers.hasAny()) {
            return "has no connection to " + node.unconnectedPeers
                    + ", though each of them is UP; look at the network between them";
        }
        return node.isCatchingUp() && followsGroup(member)
                ? "its replica of database 0 is catching up; keep the other nodes running until it has"
                : recoveringText(recoveries.overdueSlots(member.id()));
    }

    private boolean followsGroup(Member member) {
        View view = metadata.view();
        Assignment log = view.assignment(Slots.TRANSACTION_LOG);
        return view.group().exists()
                && log != null
                && log.voter(member.id()) != null
                && !log.primary().equals(member.id());
    }

    private String unregisteredText() {
        if (nodeStates.isolated()) {
            return "has sent no heartbeat for a while, nor has any other node: this coordinator may be cut"
                    + " off from them, and they may still be serving";
        }
        return isInGracePeriod.getAsBoolean()
                ? "was UP when this coordinator began to lead, a moment ago, and has not been"
                        + " heard yet"
                : "is not connected to this coordinator; it will be declared DOWN unless it reconnects";
    }

    @Override
    public List<Item> otherReasons() {
        List<Item> reasons = new ArrayList<>();
        if (!blockedRecoveries.nodes().isEmpty()) {
            reasons.add(Item.of("REASON")
                    .with("slots", blockedRecoveries.slots())
                    .withText("their failover needs stores that are down: "
                            + String.join(", ", blockedRecoveries.nodes()) + "; start them"));
        }
        if (groupAwaitsReplica()) {
            reasons.add(
                    Item.of("REASON")
                            .with("slots", metadata.view().groupSlots().size())
                            .withText(
                                    "database 0 waits for its old primary, which failed while a replica was catching up; start the nodes that are down"));
        }
        reasons.addAll(unreachableCoordinators.get());
        return reasons;
    }

    private boolean groupAwaitsReplica() {
        Member primary = metadata.view().primaryOf(Slots.TRANSACTION_LOG);
        return primary != null && primary.isUp() && nodeStates.of(primary.id()).awaitsReplica;
    }

    @Override
    public int blockedSlots() {
        return Math.max(
                blockedRecoveries.slots(),
                groupAwaitsReplica() ? metadata.view().groupSlots().size() : 0);
    }

    private static @Nullable String recoveringText(int slots) {
        return slots == 0 ? null : "it is taking over " + slots + " slots; requests to them wait";
    }

    private static String unhealthyText(String reason) {
        return switch (reason) {
            case "disk-full" -> "its store is full; puts to its slots are refused";
            case "leaving" -> "it is stopping, and hands its slots over";
            default -> "it reports that it is " + reason;
        };
    }

    /** Returns the ring, which is computed once for each view. */
    private Ring ring(View view) {
        Ring known = ring;
        if (known == null || ringEpoch != view.epoch()) {
            known = Ring.of(metadata.target().members(), InitialPlacement.settings(view));
            ring = known;
            ringEpoch = view.epoch();
        }
        return known;
    }

    /**
     * Handles {@code EXPLAIN key}. Only the leader can add the effects of a failure of each replica to {@link #placement}.
     */
    public Reply explain(Request request) {
        Reply reply = placement(request);
        if (reply.isOk()) {
            for (Item item : failureForecast.of(request.slot())) {
                reply = reply.withItem(item);
            }
        }
        return reply;
    }

    /**
     * Returns a key's slot, its replicas, and the steps on the ring that led to them. The log alone suffices for this.
     */
    public Reply placement(Request request) {
        View view = metadata.view();
        int slot = request.slot();
        Reply reply = ViewReplies.nodesFor(view, slot);
        Assignment assignment = view.assignment(slot);
        if (assignment == null) {
            return reply;
        }
        for (Ring.VirtualNode step : ring(view).walk(slot)) {
            reply = reply.withItem(Item.of("WALK", step.node())
                    .with("token", Long.toHexString(step.token()))
                    .with("virtual", step.index()));
        }
        return reply.with("term", assignment.term());
    }
}
