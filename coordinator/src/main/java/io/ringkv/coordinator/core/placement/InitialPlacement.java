package io.ringkv.coordinator.core.placement;

import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.coordinator.core.metadata.Target;
import io.ringkv.hashing.RingSettings;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Turns a placement into records when the cluster forms, or forms again while it has no data. */
public final class InitialPlacement {
    static final double LOAD_BOUND = 0.10;

    private InitialPlacement() {}

    public static RingSettings settings(View view) {
        return new RingSettings(view.replicas(), view.virtualNodes(), LOAD_BOUND);
    }

    /** Assigns these slots to the given nodes. */
    public static MetadataRecord assign(
            View view, List<Member> nodes, SlotSet slots, boolean isColocated) {
        PlacedSlots placed = PlacedSlots.compute(
                Target.ringMembers(nodes), view.replicas(), view.virtualNodes(), isColocated);
        Map<String, String> dataIds = new LinkedHashMap<>();
        nodes.forEach(node -> dataIds.put(node.id(), node.dataId()));
        List<MetadataRecord.SlotsAssigned.ReplicaSetSlots> groups = new ArrayList<>();
        placed.grouped(slots).forEach((ids, slotSet) -> {
            List<Disk> voters = ids.stream()
                    .map(id -> new Disk(id, dataIds.getOrDefault(id, "")))
                    .toList();
            groups.add(new MetadataRecord.SlotsAssigned.ReplicaSetSlots(
                    voters, voters.get(0).node(), slotSet));
        });
        return new MetadataRecord.SlotsAssigned(groups);
    }
}
