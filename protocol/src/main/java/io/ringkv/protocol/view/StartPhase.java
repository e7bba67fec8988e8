package io.ringkv.protocol.view;

/** How far a node has come since its start; the field {@code phase} of {@code STATS}. */
public enum StartPhase {
    /** The view does not list this process as UP. A saved view is of an earlier process. */
    JOINING,
    /** Slots that count on this replica are not in sync here. */
    SYNCING,
    SERVING;

    /** @param behind the assigned slots that are not in sync on this disk */
    public static StartPhase of(View view, Disk self, long incarnation, SlotSet behind) {
        Member member = view.holder(self);
        if (member == null || member.incarnation() != incarnation || !member.isUp()) {
            return JOINING;
        }
        // A slot without a majority stays behind until other nodes return. The rest is served.
        boolean canSync =
                view.members().stream().noneMatch(other -> other.state() == MemberState.DOWN);
        boolean isBehind = view.shares().stream()
                .anyMatch(share ->
                        share.assignment().counts(self) && share.slots().intersects(behind));
        return canSync && isBehind ? SYNCING : SERVING;
    }
}
