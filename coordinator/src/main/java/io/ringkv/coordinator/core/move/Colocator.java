package io.ringkv.coordinator.core.move;

import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.ColocatedSlots;
import java.util.function.Consumer;
import io.ringkv.protocol.view.View;
import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Item;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.Colocation;
/** Follows the colocation of database 0 on the leading coordinator, and explains it to operators. {@link Moves} does the work. */
public final class Colocator {
    private static final long SAMPLE_NANOS = 1_000_000_000L;

    private final Metadata metadata;
    private final Moves moves;
    private final Consumer<String> journal;
    private Colocation known = Colocation.OFF;
    private boolean isMoving;
    private long sampledAt;

    public Colocator(Metadata metadata, Moves moves, Consumer<String> journal) {
        this.metadata = metadata;
        this.moves = moves;
        this.journal = journal;
    }

    public void becameLeader(long now) {
        known = metadata.target().colocation();
        isMoving = false;
        sampledAt = now;
    }

    /** Call it on the leader after each committed entry. */
    public void metadataChanged() {
        Colocation before = known;
        known = metadata.target().colocation();
        if (known.isColocated() != before.isColocated()) {
            isMoving = true;
            journal.accept(description());
        }
    }

    public void tick(long now) {
        if (now - sampledAt < SAMPLE_NANOS) {
            return;
        }
        sampledAt = now;
        if (isMoving && hasArrived()) {
            isMoving = false;
            journal.accept(description());
        }
    }

    private boolean hasArrived() {
        View view = metadata.view();
        return known.isColocated()
                ? ColocatedSlots.isComplete(view)
                : moves.remaining().isEmpty() && view.assignedSlots().stream().map(View.AssignedSlots::assignment)
                        .allMatch(each -> each.primary().equals(each.voters().get(0).node()) || !view.isUp(each.voters().get(0)));
    }

    /** Whether nodes should not slow down moves for their clients, who gain nothing until the last slot has arrived. */
    public boolean expeditesMoves() {
        return isMoving || known.isColocated();
    }

    private String description() {
        View view = metadata.view();
        Member manager = view.primaryOf(Slots.TRANSACTION_LOG);
        String place = isMoving ? "spreading over the ring" : "spread over the ring";
        if (known.isColocated()) {
            place = manager != null && ColocatedSlots.isComplete(view) ? "colocated on " + manager.node() : "moving to one primary";
        }
        return "database 0 is " + place + ", because " + known.reason();
    }

    /** Adds a note to the status, unless database 0 is simply spread. */
    public Reply addedTo(Reply status) {
        return expeditesMoves() ? status.withItem(Item.of("NOTE").withText(description())) : status;
    }
}
