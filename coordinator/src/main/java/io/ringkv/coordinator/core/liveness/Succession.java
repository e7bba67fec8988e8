package io.ringkv.coordinator.core.liveness;

import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Majority;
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
public final class Succession {
    private final NodeStates nodeStates;

    public Succession(NodeStates nodeStates) {
        this.nodeStates = nodeStates;
    }

    /**
     * Returns one record with new primaries for all slots of a node; empty if no other node can take any.
     *
     * @param from the node that loses its slots
     */
    public List<MetadataRecord> heirsOf(View view, String from) {
        return heirs(view, servedBy(from), (assignment, id) -> !id.equals(from), false);
    }

    /** Returns new primaries for the slots of a node whose event loop is stuck, as far as other nodes are healthy. */
    public List<MetadataRecord> relieved(View view, String from) {
        return heirs(
                view,
                servedBy(from),
                (assignment, id) -> !id.equals(from) && !nodeStates.of(id).unwell(),
                false);
    }

    /**
     * Returns new primaries for slots whose live primary is not connected to a majority of the voters. The new one must
     * be healthy and have such connections.
     */
    public List<MetadataRecord> heirsOfUnconnected(View view) {
        return heirs(
                view,
                share -> nodeStates.lacksMajority(view, share.assignment())
                        ? share.slots()
                        : SlotSet.NONE,
                (assignment, id) -> !id.equals(assignment.primary())
                        && nodeStates.isFit(view, assignment.voters(), id),
                false);
    }

    /** Returns a new term for a restarted node's own slots (rule E2). */
    public List<MetadataRecord> renewed(View view, String node) {
        return heirs(view, servedBy(node), (assignment, id) -> id.equals(node), false);
    }

    private static Function<View.Share, SlotSet> servedBy(String node) {
        return share -> share.assignment().primary().equals(node) ? share.slots() : SlotSet.NONE;
    }

    /**
     * @param which returns the affected slots of a share
     * @param forced suspect stores, which may have lost recent writes, count in the new terms
     */
    public List<MetadataRecord> heirs(
            View view,
            Function<View.Share, SlotSet> which,
            BiPredicate<Assignment, String> eligible,
            boolean forced) {
        Map<String, BitSet> byHeir = new TreeMap<>();
        for (View.Share share : view.shares()) {
            SlotSet theirs = which.apply(share);
            if (!theirs.isEmpty()) {
                Assignment assignment = share.assignment();
                // Stores that are not suspect come first, because the primary's own rows are used
                // if all replicas are at the same position.
                List<Member> alive = assignment.voters().stream()
                        .map(view::holder)
                        .filter(Succession::lives)
                        .filter(member -> eligible.test(assignment, member.id()))
                        .sorted(Comparator.comparing(Member::doubtful))
                        .toList();
                List<String> whole = alive.stream()
                        .filter(member -> forced || !member.doubtful())
                        .map(Member::id)
                        .toList();
                distribute(theirs, whole, best(view, assignment, whole), byHeir);
                if (whole.isEmpty()) {
                    distributeInSync(new View.Share(assignment, theirs), alive, byHeir);
                }
            }
        }
        if (byHeir.isEmpty()) {
            return List.of();
        }
        List<MetadataRecord.PrimariesChanged.Heir> heirs = new ArrayList<>();
        byHeir.forEach((id, slots) ->
                heirs.add(new MetadataRecord.PrimariesChanged.Heir(id, SlotSet.of(slots))));
        return List.of(new MetadataRecord.PrimariesChanged(heirs, forced));
    }

    /**
     * Returns the record for a handoff that the primary itself requested. It knows which replicas are in sync, and the
     * slots' requests have finished. Slots for which the request no longer matches the view keep their primary.
     */
    public List<MetadataRecord> given(View view, String from, long incarnation, SlotGifts gifts) {
        List<MetadataRecord.PrimariesChanged.Heir> heirs = new ArrayList<>();
        gifts.slotsByHeir().forEach((heir, slots) -> {
            BitSet fitting = new BitSet(SlotSet.SLOTS);
            slots.forEach(slot -> {
                Assignment assignment = view.assignment(slot);
                boolean theirs = assignment != null
                        && assignment.primary().equals(from)
                        && assignment.primaryIncarnation() == incarnation;
                fitting.set(slot, theirs && !heir.equals(from) && isWell(view, assignment, heir));
            });
            if (!fitting.isEmpty()) {
                heirs.add(new MetadataRecord.PrimariesChanged.Heir(heir, SlotSet.of(fitting)));
            }
        });
        return heirs.isEmpty()
                ? List.of()
                : List.of(new MetadataRecord.PrimariesChanged(heirs, false));
    }

    private boolean isWell(View view, @Nullable Assignment assignment, String node) {
        Disk voter = assignment == null ? null : assignment.voter(node);
        Member holder = voter == null ? null : view.holder(voter);
        return assignment != null
                && holder != null
                && holder.isUp()
                && !holder.doubtful()
                && nodeStates.isFit(view, assignment.voters(), node);
    }

    private static boolean lives(@Nullable Member holder) {
        return holder != null && (holder.isUp() || holder.state() == MemberState.JOINING);
    }

    /**
     * Returns the candidates that are healthy and reach a majority without the current primary. If there are none,
     * returns those that are healthy.
     */
    private List<String> best(View view, Assignment assignment, List<String> alive) {
        List<String> well =
                alive.stream().filter(node -> !nodeStates.of(node).unwell()).toList();
        List<Disk> others = assignment.voters().stream()
                .filter(voter -> !voter.node().equals(assignment.primary()))
                .toList();
        int enough = Majority.of(assignment.voters().size());
        List<String> connected = well.stream()
                .filter(node -> nodeStates.reached(view, others, node) >= enough)
                .toList();
        return connected.isEmpty() ? well : connected;
    }

    /**
     * Assigns each slot to the best candidate that is not lagging in it. If all of those are lagging, it goes to the
     * first of them; if there are none, it goes to the first live voter.
     */
    private void distribute(
            SlotSet slots, List<String> alive, List<String> best, Map<String, BitSet> byHeir) {
        SlotSet rest = slots;
        for (String node : best) {
            SlotSet behind = nodeStates.of(node).behind;
            give(node, rest.without(behind), byHeir);
            rest = rest.intersection(behind);
        }
        if (!alive.isEmpty()) {
            give(best.isEmpty() ? alive.get(0) : best.get(0), rest, byHeir);
        }
    }

    /**
     * Assigns slots to suspect stores that are in sync in them. A store is resynced slot by slot, so one that is
     * suspect in other slots may be complete here.
     */
    private void distributeInSync(
            View.Share share, List<Member> doubtful, Map<String, BitSet> byHeir) {
        SlotSet rest = share.slots();
        for (Member member : doubtful) {
            SlotSet doubted = nodeStates.doubted(member, share);
            give(member.id(), rest.without(doubted), byHeir);
            rest = rest.intersection(doubted);
        }
    }

    private static void give(String node, SlotSet slots, Map<String, BitSet> byHeir) {
        if (!slots.isEmpty()) {
            slots.addTo(byHeir.computeIfAbsent(node, id -> new BitSet(SlotSet.SLOTS)));
        }
    }

    /**
     * Whether the slot has no working primary, because that node is down, removed or restarted. No node then serves the
     * slot or brings its replicas in sync.
     */
    public static boolean isOrphan(View view, Assignment assignment) {
        Member primary = view.member(assignment.primary());
        return primary == null
                || primary.state() == MemberState.DOWN
                || primary.state() == MemberState.REMOVED
                || primary.incarnation() != assignment.primaryIncarnation();
    }
}
