package io.ringkv.node.core.storage.slot;

import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import java.util.BitSet;

/**
 * Finds the slots that this disk holds, and the assigned slots that are not in sync here. Every heartbeat reports them.
 * Only slots whose assignment or sync state has changed are checked again.
 */
public final class LaggingSlots {
    private final Disk self;
    private final SlotTable slots;
    private final BitSet lagging = new BitSet(SlotSet.SLOTS);
    private final BitSet refused = new BitSet(SlotSet.SLOTS);
    private final BitSet held = new BitSet(SlotSet.SLOTS);
    private View checkedView = View.none();

    public LaggingSlots(Disk self, SlotTable slots) {
        this.self = self;
        this.slots = slots;
    }

    public SlotSet in(View view) {
        SlotSet changed = slots.takeMetadataChanges().union(view.changedSince(checkedView));
        checkedView = view;
        changed.removeFrom(lagging);
        changed.removeFrom(refused);
        changed.forEach(number -> held.set(number, slots.get(number).syncedTerm() > 0));
        for (View.AssignedSlots assigned : view.assignedSlots()) {
            if (assigned.assignment().isVoterOrLearner(self)
                    && assigned.slots().intersects(changed)) {
                long term = assigned.assignment().term();
                assigned.slots().intersection(changed).forEach(number -> {
                    lagging.set(number, isLagging(slots.get(number), term));
                    refused.set(number, slots.get(number).hasRefusedWrites());
                });
            }
        }
        return SlotSet.of(lagging);
    }

    /** Adds the slots that lag for lack of space. They do not affect readiness, because deletes must reach a full node. */
    public SlotSet includingRefused(View view) {
        return in(view).union(SlotSet.of(refused));
    }

    /** Returns the slots that this disk holds. */
    public SlotSet held(View view) {
        in(view);
        return SlotSet.of(held);
    }

    private static boolean isLagging(Slot slot, long term) {
        return slot.syncedTerm() < term
                || slot.transferring()
                || slot.transferTerm() == term
                || slot.suspect();
    }
}
