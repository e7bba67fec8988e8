package io.ringkv.coordinator.core.status;

import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.liveness.PrimarySelector;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.hashing.Shards;
import io.ringkv.model.cluster.Majority;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Predicts the effect of each node's failure on one slot: the next primary and the number of further failures that the
 * slot survives, or the nodes for which it would wait. {@code EXPLAIN} shows this, and no decision depends on it.
 */
final class FailureForecast {
    private final Metadata metadata;
    private final NodeStates nodeStates;
    private final PrimarySelector selector;

    FailureForecast(Metadata metadata, NodeStates nodeStates) {
        this.metadata = metadata;
        this.nodeStates = nodeStates;
        this.selector = new PrimarySelector(nodeStates);
    }

    /** Returns an item for each node in any replica set of the slot. */
    List<Item> of(int slot) {
        Set<String> nodes = new LinkedHashSet<>();
        metadata.replicaSets(slot)
                .forEach(replicaSet ->
                        replicaSet.forEach(voter -> nodes.add(Shards.nodeOf(voter.node()))));
        return nodes.stream().map(node -> without(slot, node)).toList();
    }

    private Item without(int slot, String node) {
        int furtherFailures = Integer.MAX_VALUE;
        Set<String> awaited = new LinkedHashSet<>();
        for (List<Disk> replicaSet : metadata.replicaSets(slot)) {
            List<String> missing = new ArrayList<>();
            for (Disk voter : replicaSet) {
                if (Shards.sameNode(voter.node(), node) || !counts(slot, voter)) {
                    missing.add(Shards.nodeOf(voter.node()));
                }
            }
            int spare = replicaSet.size() - missing.size() - Majority.of(replicaSet.size());
            furtherFailures = Math.min(furtherFailures, spare);
            awaited.addAll(spare < 0 ? missing : List.of());
        }
        Item item = Item.of("IF_DIES", node);
        return furtherFailures < 0
                ? item.with("awaits", String.join(",", awaited))
                : item.with("primary", Shards.nodeOf(nextPrimary(slot, node)))
                        .with("more", furtherFailures);
    }

    private boolean counts(int slot, Disk voter) {
        return nodeStates.isPresentAndIntact(metadata.view(), voter)
                && !nodeStates.of(voter.node()).laggingSlots.contains(slot);
    }

    /** Returns the next primary as a failover would choose it. A primary that is not affected stays. */
    private String nextPrimary(int slot, String node) {
        View view = metadata.view();
        SlotSet only = SlotSet.parse(Integer.toString(slot));
        return selector
                .successors(
                        view,
                        share -> Shards.sameNode(share.assignment().primary(), node)
                                ? share.slots().intersection(only)
                                : SlotSet.NONE,
                        (assignment, id) -> !Shards.sameNode(id, node),
                        false)
                .stream()
                .map(record -> (MetadataRecord.PrimariesChanged) record)
                .map(changed -> changed.newPrimaries().get(0).node())
                .findFirst()
                .orElseGet(() -> primary(view, slot));
    }

    private static String primary(View view, int slot) {
        Assignment assignment = view.assignment(slot);
        return assignment == null ? "-" : assignment.primary();
    }
}
