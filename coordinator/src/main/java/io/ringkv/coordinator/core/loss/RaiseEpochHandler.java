package io.ringkv.coordinator.core.loss;

import io.ringkv.coordinator.core.liveness.PrimarySelector;
import io.ringkv.coordinator.core.metadata.Decision;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.coordinator.core.metadata.MetadataRecord.PrimariesChanged.NewPrimary;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Handles {@code RAISE_EPOCH n}, for a cluster that replaces a lost one. A version starts with its term, so every slot
 * starts a new term, with its current primary.
 */
public final class RaiseEpochHandler {
    private RaiseEpochHandler() {}

    public static Decision decide(View view, String wanted) {
        // Longer numbers would lose digits in JSON.
        if (!wanted.matches("[0-9]{1,14}")) {
            return Decision.refused("an epoch is a number of up to 14 digits, not " + wanted);
        }
        if (!view.formed()
                || view.assignedSlots().stream()
                        .anyMatch(assigned ->
                                PrimarySelector.lacksPrimary(view, assigned.assignment()))) {
            return Decision.replyOnly(
                    Reply.error(
                            ErrorCode.UNAVAILABLE,
                            "some slots have no primary; nothing was changed. Try again once kv status says HEALTHY"));
        }
        Map<String, SlotSet> byPrimary = new TreeMap<>();
        for (View.AssignedSlots assigned : view.assignedSlots()) {
            byPrimary.merge(assigned.assignment().primary(), assigned.slots(), SlotSet::union);
        }
        List<NewPrimary> newPrimaries = new ArrayList<>();
        byPrimary.forEach((node, slots) -> newPrimaries.add(new NewPrimary(node, slots)));
        // Every log entry that changes the view adds one by itself.
        long increment = Math.max(1, Long.parseLong(wanted) - view.epoch() - 1);
        return new Decision(
                List.of(
                        new MetadataRecord.EpochJumped(increment),
                        new MetadataRecord.PrimariesChanged(newPrimaries, false)),
                Reply.ok());
    }
}
