package io.ringkv.coordinator.core.metadata;

import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;

import java.util.ArrayList;
import java.util.List;

/** The metadata of an assigned slot: its current assignment, which views show, and its history. */
public record SlotState(Assignment assignment, SlotHistory history) {
    SlotState with(Assignment changed) {
        return new SlotState(changed, history);
    }

    SlotState with(SlotHistory changed) {
        return new SlotState(assignment, changed);
    }

    /** Returns every replica set of which a term recovery needs a majority (rule T1), the current one first. */
    public List<List<Disk>> replicaSets() {
        List<List<Disk>> replicaSets = new ArrayList<>();
        replicaSets.add(assignment.voters());
        history.othersThan(assignment.voters()).forEach(other -> replicaSets.add(other.voters()));
        return replicaSets;
    }

    /** Whether term recovery is in progress: the primary has not reported the term active. */
    public boolean isRecovering() {
        return history.active() < assignment.term();
    }
}
