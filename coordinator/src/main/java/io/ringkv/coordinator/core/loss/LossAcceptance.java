package io.ringkv.coordinator.core.loss;

import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.metadata.Decision;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.MetadataRecord.LossAccepted;
import io.ringkv.hashing.Shards;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Handles {@code ACCEPT_LOSS}, by which an operator gives up stores that are gone. All surviving stores must be
 * present, and the next term recovery needs every one of them.
 */
public final class LossAcceptance {
    private final Metadata metadata;
    private final NodeStates nodeStates;
    private final LostMajorities lostMajorities;

    public LossAcceptance(Metadata metadata, NodeStates nodeStates, LostMajorities lostMajorities) {
        this.metadata = metadata;
        this.nodeStates = nodeStates;
        this.lostMajorities = lostMajorities;
    }

    public Decision accept(Request request) {
        String reason = refusalReason(request.argument(0));
        if (reason != null) {
            return Decision.refused(reason);
        }
        List<LossAccepted.ReplacementSlots> newSets = new ReplacementReplicaSets(
                        metadata.view(), nodeStates, metadata.target(), lostMajorities::survivors)
                .of(lostMajorities.slots());
        if (newSets.isEmpty()) {
            return Decision.refused("none of the nodes of these slots is UP; start them first");
        }
        int slots = newSets.stream().mapToInt(newSet -> newSet.slots().size()).sum();
        return new Decision(List.of(new LossAccepted(newSets)), Reply.ok().with("slots", slots));
    }

    /**
     * Returns why the loss cannot be accepted; null if it can. The request must name the epoch in which the operator
     * read the status.
     */
    private @Nullable String refusalReason(String epochArgument) {
        long epoch = metadata.view().epoch();
        if (lostMajorities.slots().isEmpty()) {
            return "no slot has lost a majority of its stores; there is nothing to accept";
        }
        if (!epochArgument.equals(Long.toString(epoch))) {
            return "the epoch is " + epoch + ", not " + epochArgument
                    + ": the cluster has changed; check STATUS again, then repeat the request with its epoch";
        }
        Set<String> absentNodes = absentNodes();
        return absentNodes.isEmpty()
                ? null
                : String.join(", ", absentNodes)
                        + " may still have the lost writes but is down: start it"
                        + " first; if its disk is lost as well, start it with an empty directory";
    }

    /** Returns the nodes of surviving stores that are down. */
    private Set<String> absentNodes() {
        View view = metadata.view();
        Set<String> absentNodes = new TreeSet<>();
        lostMajorities
                .slots()
                .forEach(slot -> lostMajorities.survivors(slot).stream()
                        .filter(voter -> !nodeStates.isPresent(view, voter))
                        .forEach(voter -> absentNodes.add(Shards.nodeOf(voter.node()))));
        return absentNodes;
    }
}
