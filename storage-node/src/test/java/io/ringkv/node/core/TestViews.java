package io.ringkv.node.core;

import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.EpochGaps;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.TermReplicaSet;
import io.ringkv.protocol.view.View;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Views of nodes n1, n2 and n3, as a {@link ScriptedNode} gets them. Node nX has data id dX and incarnation X. */
public final class TestViews {
    private TestViews() {}

    public static Member member(String id) {
        return member(id, MemberState.UP, 0);
    }

    public static Member member(String id, MemberState state, long lostEpoch) {
        int number = Integer.parseInt(id.substring(1));
        return new Member(id, "d" + number, number, id, 5000, "", 1, state, lostEpoch, false);
    }

    public static List<Disk> voters(String... ids) {
        return Arrays.stream(ids).map(id -> new Disk(id, "d" + id.substring(1))).toList();
    }

    /** The replica set of an earlier term. */
    public static TermReplicaSet replicaSet(long term, String... ids) {
        return new TermReplicaSet(term, voters(ids));
    }

    /**
     * Returns a view of the test slot with this primary and the replica set n1, n2 and n3, the preferred primary first.
     */
    public static View view(long epoch, long term, String primary, String preferred) {
        List<String> replicaSet = new ArrayList<>(List.of("n1", "n2", "n3"));
        replicaSet.remove(preferred);
        replicaSet.add(0, preferred);
        return view(epoch, term, primary, voters(replicaSet.toArray(String[]::new)), List.of());
    }

    /** The slot is assigned to an earlier incarnation of n1. */
    public static View viewOfEarlierIncarnation(long epoch) {
        return view(epoch, epoch, "n1", 0, voters("n1", "n2", "n3"), List.of());
    }

    public static View view(
            long epoch, long term, String primary, List<Disk> voters, List<TermReplicaSet> prior) {
        int incarnation = Integer.parseInt(primary.substring(1));
        return view(epoch, term, primary, incarnation, voters, prior);
    }

    /** Node n2 is the primary of slot 0, and n3 of slot 1. */
    public static View viewOfTwoPrimaries(long epoch) {
        View source = view(epoch, epoch, "n2", "n2");
        return new View(
                "c",
                "",
                epoch,
                3,
                100,
                source.members(),
                List.of(assignedSlots(source, 0), assignedSlots(view(epoch, epoch, "n3", "n3"), 1)),
                EpochGaps.NONE);
    }

    private static View.AssignedSlots assignedSlots(View source, int slot) {
        return new View.AssignedSlots(
                source.assignedSlots().get(0).assignment(), SlotSet.parse("" + slot));
    }

    private static View view(
            long epoch,
            long term,
            String primary,
            long incarnation,
            List<Disk> voters,
            List<TermReplicaSet> prior) {
        Assignment assignment =
                new Assignment(term, primary, incarnation, voters, List.of(), false, prior);
        return new View(
                "c",
                "",
                epoch,
                3,
                100,
                List.of(member("n1"), member("n2"), member("n3")),
                List.of(new View.AssignedSlots(assignment, SlotSet.parse("" + ScriptedNode.SLOT))),
                EpochGaps.NONE);
    }
}
