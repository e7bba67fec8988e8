package io.ringkv.coordinator.core.status;

import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.SlotState;
import io.ringkv.hashing.Shards;
import io.ringkv.model.cluster.Majority;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.SlotSet;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Handles {@code SAFE_TO_STOP node}: whether every slot would keep a majority without this node. This must hold for
 * every replica set that counts. The majority must be registered and in sync, and one of its members must reach the
 * others. The reply names the slots for which it does not hold.
 */
public final class SafeToStop {
    private final Metadata metadata;
    private final NodeStates nodeStates;

    public SafeToStop(Metadata metadata, NodeStates nodeStates) {
        this.metadata = metadata;
        this.nodeStates = nodeStates;
    }

    public Reply check(String id) {
        Member member = metadata.view().byNode().member(id);
        if (member == null) {
            return Reply.error(
                    ErrorCode.BAD_ARGUMENT,
                    "there is no node " + id + "; kv nodes lists all nodes");
        }
        SlotSet atRisk = atRisk(id);
        Reply reply = Reply.ok()
                .with("safe", atRisk.isEmpty() ? "yes" : "no")
                .with("slots", atRisk.size())
                .with("epoch", metadata.view().epoch());
        return atRisk.isEmpty()
                ? reply
                : reply.withBlock(atRisk.toString().getBytes(StandardCharsets.US_ASCII));
    }

    private SlotSet atRisk(String id) {
        SlotSet without = metadata.slotsWhere(state -> involves(state, id)
                && state.replicaSets().stream()
                        .anyMatch(replicaSet -> !hasMajority(replicaSet, id)));
        // A replica that is lagging in a slot counts there only after it has caught up.
        SlotSet lagging = SlotSet.NONE;
        for (Member other : metadata.view().members()) {
            if (!other.node().equals(id)) {
                SlotSet laggingSlots = nodeStates.of(other.id()).laggingSlots;
                lagging = lagging.union(laggingSlots.intersection(metadata.slotsWhere(
                        state -> involves(state, id) && involves(state, other.id()))));
            }
        }
        return without.union(lagging);
    }

    private boolean hasMajority(List<Disk> replicaSet, String without) {
        List<Disk> remaining = replicaSet.stream()
                .filter(voter -> !Shards.sameNode(voter.node(), without)
                        && nodeStates.isPresentAndIntact(metadata.view(), voter))
                .toList();
        int enough = Majority.of(replicaSet.size());
        return remaining.size() >= enough
                && remaining.stream()
                        .anyMatch(voter ->
                                nodeStates.connectedVoters(metadata.view(), remaining, voter.node())
                                        >= enough);
    }

    private static boolean involves(SlotState state, String id) {
        return state.replicaSets().stream().anyMatch(replicaSet -> isIn(replicaSet, id));
    }

    private static boolean isIn(List<Disk> replicaSet, String id) {
        return replicaSet.stream().anyMatch(voter -> Shards.sameNode(voter.node(), id));
    }
}
