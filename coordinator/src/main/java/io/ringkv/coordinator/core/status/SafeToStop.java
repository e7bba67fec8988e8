package io.ringkv.coordinator.core.status;

import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.SlotState;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Majority;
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

    public Reply answer(String id) {
        Member member = metadata.view().member(id);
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
        SlotSet without = metadata.where(state -> names(state, id)
                && state.replicaSets().stream().anyMatch(list -> !hasMajority(list, id)));
        // A replica that is lagging in a slot counts there only after it has caught up.
        SlotSet late = SlotSet.NONE;
        for (Member other : metadata.view().members()) {
            if (!other.id().equals(id)) {
                SlotSet behind = nodeStates.of(other.id()).laggingSlots;
                late = late.union(behind.intersection(
                        metadata.where(state -> names(state, id) && names(state, other.id()))));
            }
        }
        return without.union(late);
    }

    private boolean hasMajority(List<Disk> list, String without) {
        List<Disk> left = list.stream()
                .filter(voter ->
                        !voter.node().equals(without) && nodeStates.isPresentAndIntact(metadata.view(), voter))
                .toList();
        int enough = Majority.of(list.size());
        return left.size() >= enough
                && left.stream()
                        .anyMatch(voter ->
                                nodeStates.connectedVoters(metadata.view(), left, voter.node()) >= enough);
    }

    private static boolean names(SlotState state, String id) {
        return state.replicaSets().stream().anyMatch(list -> isIn(list, id));
    }

    private static boolean isIn(List<Disk> list, String id) {
        return list.stream().anyMatch(voter -> voter.node().equals(id));
    }
}
