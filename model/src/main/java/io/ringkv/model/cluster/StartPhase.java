package io.ringkv.model.cluster;

import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

/** A node's startup progress; the field {@code phase} of {@code STATS}. */
public enum StartPhase {
    /** The view does not list this process as UP. A view loaded from disk describes an earlier incarnation. */
    JOINING,
    /** Some slots for which this node is a voter are not in sync here. */
    SYNCING,
    SERVING;

    /** @param behind the assigned slots that are not in sync on this disk */
    public static StartPhase of(View view, Disk self, long incarnation, SlotSet behind) {
        Member member = view.holder(self);
        if (member == null || member.incarnation() != incarnation || !member.isUp()) {
            return JOINING;
        }
        // A slot without a majority cannot catch up until other nodes return. The other slots are
        // served.
        boolean canSync =
                view.members().stream().noneMatch(other -> other.state() == MemberState.DOWN);
        boolean isLagging = view.assignedSlots().stream()
                .anyMatch(assigned -> assigned.assignment().countsInRecovery(self)
                        && assigned.slots().intersects(behind));
        return canSync && isLagging ? SYNCING : SERVING;
    }
}
