package io.ringkv.coordinator.core.loss;

import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.model.cluster.Majority;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.SlotSet;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Finds the slots that have permanently lost a majority of their stores, because their nodes returned with other disks.
 * No failover can succeed, so they stay blocked until an operator gives up the lost stores ({@link LossAcceptance}).
 */
public final class LostMajorities {
    private static final String TEXT =
            "a majority of the stores of these slots is gone: their nodes came"
                    + " back with empty ones, or were removed by force. Put a lost disk back if there is one, or an undamaged copy from quarantine/;"
                    + " otherwise continue with the surviving stores: kv accept-loss";

    private final Metadata metadata;
    private SlotSet slots = SlotSet.NONE;
    private long version = -1;

    public LostMajorities(Metadata metadata) {
        this.metadata = metadata;
    }

    public Reply addedTo(Reply status) {
        int slots = slots().size();
        return slots == 0
                ? status
                : status.withItem(Item.of("REASON")
                        .with("slots", slots)
                        .with("next", "accept-loss")
                        .withText(TEXT));
    }

    /** Returns the slots that have lost a majority. They are computed once for each state of the metadata. */
    SlotSet slots() {
        if (version != metadata.version()) {
            version = metadata.version();
            slots = slots(metadata.view()::holder);
        }
        return slots;
    }

    /** Returns the slots that have lost a majority, or would lose it without these stores. */
    SlotSet slotsWithout(List<Disk> lostDisks) {
        return slots(voter -> lostDisks.contains(voter) ? null : metadata.view().holder(voter));
    }

    private SlotSet slots(Function<Disk, @Nullable Member> holder) {
        return metadata.slotsWhere(state -> state.replicaSets().stream()
                .anyMatch(replicaSet ->
                        !Majority.of(replicaSet, voter -> holder.apply(voter) != null)));
    }

    /** Returns the surviving stores in all replica sets of a slot, including those that are only temporarily down. */
    List<Disk> survivors(int slot) {
        Set<Disk> survivors = new LinkedHashSet<>();
        metadata.replicaSets(slot).forEach(survivors::addAll);
        survivors.removeIf(voter -> metadata.view().holder(voter) == null);
        return List.copyOf(survivors);
    }
}
