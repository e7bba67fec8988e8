package io.ringkv.coordinator.core.metadata;

import io.ringkv.protocol.view.SlotSet;

/**
 * The slots in which acknowledged writes may be lost, because a quorum had to rely on stores that may have lost recent
 * writes, or on a minority of the stores. It is reported until an operator acknowledges it.
 *
 * @param epoch the last epoch in which this happened
 */
public record PossibleLoss(long epoch, SlotSet slots) {
    static final PossibleLoss NONE = new PossibleLoss(0, SlotSet.parse("-"));

    public boolean isNone() {
        return slots.isEmpty();
    }

    PossibleLoss with(long newEpoch, SlotSet more) {
        return new PossibleLoss(newEpoch, slots.union(more));
    }
}
