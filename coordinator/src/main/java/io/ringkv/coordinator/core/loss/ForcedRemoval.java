package io.ringkv.coordinator.core.loss;

import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.metadata.Decision;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.coordinator.core.metadata.MetadataRecord.LossAccepted;
import io.ringkv.coordinator.core.metadata.Target;
import io.ringkv.coordinator.core.move.RingMembership;
import io.ringkv.hashing.Shards;
import io.ringkv.model.cluster.Majority;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Handles {@code REMOVE_NODE --force}, by which an operator confirms that a DOWN node and its disk will never return.
 * The node leaves like any other. Slots that thereby lose a majority of their stores continue with the surviving ones,
 * as after {@link LossAcceptance}. If another of a slot's stores is only temporarily down, the slot waits for it.
 */
public final class ForcedRemoval {
    private final Metadata metadata;
    private final NodeStates nodeStates;
    private final RingMembership ringMembership;
    private final LostMajorities lostMajorities;

    public ForcedRemoval(
            Metadata metadata,
            NodeStates nodeStates,
            RingMembership ringMembership,
            LostMajorities lostMajorities) {
        this.metadata = metadata;
        this.nodeStates = nodeStates;
        this.ringMembership = ringMembership;
        this.lostMajorities = lostMajorities;
    }

    /**
     * Removes the node. The reply, also for a plan, names the slots that may lose writes, grouped by their surviving
     * stores.
     */
    public Decision remove(long now, Request request) {
        String id = request.argument(0);
        Decision removal = ringMembership.remove(now, id, request.option(Option.DATA_ID));
        if (removal.records().isEmpty()) {
            return removal;
        }
        List<Member> shards = metadata.view().shardsOf(id);
        Optional<MemberState> notDown = shards.stream()
                .map(Member::state)
                .filter(state -> state != MemberState.DOWN)
                .findFirst();
        if (notDown.isPresent()) {
            return Decision.refused(
                    id + " is " + notDown.get() + ": only a node that is DOWN, and never"
                            + " comes back, can be removed by force. Without --force its data moves to the"
                            + " others first, and nothing is lost");
        }
        long epoch = metadata.view().epoch();
        if (!request.has(Option.PLAN) && request.longOption(Option.FORCE, 0) != epoch) {
            return Decision.refused(
                    "the epoch is " + epoch + ", not " + request.option(Option.FORCE)
                            + ": the cluster has changed; review the possible loss in a new plan, then repeat the request");
        }
        return forcedDecision(shards, removal);
    }

    private Decision forcedDecision(List<Member> shards, Decision removal) {
        View view = metadata.view();
        List<Disk> lostDisks = shards.stream().map(Member::disk).toList();
        Target target = removal.target(metadata.target());
        List<LossAccepted.ReplacementSlots> replacements = new ReplacementReplicaSets(
                        view, nodeStates, target, slot -> survivorsWithout(lostDisks, slot))
                .of(ready(lostDisks));
        List<MetadataRecord> records = new ArrayList<>();
        shards.forEach(
                shard -> records.add(new MetadataRecord.MemberRegistered(shard.withLostDisk())));
        records.addAll(removal.records());
        if (!replacements.isEmpty()) {
            records.add(new LossAccepted(replacements));
        }
        return new Decision(records, buildReply(replacements, waiting(lostDisks, replacements)));
    }

    private List<Disk> survivorsWithout(List<Disk> lostDisks, int slot) {
        return lostMajorities.survivors(slot).stream()
                .filter(voter -> !lostDisks.contains(voter))
                .toList();
    }

    /** Returns the slots that lose their majority with these stores and whose other stores are all present. */
    private SlotSet ready(List<Disk> lostDisks) {
        BitSet ready = new BitSet(SlotSet.SLOTS);
        lostMajorities
                .slotsWithout(lostDisks)
                .intersection(slotsCountingOn(lostDisks))
                .forEach(slot -> {
                    if (survivorsWithout(lostDisks, slot).stream()
                            .allMatch(voter -> nodeStates.isPresent(metadata.view(), voter))) {
                        ready.set(slot);
                    }
                });
        return SlotSet.of(ready);
    }

    /**
     * Returns the slots that have one of these disks in a current or prior replica set. Losses of other slots need a separate
     * decision.
     */
    private SlotSet slotsCountingOn(List<Disk> lostDisks) {
        return metadata.slotsWhere(state -> state.replicaSets().stream()
                .anyMatch(replicaSet -> !Collections.disjoint(replicaSet, lostDisks)));
    }

    /** Returns the slots that have no majority present and wait for stores that are down. */
    private SlotSet waiting(
            List<Disk> lostDisks, List<LossAccepted.ReplacementSlots> replacements) {
        View view = metadata.view();
        SlotSet waiting = metadata.slotsWhere(state -> state.replicaSets().stream()
                .anyMatch(replicaSet -> !Majority.of(
                        replicaSet,
                        voter -> !lostDisks.contains(voter) && nodeStates.isPresent(view, voter))));
        for (LossAccepted.ReplacementSlots replicaSet : replacements) {
            waiting = waiting.without(replicaSet.slots());
        }
        return waiting;
    }

    /**
     * The block has a line for each group of slots: the nodes with the surviving stores, {@code -} for none, and the
     * slots. The lost writes themselves are unknown, but the primaries have reported the sizes of the slots.
     */
    private Reply buildReply(List<LossAccepted.ReplacementSlots> replacements, SlotSet waiting) {
        Map<String, SlotSet> bySurvivors = new TreeMap<>();
        long[] slotBytes = nodeStates.slotBytes(metadata.view());
        long[] bytes = {0};
        int slots = 0;
        for (LossAccepted.ReplacementSlots replicaSet : replacements) {
            String survivors = replicaSet.replacement().survivors().stream()
                    .map(survivor -> Shards.nodeOf(survivor.node()))
                    .distinct()
                    .collect(Collectors.joining(","));
            bySurvivors.merge(
                    survivors.isEmpty() ? "-" : survivors, replicaSet.slots(), SlotSet::union);
            slots += replicaSet.slots().size();
            replicaSet.slots().forEach(slot -> bytes[0] += slotBytes[slot]);
        }
        StringBuilder block = new StringBuilder();
        bySurvivors.forEach((survivors, slotSet) ->
                block.append(survivors).append(' ').append(slotSet).append('\n'));
        return Reply.ok()
                .with("at-risk", slots)
                .with("at-risk-bytes", bytes[0])
                .with("waiting", waiting.size())
                .with("read", metadata.view().epoch())
                .withBlock(block.toString().getBytes(StandardCharsets.US_ASCII));
    }
}
