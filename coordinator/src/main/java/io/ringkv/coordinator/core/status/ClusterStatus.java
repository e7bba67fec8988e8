package io.ringkv.coordinator.core.status;

import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.loss.LossReport;
import io.ringkv.coordinator.core.loss.LostMajorities;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.placement.InitialPlacement;
import io.ringkv.hashing.Ring;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewReplies;
import io.ringkv.protocol.view.ViewStatus;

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
    private final LossReport losses;
    private final LostMajorities lost;
    private final TakeOvers takeOvers;
    private final Supplier<List<Item>> coordinatorsAway;
    private final BooleanSupplier hasJustBegun;
    private final Survival survival;
    private BlockedTakeOvers blockedTakeOvers = BlockedTakeOvers.NOTHING;
    private long countedVersion = -1;
    private @Nullable Ring ring;
    private long ringEpoch;

    /**
     * @param coordinatorsAway returns a reason for each unreachable coordinator
     * @param hasJustBegun whether this coordinator leads but has not had the time to hear from all live nodes
     */
    public ClusterStatus(
            Metadata metadata,
            NodeStates nodeStates,
            LossReport losses,
            LostMajorities lost,
            TakeOvers takeOvers,
            Supplier<List<Item>> coordinatorsAway,
            BooleanSupplier hasJustBegun) {
        this.metadata = metadata;
        this.nodeStates = nodeStates;
        this.losses = losses;
        this.lost = lost;
        this.takeOvers = takeOvers;
        this.coordinatorsAway = coordinatorsAway;
        this.hasJustBegun = hasJustBegun;
        this.survival = new Survival(metadata, nodeStates);
    }

    /**
     * Builds the reply to {@code STATUS} from the view, the heartbeats and the losses that no operator has
     * acknowledged.
     */
    public Reply status() {
        return losses.addedTo(lost.addedTo(health()));
    }

    private Reply health() {
        if (countedVersion != metadata.version()) {
            countedVersion = metadata.version();
            blockedTakeOvers = BlockedTakeOvers.of(metadata);
        }
        return ViewStatus.of(metadata.view(), this);
    }

    /**
     * Whether the member counts as reachable. The log may say UP of a node that has not registered with this leader.
     * Shortly after an election, that is normal.
     */
    @Override
    public boolean reaches(Member member) {
        return isHeard(member) || hasJustBegun.getAsBoolean();
    }

    @Override
    public SlotSet doubted(Member member, View.Share share) {
        return nodeStates.suspectSlots(member, share);
    }

    @Override
    public boolean canServe(Assignment assignment) {
        return nodeStates.reachesMajority(
                metadata.view(), assignment.voters(), assignment.primary());
    }

    private boolean isHeard(Member member) {
        return nodeStates.of(member.id()).isRegistered(member.incarnation());
    }

    @Override
    public @Nullable String about(Member member) {
        NodeStates.Node node = nodeStates.of(member.id());
        if (node.notAdmittedReason != null) {
            return node.notAdmittedReason;
        }
        if (member.state() == MemberState.DOWN) {
            // Its last report is outdated.
            return null;
        }
        if (member.isUp() && !isHeard(member)) {
            return unheard();
        }
        if (node.stalled()) {
            return STALLED;
        }
        if (node.unhealthyReason != null) {
            return ailment(node.unhealthyReason);
        }
        return node.unconnectedPeers.hasAny()
                ? "has no connection to " + node.unconnectedPeers
                        + ", though each of them is UP; look at the network between them"
                : underWay(takeOvers.lasting(member.id()));
    }

    private String unheard() {
        if (nodeStates.isolated()) {
            return "has sent no heartbeat for a while, nor has any other node: this coordinator may be cut"
                    + " off from them, and they may serve";
        }
        return hasJustBegun.getAsBoolean()
                ? "was UP when this coordinator began to lead, a moment ago, and has not been"
                        + " heard yet"
                : "is not connected to this coordinator; it is DOWN if it stays so";
    }

    @Override
    public List<Item> otherReasons() {
        List<Item> more = new ArrayList<>();
        if (!blockedTakeOvers.nodes().isEmpty()) {
            more.add(Item.of("REASON")
                    .with("slots", blockedTakeOvers.slots())
                    .withText("their failover needs stores that are away: "
                            + String.join(", ", blockedTakeOvers.nodes()) + "; start them"));
        }
        more.addAll(coordinatorsAway.get());
        return more;
    }

    @Override
    public int blockedSlots() {
        return blockedTakeOvers.slots();
    }

    private static @Nullable String underWay(int slots) {
        return slots == 0 ? null : "it is taking over " + slots + " slots; requests to them wait";
    }

    private static String ailment(String sick) {
        return switch (sick) {
            case "disk-full" -> "its store is full; puts to its slots are refused";
            case "leaving" -> "it is stopping, and hands its slots over";
            default -> "it says that it is " + sick;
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
     * Handles {@code EXPLAIN key}. Only the leader can add the effects of a failure of each replica to {@link #place}.
     */
    public Reply explain(Request request) {
        Reply reply = place(request);
        if (reply.isOk()) {
            for (Item item : survival.of(request.slot())) {
                reply = reply.withItem(item);
            }
        }
        return reply;
    }

    /**
     * Returns a key's slot, its replicas, and the steps on the ring that led to them. The log alone suffices for this.
     */
    public Reply place(Request request) {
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
