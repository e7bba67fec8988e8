package io.ringkv.simulation.check;

import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.node.core.NodeBacklog;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** All invariants of a run. Each receives every event as it happens. */
public final class Invariants {
    /** A request for a key that has no reply yet. */
    public record TrackedRequest(
            Request request, AcknowledgedWrites.@Nullable Write lastAcknowledged) {}

    private final AcknowledgedWrites acknowledged = new AcknowledgedWrites();
    private final StoredValues storedValues = new StoredValues();
    private final List<Invariant> all;
    private final Consumer<SafetyViolation> whenBroken;
    private View view = View.none();

    /**
     * @param synced whether a write counts only once it is synced
     * @param whenBroken receives each broken invariant, at the event that broke it
     */
    public Invariants(NodeBounds bounds, boolean synced, Consumer<SafetyViolation> whenBroken) {
        this.whenBroken = whenBroken;
        this.all = new ArrayList<>(List.of(
                new OnePrimaryPerTerm(),
                new OneReplicaPerNode(),
                new OneContentPerVersion(),
                new AcknowledgedByMajority(synced),
                new NoAcknowledgedWriteLost(),
                new NoResurrection(),
                new OneResultPerRequestId(),
                new BoundedQueues(bounds),
                storedValues));
    }

    public void add(Invariant invariant) {
        all.add(invariant);
    }

    /** Returns the values that the disks have stored so far. */
    public StoredValues storedValues() {
        return storedValues;
    }

    private void dispatch(Consumer<Invariant> event) {
        for (Invariant invariant : all) {
            try {
                event.accept(invariant);
            } catch (SafetyViolation broken) {
                whenBroken.accept(broken);
            }
        }
    }

    public void stored(StoredRow row) {
        dispatch(invariant -> invariant.stored(row));
    }

    public void removed(Disk disk, int slot, byte[] key) {
        String name = StoredRow.nameOf(slot, key);
        dispatch(invariant -> invariant.removed(disk, name));
    }

    /** Records that a request for a key arrived at a node. */
    public TrackedRequest requested(Request request) {
        dispatch(invariant -> invariant.requested(request));
        return new TrackedRequest(request, acknowledged.newest(request));
    }

    /** Records that a subscriber received a change. Later replies must reflect it, as after an acknowledgement. */
    public void published(int slot, String key, Version version, boolean isDelete) {
        acknowledged.add(nameOf(slot, key), new AcknowledgedWrites.Write(version, isDelete));
    }

    /** Returns what some disk stored with this version; null if none ever did. */
    public StoredValues.@Nullable Stored storedValue(int slot, String key, Version version) {
        return storedValues.of(nameOf(slot, key), version);
    }

    private static String nameOf(int slot, String key) {
        return StoredRow.nameOf(slot, key.getBytes(StandardCharsets.UTF_8));
    }

    public void replied(String node, TrackedRequest requested, Reply reply) {
        CompletedRequest replied = new CompletedRequest(
                node, requested.request(), reply, requested.lastAcknowledged());
        dispatch(invariant -> invariant.replied(replied));
        acknowledged.add(replied);
    }

    /** Records the view that the coordinator has adopted. */
    public void viewChanged(View newView) {
        SlotSet changed = newView.changedSince(view);
        view = newView;
        for (View.AssignedSlots assignedSlots : newView.assignedSlots()) {
            SlotSet changedSlots = assignedSlots.slots().intersection(changed);
            if (!changedSlots.isEmpty()) {
                View.AssignedSlots changedAssignment =
                        new View.AssignedSlots(assignedSlots.assignment(), changedSlots);
                dispatch(invariant -> invariant.assigned(changedAssignment));
            }
        }
    }

    /** Records that a node serves slots in these terms. */
    public void activated(String node, List<SlotTerms.Entry> terms) {
        dispatch(invariant -> invariant.activated(node, terms));
    }

    /** Records a node's backlog at the end of an event loop turn. */
    public void turnEnded(String node, NodeBacklog backlog) {
        dispatch(invariant -> invariant.turnEnded(node, backlog));
    }
}
