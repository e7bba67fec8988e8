package io.ringkv.coordinator.core.status;

import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.SlotHistory;
import io.ringkv.hashing.Shards;
import io.ringkv.model.cluster.Majority;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.TermReplicaSet;
import io.ringkv.protocol.view.View;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Term recoveries that cannot finish. Their slots have a primary and a majority of the current replica set, but no
 * majority of an earlier set that still counts (rule T1).
 *
 * @param nodes missing nodes of those sets that may return with the data; nodes with a lost disk cannot
 */
public record BlockedRecoveries(int slots, Set<String> nodes) {
    static final BlockedRecoveries NONE = new BlockedRecoveries(0, new TreeSet<>());

    public static BlockedRecoveries of(Metadata metadata) {
        int slots = 0;
        Set<String> nodes = new TreeSet<>();
        View view = metadata.view();
        for (int slot = 0; slot < SlotSet.SLOTS; slot++) {
            Assignment assignment = view.assignment(slot);
            if (assignment != null && metadata.history(slot).active() < assignment.term()) {
                Set<Disk> missing = missing(view, metadata.history(slot), assignment.voters());
                slots += missing.isEmpty() ? 0 : 1;
                missing.stream()
                        .filter(voter -> view.holder(voter) != null)
                        .map(voter -> Shards.nodeOf(voter.node()))
                        .forEach(nodes::add);
            }
        }
        return new BlockedRecoveries(slots, nodes);
    }

    private static Set<Disk> missing(View view, SlotHistory history, List<Disk> voters) {
        Set<Disk> missing = new LinkedHashSet<>();
        if (Majority.of(voters, view::isUp)) {
            for (TermReplicaSet replicaSet : history.othersThan(voters)) {
                if (!Majority.of(replicaSet.voters(), view::isUp)) {
                    replicaSet.voters().stream()
                            .filter(voter -> !view.isUp(voter))
                            .forEach(missing::add);
                }
            }
        }
        return missing;
    }
}
