package io.ringkv.coordinator.core.liveness;

import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.model.cluster.Majority;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.ColocatedSlots;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * Chooses new primaries: the first live voter in ring order that is healthy, in sync and connected to a majority (rule
 * T9). Safety does not depend on the choice, because every new primary recovers the same state. A good choice only
 * avoids slot transfers.
 */
public final class PrimarySelector {
    private final NodeStates nodeStates;

    public PrimarySelector(NodeStates nodeStates) {
        this.nodeStates = nodeStates;
    }

    /**
     * Returns one record with new primaries for all slots of a node; empty if no other node can take any.
     *
     * @param from the node that loses its slots
     */
    public List<MetadataRecord> failOver(View view, String from) {
        return successors(view, servedBy(from), (assignment, id) -> !id.equals(from), false);
    }

    /** Returns new primaries for the slots of a node whose event loop is stuck, as far as other nodes are healthy. */
    public List<MetadataRecord> failOverToHealthy(View view, String from) {
        return successors(
                view,
                servedBy(from),
                (assignment, id) -> !id.equals(from) && !nodeStates.of(id).isUnhealthy(),
                false);
    }

    /**
     * Returns new primaries for slots whose live primary is not connected to a majority of the voters. The new one must
     * be healthy and have such connections.
     */
    public List<MetadataRecord> failOverPartitioned(View view) {
        return successors(
                view,
                assigned -> nodeStates.lacksMajority(view, assigned.assignment())
                        ? assigned.slots()
                        : SlotSet.NONE,
                (assignment, id) -> !id.equals(assignment.primary())
                        && nodeStates.canBePrimary(view, assignment.voters(), id),
                false);
    }

    /** Returns a new term for a restarted node's own slots (rule E2). */
    public List<MetadataRecord> renewTerms(View view, String node) {
        return successors(view, servedBy(node), (assignment, id) -> id.equals(node), false);
    }

    private static Function<View.AssignedSlots, SlotSet> servedBy(String node) {
        return assigned ->
                assigned.assignment().primary().equals(node) ? assigned.slots() : SlotSet.NONE;
    }

    /**
     * @param affectedSlots returns the affected slots among those with one assignment
     * @param forced suspect stores, which may have lost recent writes, count in the new terms
     */
    public List<MetadataRecord> successors(
            View view,
            Function<View.AssignedSlots, SlotSet> affectedSlots,
            BiPredicate<Assignment, String> eligible,
            boolean forced) {
        Map<String, BitSet> bySuccessor = new TreeMap<>();
        SlotSet colocated = ColocatedSlots.of(view);
        for (View.AssignedSlots assigned : view.assignedSlots()) {
            SlotSet affected = affectedSlots.apply(assigned);
            if (!affected.isEmpty()) {
                Assignment assignment = assigned.assignment();
                // Stores that are not suspect come first, because the primary's own rows are used
                // if all replicas are at the same position.
                List<Member> alive = assignment.voters().stream()
                        .map(view::holder)
                        .filter(PrimarySelector::isLive)
                        .filter(member -> eligible.test(assignment, member.id()))
                        .sorted(Comparator.comparing(Member::suspect))
                        .toList();
                List<String> intact = alive.stream()
                        .filter(member -> forced || !member.suspect())
                        .map(Member::id)
                        .toList();
                List<String> best = best(view, assignment, intact);
                distribute(
                        affected,
                        intact,
                        affected.intersects(colocated) ? leastLagging(best, colocated) : best,
                        bySuccessor);
                if (intact.isEmpty()) {
                    distributeInSync(
                            new View.AssignedSlots(assignment, affected), alive, bySuccessor);
                }
            }
        }

        List<MetadataRecord.PrimariesChanged.NewPrimary> successors = new ArrayList<>();
        bySuccessor.forEach((id, slots) -> addSuccessor(view, id, slots, successors));
        return successors.isEmpty()
                ? List.of()
                : List.of(new MetadataRecord.PrimariesChanged(successors, forced));
    }

    private static void addSuccessor(
            View view,
            String id,
            BitSet slots,
            List<MetadataRecord.PrimariesChanged.NewPrimary> successors) {
        SlotSet taken = view.withoutPartOfGroup(SlotSet.of(slots));
        if (!taken.isEmpty()) {
            successors.add(new MetadataRecord.PrimariesChanged.NewPrimary(id, taken));
        }
    }

    /**
     * Returns the record for a handoff that the primary itself requested. It knows which replicas are in sync, and the
     * slots' requests have finished. Slots for which the request no longer matches the view keep their primary.
     */
    public List<MetadataRecord> handOff(
            View view, String from, long incarnation, HandoffRequest handoff) {
        List<MetadataRecord.PrimariesChanged.NewPrimary> successors = new ArrayList<>();
        handoff.slotsBySuccessor().forEach((successor, slots) -> {
            BitSet accepted = new BitSet(SlotSet.SLOTS);
            slots.forEach(slot -> {
                Assignment assignment = view.assignment(slot);
                boolean affected = assignment != null
                        && assignment.primary().equals(from)
                        && assignment.primaryIncarnation() == incarnation;
                accepted.set(
                        slot,
                        affected
                                && !successor.equals(from)
                                && canTakeOver(view, assignment, successor));
            });
            addSuccessor(view, successor, accepted, successors);
        });
        return successors.isEmpty()
                ? List.of()
                : List.of(new MetadataRecord.PrimariesChanged(successors, false));
    }

    private boolean canTakeOver(View view, @Nullable Assignment assignment, String node) {
        Disk voter = assignment == null ? null : assignment.voter(node);
        Member holder = voter == null ? null : view.holder(voter);
        return assignment != null
                && holder != null
                && holder.isUp()
                && !holder.suspect()
                && nodeStates.canBePrimary(view, assignment.voters(), node);
    }

    /** Narrows the candidates to one, so that colocated slots stay together even if it has to fetch some of them. */
    private List<String> leastLagging(List<String> candidates, SlotSet slots) {
        return candidates.stream()
                .sorted(Comparator.comparingInt(node ->
                        nodeStates.of(node).laggingSlots.intersection(slots).size()))
                .limit(1)
                .toList();
    }

    private static boolean isLive(@Nullable Member holder) {
        return holder != null && (holder.isUp() || holder.state() == MemberState.JOINING);
    }

    /**
     * Returns the candidates that are healthy and reach a majority without the current primary. If there are none,
     * returns those that are healthy.
     */
    private List<String> best(View view, Assignment assignment, List<String> alive) {
        List<String> healthy = alive.stream()
                .filter(node -> !nodeStates.of(node).isUnhealthy())
                .toList();
        List<Disk> others = assignment.voters().stream()
                .filter(voter -> !voter.node().equals(assignment.primary()))
                .toList();
        int enough = Majority.of(assignment.voters().size());
        List<String> connected = healthy.stream()
                .filter(node -> nodeStates.connectedVoters(view, others, node) >= enough)
                .toList();
        return connected.isEmpty() ? healthy : connected;
    }

    /**
     * Assigns each slot to the best candidate that is not lagging in it. If all of those are lagging, it goes to the
     * first of them; if there are none, it goes to the first live voter.
     */
    private void distribute(
            SlotSet slots, List<String> alive, List<String> best, Map<String, BitSet> bySuccessor) {
        SlotSet rest = slots;
        for (String node : best) {
            SlotSet lagging = nodeStates.of(node).laggingSlots;
            assign(node, rest.without(lagging), bySuccessor);
            rest = rest.intersection(lagging);
        }
        if (!alive.isEmpty()) {
            assign(best.isEmpty() ? alive.get(0) : best.get(0), rest, bySuccessor);
        }
    }

    /**
     * Assigns slots to suspect stores that are in sync in them. A store is resynced slot by slot, so one that is
     * suspect in other slots may be complete here.
     */
    private void distributeInSync(
            View.AssignedSlots assigned,
            List<Member> suspectMembers,
            Map<String, BitSet> bySuccessor) {
        SlotSet rest = assigned.slots();
        for (Member member : suspectMembers) {
            SlotSet suspectSlots = nodeStates.suspectSlots(member, assigned);
            assign(member.id(), rest.without(suspectSlots), bySuccessor);
            rest = rest.intersection(suspectSlots);
        }
    }

    private static void assign(String node, SlotSet slots, Map<String, BitSet> bySuccessor) {
        if (!slots.isEmpty()) {
            slots.addTo(bySuccessor.computeIfAbsent(node, id -> new BitSet(SlotSet.SLOTS)));
        }
    }

    /**
     * Whether the slot has no working primary, because that node is down, removed or restarted. No node then serves the
     * slot or brings its replicas in sync.
     */
    public static boolean lacksPrimary(View view, Assignment assignment) {
        Member primary = view.member(assignment.primary());
        return primary == null
                || primary.state() == MemberState.DOWN
                || primary.state() == MemberState.REMOVED
                || primary.incarnation() != assignment.primaryIncarnation();
    }
}
