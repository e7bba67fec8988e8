package io.ringkv.coordinator.core.move;

import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.liveness.PrimarySelector;
import io.ringkv.coordinator.core.metadata.Decision;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.coordinator.core.metadata.MetadataRecord.PrimariesChanged;
import io.ringkv.coordinator.core.metadata.MetadataRecord.SlotsAssigned.ReplicaSetSlots;
import io.ringkv.coordinator.core.metadata.SlotState;
import io.ringkv.coordinator.core.metadata.Target;
import io.ringkv.coordinator.core.placement.PlacedSlots;
import io.ringkv.hashing.Slots;
import io.ringkv.model.cluster.Majority;
import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.ColocatedSlots;
import io.ringkv.protocol.view.ConsistencyGroup;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Changes the replica set of each slot step by step to match the {@link Target}. It sets a pending replica set, and
 * cancels it if the target has changed since. It starts the next term when the primary reports that the whole pending
 * set is in sync (rules T4 and T5). A slot has one change at a time, and none before its previous term is active. The
 * number of moving slots is limited, because each new replica needs all writes too. All input is in the metadata, so a
 * new leader continues where the last one stopped.
 */
public final class Moves {
    private final Metadata metadata;
    private final NodeStates nodeStates;
    private final MoveLimiter limiter;
    private Target placedFor = Target.NONE;
    private int placedVirtualNodes;
    private @Nullable PlacedSlots placed;
    private long noChangesAtVersion = -1;

    public Moves(Metadata metadata, NodeStates nodeStates) {
        this(metadata, nodeStates, new MoveLimiter());
    }

    /** @param limiter a test may use other limits */
    public Moves(Metadata metadata, NodeStates nodeStates, MoveLimiter limiter) {
        this.metadata = metadata;
        this.nodeStates = nodeStates;
        this.limiter = limiter;
    }

    /** Returns the moves to start and those to cancel. They are computed once for each state of the metadata. */
    public List<MetadataRecord> next() {
        if (noChangesAtVersion == metadata.version()
                || metadata.target().mode() == Target.Mode.PAUSED
                || !metadata.view().formed()) {
            return List.of();
        }
        List<MetadataRecord> records = needsTermForGroup() ? termForGroup() : changes();
        if (records.isEmpty()) {
            noChangesAtVersion = metadata.version();
        }
        return records;
    }

    /** Whether colocated slots are ready to form a consistency group, or must close it before they spread (rule S8). */
    private boolean needsTermForGroup() {
        View view = metadata.view();
        Assignment log = view.assignment(Slots.TRANSACTION_LOG);
        return log != null
                && view.group().isOpen() != metadata.target().colocation().isColocated()
                && ColocatedSlots.isComplete(view)
                && !PrimarySelector.lacksPrimary(view, log)
                && !metadata.slotsWhere(SlotState::isRecovering).intersects(ConsistencyGroup.SLOTS);
    }

    private List<MetadataRecord> termForGroup() {
        View view = metadata.view();
        String primary =
                Objects.requireNonNull(view.assignment(Slots.TRANSACTION_LOG)).primary();
        return List.of(new PrimariesChanged(
                List.of(new PrimariesChanged.NewPrimary(
                        primary, view.slots().intersection(ConsistencyGroup.SLOTS))),
                false));
    }

    private List<MetadataRecord> changes() {
        Map<List<Disk>, BitSet> toStart = new LinkedHashMap<>();
        BitSet withTransfer = new BitSet(SlotSet.SLOTS);
        BitSet others = new BitSet(SlotSet.SLOTS);
        Map<SetWithPrimary, BitSet> cancelled = new LinkedHashMap<>();
        for (View.AssignedSlots assignedSlots : metadata.view().assignedSlots()) {
            Assignment current = assignedSlots.assignment();
            Map<List<Disk>, SlotSet> wantedSets = slotsNeedingOtherSet(assignedSlots);
            SetWithPrimary unchangedSet = wantedSets.isEmpty() || current.next().isEmpty()
                    ? null
                    : withPrimary(current.voters(), current.primary());
            wantedSets.forEach((replicaSet, slots) -> {
                if (current.next().isEmpty()
                        && !PrimarySelector.lacksPrimary(metadata.view(), current)) {
                    slots.forEach(slot -> {
                        if (metadata.history(slot).active() == current.term()) {
                            toStart.computeIfAbsent(replicaSet, l -> new BitSet(SlotSet.SLOTS))
                                    .set(slot);
                            (current.voters().containsAll(replicaSet) ? others : withTransfer)
                                    .set(slot);
                        }
                    });
                } else if (unchangedSet != null) {
                    slots.addTo(cancelled.computeIfAbsent(
                            unchangedSet, l -> new BitSet(SlotSet.SLOTS)));
                }
            });
        }
        List<MetadataRecord> records = new ArrayList<>();
        records.addAll(assigned(cancelled));
        // An open group moves as a whole, whatever the limits.
        SlotSet together =
                metadata.view().group().isOpen() ? metadata.view().groupSlots() : SlotSet.NONE;
        SlotSet withoutTransfer = SlotSet.of(others).without(together);
        SlotSet current = limiter.select(
                        SlotSet.of(withTransfer).without(together),
                        withoutTransfer,
                        metadata.view(),
                        placed(),
                        node -> nodeStates.of(node).unhealthyReason == null,
                        node -> !nodeStates.of(node).isUnhealthy())
                .union(
                        metadata.target().colocation().isColocated()
                                ? withoutTransfer
                                : SlotSet.NONE);
        toStart.forEach((replicaSet, slots) -> {
            SlotSet ready = SlotSet.of(slots);
            SlotSet selected = ready.intersection(
                    together.without(ready).isEmpty() ? current.union(together) : current);
            if (!selected.isEmpty()) {
                records.add(new MetadataRecord.MoveBegun(replicaSet, selected));
            }
        });
        return records;
    }

    /**
     * Returns those of the given slots that need another replica set than their current or pending one, grouped by that
     * set.
     */
    private Map<List<Disk>, SlotSet> slotsNeedingOtherSet(View.AssignedSlots assignedSlots) {
        Assignment current = assignedSlots.assignment();
        List<Disk> upcoming = current.next().isEmpty() ? current.voters() : current.next();
        Map<List<Disk>, SlotSet> others = new LinkedHashMap<>();
        placed().of(assignedSlots.slots(), Disk.nodes(upcoming)).forEach((ids, slots) -> {
            List<Disk> replicaSet = wanted(ids, current);
            if (replicaSet != null && !replicaSet.equals(upcoming)) {
                others.merge(replicaSet, slots, SlotSet::union);
            }
        });
        return others;
    }

    /**
     * Returns the best replica set that the slot can have now; null if it is no improvement. A new learner must be UP,
     * and so must a majority of the set. If the set is smaller than the current one, all of it must be UP.
     */
    private @Nullable List<Disk> wanted(List<String> ids, Assignment current) {
        if (metadata.target().mode() == Target.Mode.CANCELLED) {
            return current.voters();
        }
        View view = metadata.view();
        List<Disk> replicaSet = new ArrayList<>();
        for (String id : ids) {
            Member member = view.member(id);
            if (member != null) {
                Disk currentDisk = new Disk(id, member.dataId());
                if (current.voters().contains(currentDisk) || member.isUp()) {
                    replicaSet.add(currentDisk);
                }
            }
        }
        boolean isEnough = !replicaSet.isEmpty()
                && replicaSet.size() >= Math.min(ids.size(), current.voters().size());
        boolean isAvailable = replicaSet.size() < current.voters().size()
                ? replicaSet.stream().allMatch(view::isUp)
                : Majority.of(replicaSet, view::isUp);
        return isEnough && isAvailable ? replicaSet : null;
    }

    /** Returns the target's nodes for each slot, which are computed once for each target. */
    PlacedSlots placed() {
        Target target = metadata.target();
        int virtualNodes = metadata.view().virtualNodes();
        PlacedSlots known = placed;
        if (known == null
                || !target.members().equals(placedFor.members())
                || target.replicas() != placedFor.replicas()
                || !target.primaryRegion().equals(placedFor.primaryRegion())
                || target.colocation().isColocated() != placedFor.colocation().isColocated()
                || virtualNodes != placedVirtualNodes) {
            known = PlacedSlots.compute(target, virtualNodes);
            placed = known;
            placedFor = target;
            placedVirtualNodes = virtualNodes;
        }
        return known;
    }

    /**
     * Handles {@code PROMOTE}. The primary reports that the whole pending replica set of these slots is in sync in
     * these terms, and that no request is in flight if another node will be the primary. This takes one epoch and one
     * record. Slots for which the request no longer matches the view stay as they are.
     */
    public Decision promote(String from, long incarnation, List<SlotTerms.Entry> terms) {
        if (metadata.target().mode() != Target.Mode.RUNNING) {
            return Decision.replyOnly(Reply.error(
                    ErrorCode.UNAVAILABLE,
                    "moves are paused or cancelled; slots stay as they are"));
        }
        Map<SetWithPrimary, BitSet> slotsBySet = new LinkedHashMap<>();
        for (SlotTerms.Entry entry : terms) {
            entry.slots().forEach(slot -> {
                Assignment current = assignmentIfActive(slot, entry.term());
                boolean isSenderPrimary = current != null
                        && current.primary().equals(from)
                        && current.primaryIncarnation() == incarnation;
                SetWithPrimary after = current != null && isSenderPrimary
                        ? withPrimary(current.next(), nextPrimary(current))
                        : null;
                if (after != null) {
                    slotsBySet
                            .computeIfAbsent(after, replicaSet -> new BitSet(SlotSet.SLOTS))
                            .set(slot);
                }
            });
        }
        List<MetadataRecord> records = assigned(slotsBySet);
        if (records.isEmpty()) {
            return Decision.replyOnly(
                    Reply.error(
                            ErrorCode.UNAVAILABLE,
                            "none of these slots has a pending replica set in that term; they stay as they are"));
        }
        return new Decision(records, Reply.ok());
    }

    private List<MetadataRecord> assigned(Map<SetWithPrimary, BitSet> slotsBySet) {
        List<ReplicaSetSlots> wantedSets = new ArrayList<>();
        slotsBySet.forEach((replicaSet, slots) -> wantedSets.add(new ReplicaSetSlots(
                replicaSet.voters,
                replicaSet.primary,
                metadata.view().withoutPartOfGroup(SlotSet.of(slots)))));
        wantedSets.removeIf(wanted -> wanted.slots().isEmpty());
        return wantedSets.isEmpty()
                ? List.of()
                : List.of(new MetadataRecord.SlotsAssigned(wantedSets));
    }

    /**
     * The current primary stays unless the slot's preferred primary is a new member. That member is fully in sync now.
     * A later handoff to it would need a term of its own, and requests would wait once more.
     */
    private String nextPrimary(Assignment current) {
        return current.next().stream()
                .limit(1)
                .filter(preferred -> !current.voters().contains(preferred))
                .map(Disk::node)
                .filter(node -> nodeStates.canBePrimary(metadata.view(), current.next(), node))
                .findFirst()
                .orElse(current.primary());
    }

    private record SetWithPrimary(List<Disk> voters, String primary) {}

    /**
     * Returns the replica set with its primary, which stays if it is in the set, UP, and has lost no writes. Returns
     * null if the set is empty or lacks a majority of such members.
     */
    private @Nullable SetWithPrimary withPrimary(List<Disk> replicaSet, String primary) {
        View view = metadata.view();
        if (replicaSet.isEmpty()) {
            return null;
        }
        List<String> eligible = replicaSet.stream()
                .filter(voter -> isUpAndIntact(view.holder(voter)))
                .map(Disk::node)
                .toList();
        if (eligible.size() < Majority.of(replicaSet.size())) {
            return null;
        }
        String healthy = eligible.stream()
                .filter(node -> !nodeStates.of(node).isUnhealthy())
                .findFirst()
                .orElse(eligible.get(0));
        return new SetWithPrimary(replicaSet, eligible.contains(primary) ? primary : healthy);
    }

    private static boolean isUpAndIntact(@Nullable Member holder) {
        return holder != null && holder.isUp() && !holder.suspect();
    }

    /** Returns the assignment if the slot is in this term and the term is active; otherwise null. */
    private @Nullable Assignment assignmentIfActive(int slot, long term) {
        Assignment current = metadata.view().assignment(slot);
        boolean isActive = current != null
                && current.term() == term
                && metadata.history(slot).active() == term;
        return isActive ? current : null;
    }

    /**
     * Handles {@code RELEASE}: returns the slots that the disk may drop. Their terms must be active, and neither the
     * current nor the pending replica set may include the disk (rule T7).
     */
    public Reply release(Disk disk, List<SlotTerms.Entry> terms) {
        SlotTerms releasable = new SlotTerms();
        for (SlotTerms.Entry entry : terms) {
            entry.slots().forEach(slot -> {
                Assignment current = assignmentIfActive(slot, entry.term());
                if (current != null && !current.isVoterOrLearner(disk)) {
                    releasable.add(slot, entry.term());
                }
            });
        }
        return Reply.ok().withBlock(releasable.encode());
    }

    /**
     * Returns the slots that still need this member. The current replica set names it, with any disk, or its current
     * disk is in the pending set or in an earlier one that still counts.
     */
    SlotSet slotsNeeding(Member member) {
        Disk disk = member.disk();
        return metadata.slotsWhere(state -> state.assignment().voter(member.id()) != null
                || state.assignment().next().contains(disk)
                || state.replicaSets().stream().anyMatch(replicaSet -> replicaSet.contains(disk)));
    }

    /** Returns the slots that still need any shard of this node. */
    public SlotSet slotsNeeding(String node) {
        return metadata.view().shardsOf(node).stream()
                .map(this::slotsNeeding)
                .reduce(SlotSet.NONE, SlotSet::union);
    }

    /** Returns the slots whose replica set does not match the target yet. */
    public SlotSet remaining() {
        BitSet remaining = new BitSet(SlotSet.SLOTS);
        View view = metadata.view();
        for (View.AssignedSlots assignedSlots : view.assignedSlots()) {
            List<Disk> voters = assignedSlots.assignment().voters();
            boolean replaced = voters.stream().anyMatch(voter -> isReplaced(view, voter));
            placed().of(assignedSlots.slots(), Disk.nodes(voters)).forEach((ids, slots) -> {
                if (replaced || !ids.equals(Disk.nodes(voters))) {
                    slots.addTo(remaining);
                }
            });
        }
        return SlotSet.of(remaining);
    }

    private static boolean isReplaced(View view, Disk voter) {
        Member member = view.member(voter.node());
        return member != null
                && member.state() != MemberState.REMOVED
                && !member.dataId().equals(voter.dataId());
    }
}
