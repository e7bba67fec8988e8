package io.ringkv.simulation.check;

import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A slot's term has one primary, with one incarnation, and one replica set. No other node serves the slot in that term
 * (E1, E2).
 */
final class OnePrimaryPerTerm extends Invariant {
    private final Map<Long, List<View.AssignedSlots>> assigned = new HashMap<>();
    /** The slots of each term, by the node that serves them in it. */
    private final Map<Long, Map<String, SlotSet>> served = new HashMap<>();

    @Override
    void assigned(View.AssignedSlots assignedSlots) {
        Assignment assignment = assignedSlots.assignment();
        List<View.AssignedSlots> ofTerm =
                assigned.computeIfAbsent(assignment.term(), term -> new ArrayList<>());
        for (View.AssignedSlots before : ofTerm) {
            SlotSet overlap = before.slots().intersection(assignedSlots.slots());
            if (!isSame(before.assignment(), assignment) && !overlap.isEmpty()) {
                throw broken(
                        "slots " + overlap + " have two replica sets or primaries in one term: "
                                + before.assignment() + " and " + assignment);
            }
        }
        ofTerm.add(assignedSlots);
    }

    private static boolean isSame(Assignment one, Assignment other) {
        return one.primary().equals(other.primary())
                && one.primaryIncarnation() == other.primaryIncarnation()
                && one.voters().equals(other.voters());
    }

    @Override
    void activated(String node, List<SlotTerms.Entry> terms) {
        for (SlotTerms.Entry entry : terms) {
            for (View.AssignedSlots assignedSlots :
                    assigned.getOrDefault(entry.term(), List.of())) {
                SlotSet overlap = assignedSlots.slots().intersection(entry.slots());
                if (!assignedSlots.assignment().primary().equals(node) && !overlap.isEmpty()) {
                    throw broken(node + " serves slots " + overlap + " in term " + entry.term()
                            + ", whose primary is " + assignedSlots.assignment().primary());
                }
            }
            Map<String, SlotSet> byNode =
                    served.computeIfAbsent(entry.term(), term -> new HashMap<>());
            byNode.forEach((before, slots) -> {
                SlotSet overlap = slots.intersection(entry.slots());
                if (!before.equals(node) && !overlap.isEmpty()) {
                    throw broken(before + " and " + node + " both serve slots " + overlap
                            + " in term " + entry.term());
                }
            });
            byNode.merge(node, entry.slots(), SlotSet::union);
        }
    }
}
