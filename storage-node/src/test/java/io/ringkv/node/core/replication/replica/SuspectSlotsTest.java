package io.ringkv.node.core.replication.replica;

import static io.ringkv.node.core.Messages.confirm;
import static io.ringkv.node.core.Messages.termBump;
import static io.ringkv.node.core.ScriptedNode.SLOT;
import static io.ringkv.node.core.TestViews.replicaSet;
import static io.ringkv.node.core.TestViews.view;
import static io.ringkv.node.core.TestViews.voters;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.ScriptedNode;
import io.ringkv.node.core.TestViews;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.EpochGaps;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** n1 restarts after a power cut, with a suspect store that may have lost its newest writes. */
class SuspectSlotsTest {
    private final ScriptedNode node = new ScriptedNode(StoreHealth.SUSPECT);

    /** Returns the view with the slot's term forced, so that suspect stores count. */
    private static View forced(View view, MemberState stateOfN3) {
        Assignment accepted = view.assignment(SLOT).withForced(true);
        List<View.AssignedSlots> assignedSlots =
                List.of(new View.AssignedSlots(accepted, SlotSet.parse("" + SLOT)));
        List<Member> members = List.of(
                TestViews.member("n1"),
                TestViews.member("n2"),
                TestViews.member("n3", stateOfN3, 0));
        return new View("c", "", view.epoch(), 3, 100, members, assignedSlots, EpochGaps.NONE);
    }

    private static View forced(View view) {
        return forced(view, MemberState.UP);
    }

    private String reportedStoreState() {
        node.seconds(0.6);
        return node.toCoordinator(Verb.HEARTBEAT).option(Option.STORE);
    }

    private String reportedLaggingSlots() {
        byte[] behind = node.toCoordinator(Verb.HEARTBEAT).value();
        return behind == null ? "-" : new String(behind, StandardCharsets.US_ASCII);
    }

    private boolean confirms() {
        return node.requestFrom("n2", confirm(5, 1)).isOk();
    }

    @Test
    void a_node_without_a_view_reports_its_store_as_suspect() {
        node.register(5);
        assertThat(reportedStoreState()).isEqualTo("doubtful");
    }

    @Test
    void a_slot_counts_again_once_its_primary_has_brought_it_in_sync() {
        node.joined(view(5, 5, "n2", "n2"));
        assertThat(node.core.suspectSlotCount()).isEqualTo(1);
        assertThat(reportedStoreState()).isEqualTo("doubtful");
        assertThat(reportedLaggingSlots()).isEqualTo(Integer.toString(SLOT));
        assertThat(node.requestFrom("n2", termBump(0, 5, 0, 0)).items()).isEmpty();
        assertThat(node.core.suspectSlotCount()).isZero();
        assertThat(reportedStoreState()).isEqualTo("whole");
        assertThat(reportedLaggingSlots()).isEqualTo("-");
    }

    /** A confirmation only states that the term is current according to the view; it says nothing about rows. */
    @Test
    void a_suspect_store_confirms_reads_like_any_other() {
        node.joined(view(5, 5, "n2", "n2"));
        assertThat(node.core.suspectSlotCount()).isEqualTo(1);
        assertThat(confirms()).isTrue();
    }

    @Test
    void a_slot_counts_in_a_term_that_accepts_suspect_stores() {
        node.joined(forced(view(5, 5, "n2", "n2")));
        assertThat(node.core.suspectSlotCount()).isZero();
        assertThat(confirms()).isTrue();
    }

    @Test
    void a_slot_only_in_a_prior_replica_set_is_suspect_and_blocks_no_confirmation() {
        View view = view(5, 5, "n2", voters("n2", "n3"), List.of(replicaSet(4, "n1", "n2")));
        node.joined(view);
        assertThat(node.core.suspectSlotCount()).isEqualTo(1);
        assertThat(reportedStoreState()).isEqualTo("doubtful-before");
        assertThat(confirms()).isTrue();
        node.push(forced(view(6, 6, "n2", voters("n2", "n3"), List.of(replicaSet(5, "n1", "n2")))));
        assertThat(node.core.suspectSlotCount()).isZero();
        assertThat(reportedStoreState()).isEqualTo("whole");
    }

    @Test
    void a_view_from_before_this_start_clears_no_suspicion() {
        node.turn(() -> node.core.connected(node.now(), node.coordinator()));
        node.push(forced(view(4, 4, "n2", "n2")));
        assertThat(node.core.suspectSlotCount()).isEqualTo(SlotSet.SLOTS);
        assertThat(confirms())
                .as("no confirmation from a view that may predate the restart")
                .isFalse();
        node.joined(view(5, 5, "n2", "n2"));
        assertThat(node.core.suspectSlotCount()).isEqualTo(1);
    }

    @Test
    void a_view_that_arrives_before_the_registration_reply_takes_effect_with_that_reply() {
        node.turn(() -> node.core.connected(node.now(), node.coordinator()));
        node.push(forced(view(5, 5, "n1", "n1")));
        node.register(5);
        node.connectPeer("n2");
        node.connectPeer("n3");
        assertThat(node.core.suspectSlotCount()).isZero();
        node.seconds(0.2);
        node.promiseFrom("n2", report(4, 7));
        node.promiseFrom("n3", report(4, 7));
        assertThat(node.sentTo("n2", Verb.FETCH_SLOT)).hasSize(1);
    }

    private static SlotReport report(long syncedTerm, long position) {
        return new SlotReport(SLOT, syncedTerm, position, false, false, 77);
    }

    @Test
    void an_older_copy_of_a_disk_is_suspect_as_soon_as_the_coordinator_says_so() {
        ScriptedNode copy = new ScriptedNode(StoreHealth.INTACT);
        assertThat(copy.core.suspectSlotCount()).isZero();
        copy.registerAs("doubtful", 5);
        assertThat(copy.markedSuspect()).isTrue();
        copy.push(view(5, 5, "n2", "n2"));
        assertThat(copy.core.suspectSlotCount()).isEqualTo(1);
        copy.connectPeer("n2");
        assertThat(copy.requestFrom("n2", termBump(0, 5, 0, 0)).items()).isEmpty();
        copy.disconnect(copy.coordinator());
        copy.seconds(0.5);
        copy.registerAs("doubtful", 5);
        assertThat(copy.core.suspectSlotCount())
                .as("it has been brought in sync since")
                .isZero();
    }

    @Test
    void in_a_forced_term_a_new_primary_recovers_from_the_best_of_all_live_voters() {
        node.joined(forced(view(5, 5, "n1", "n1")));
        node.promiseFrom("n2", report(4, 7));
        assertThat(node.sentTo("n2", Verb.FETCH_SLOT))
                .as("it waits for n3, which may have newer writes")
                .isEmpty();
        node.promiseFrom("n3", report(4, 9));
        assertThat(node.sentTo("n3", Verb.FETCH_SLOT)).hasSize(1);
    }

    @Test
    void in_a_forced_term_voters_of_prior_replica_sets_are_waited_for_too() {
        node.joined(
                forced(view(5, 5, "n1", voters("n1"), List.of(replicaSet(4, "n1", "n2", "n3")))));
        node.promiseFrom("n2", report(4, 7));
        assertThat(node.sentTo("n2", Verb.FETCH_SLOT))
                .as("it waits for n3, which may have newer writes")
                .isEmpty();
        node.promiseFrom("n3", report(4, 9));
        assertThat(node.sentTo("n3", Verb.FETCH_SLOT)).hasSize(1);
    }

    @Test
    void in_a_forced_term_a_down_node_is_not_waited_for() {
        node.joined(forced(view(5, 5, "n1", "n1")));
        node.promiseFrom("n2", report(4, 7));
        node.push(forced(view(6, 5, "n1", "n1"), MemberState.DOWN));
        assertThat(node.sentTo("n2", Verb.FETCH_SLOT)).hasSize(1);
    }
}
