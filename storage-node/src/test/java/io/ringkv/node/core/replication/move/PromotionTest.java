package io.ringkv.node.core.replication.move;

import static io.ringkv.node.core.Messages.put;
import static io.ringkv.node.core.ScriptedNode.SLOT;
import static io.ringkv.node.core.TestViews.view;
import static io.ringkv.node.core.TestViews.voters;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.ScriptedNode;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.EpochGaps;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** n1 is the active primary of a slot on n1 and n2, and n3 is to replace n2; in some tests n3 also becomes primary. */
class PromotionTest {
    private final ScriptedNode node =
            ScriptedNode.in(moving(voters("n1", "n2"), voters("n1", "n3")));

    private static ScriptedNode primaryHandingOffToLearner() {
        ScriptedNode outgoing = ScriptedNode.in(moving(voters("n1", "n2"), voters("n3", "n1")));
        outgoing.becomesPrimary();
        learnerReportsEmpty(outgoing);
        learnerSyncs(outgoing);
        return outgoing;
    }

    private static View moving(List<Disk> current, List<Disk> next) {
        View view = view(5, 5, "n1", current, List.of());
        View.AssignedSlots assigned = view.assignedSlots().get(0);
        return new View(
                "c",
                "",
                5,
                3,
                100,
                view.members(),
                List.of(new View.AssignedSlots(
                        assigned.assignment().withNext(next), assigned.slots())),
                EpochGaps.NONE);
    }

    /** The learner reports an empty slot, which matches the primary's content. */
    private void learnerReportsEmpty() {
        learnerReportsEmpty(node);
    }

    private static void learnerReportsEmpty(ScriptedNode node) {
        node.seconds(0.2);
        Request digest = node.newestTo("n3", Verb.DIGEST);
        SlotReport emptyReport = new SlotReport(SLOT, 0, 0, false, false, 0);
        node.replies("n3", digest, Reply.ok().withBlock(SlotReport.encode(List.of(emptyReport))));
    }

    /** The learner acknowledges the transfer, and syncs it to disk. */
    private static void learnerSyncs(ScriptedNode node) {
        node.acknowledges("n3", 1);
        node.seconds(0.1);
        node.syncs("n3");
    }

    private long promotionRequests() {
        return promotionRequests(node);
    }

    private static long promotionRequests(ScriptedNode node) {
        return node.network.requestsOn(node.coordinator()).stream()
                .filter(request -> request.verb() == Verb.PROMOTE)
                .count();
    }

    @Test
    void no_promotion_is_requested_before_the_learner_has_everything() {
        node.becomesPrimary();
        learnerReportsEmpty();
        assertThat(promotionRequests())
                .as("the learner has not acknowledged the transfer")
                .isZero();
        node.acknowledges("n3", 1);
        node.seconds(0.4);
        assertThat(promotionRequests())
                .as("the learner has not fsynced the transfer")
                .isZero();
        assertThat(node.newestTo("n3", Verb.DIGEST).option(Option.MODE)).isEqualTo("synced");
        node.syncs("n3");
        node.seconds(1.2);
        Request promote = node.toCoordinator(Verb.PROMOTE);
        assertThat(promote.argument(0)).isEqualTo("n1");
        assertThat(new String(promote.requiredValue(), StandardCharsets.US_ASCII))
                .isEqualTo("5 " + SLOT + "\n");
    }

    @Test
    void requests_wait_during_a_promotion_and_resume_here_if_it_is_refused() {
        ScriptedNode outgoing = primaryHandingOffToLearner();
        outgoing.seconds(1.2);
        outgoing.client(put("held"));
        assertThat(outgoing.sentTo("n2", Verb.REPLICATE)).isEmpty();
        outgoing.coordinatorReplies(
                outgoing.toCoordinator(Verb.PROMOTE),
                Reply.error(ErrorCode.UNAVAILABLE, "not now"));
        outgoing.seconds(0.1);
        assertThat(outgoing.sentTo("n2", Verb.REPLICATE)).hasSize(1);
        assertThat(outgoing.sentTo("n3", Verb.REPLICATE))
                .as("a learner gets every write")
                .hasSize(1);
        outgoing.acknowledges("n3", 2);
        assertThat(outgoing.clientReplies())
                .as("a learner does not count toward the quorum")
                .isEmpty();
        outgoing.acknowledges("n2", 2);
        assertThat(outgoing.lastClientReply().isOk()).isTrue();
    }

    @Test
    void a_write_in_flight_is_finished_first() {
        ScriptedNode outgoing = primaryHandingOffToLearner();
        outgoing.client(put("first"));
        outgoing.seconds(0.4);
        assertThat(promotionRequests(outgoing)).isZero();
        outgoing.acknowledges("n3", 2);
        outgoing.acknowledges("n2", 2);
        outgoing.seconds(1.2);
        assertThat(outgoing.lastClientReply().isOk()).isTrue();
        assertThat(promotionRequests(outgoing)).isEqualTo(1);
    }

    @Test
    void requests_do_not_wait_if_this_node_stays_primary() {
        node.becomesPrimary();
        learnerReportsEmpty();
        learnerSyncs(node);
        node.client(put("under way"));
        node.seconds(1.2);
        assertThat(promotionRequests()).isEqualTo(1);
        node.client(put("meanwhile"));
        assertThat(node.sentTo("n2", Verb.REPLICATE)).hasSize(2);
    }

    @Test
    void every_possible_successor_has_all_writes_including_those_at_level_one() {
        ScriptedNode leavingPrimary =
                ScriptedNode.in(moving(voters("n1", "n2", "n3"), voters("n2", "n3")));
        leavingPrimary.becomesPrimary();
        learnerReportsEmpty(leavingPrimary);
        leavingPrimary.confirms("n2");
        leavingPrimary.acknowledges("n3", 1);
        leavingPrimary.client(put("at once").option(Option.LEVEL, "one"));
        assertThat(leavingPrimary.lastClientReply().isOk()).isTrue();
        leavingPrimary.acknowledges("n2", 2);
        leavingPrimary.seconds(0.4);
        assertThat(promotionRequests(leavingPrimary)).as("n3 lacks the write").isZero();
        leavingPrimary.acknowledges("n3", 2);
        leavingPrimary.seconds(1.2);
        assertThat(promotionRequests(leavingPrimary)).isEqualTo(1);
    }

    @Test
    void no_replica_is_dropped_while_a_remaining_one_is_out_of_sync() {
        ScriptedNode shrinking =
                ScriptedNode.in(moving(voters("n1", "n2", "n3"), voters("n1", "n3")));
        shrinking.becomesPrimary();
        shrinking.seconds(1.2);
        assertThat(promotionRequests(shrinking)).as("n3 is not in sync yet").isZero();
    }

    @Test
    void a_pause_stops_a_promotion_in_progress() {
        node.becomesPrimary();
        learnerReportsEmpty();
        node.coordinatorReplies(
                node.toCoordinator(Verb.HEARTBEAT),
                Reply.ok().with("epoch", 5).with("moves", "paused"));
        learnerSyncs(node);
        node.seconds(1.2);
        assertThat(promotionRequests()).isZero();
    }

    @Test
    void a_slot_that_cannot_be_drained_is_rarely_blocked() {
        ScriptedNode outgoing = primaryHandingOffToLearner();
        outgoing.client(put("which n2 never acknowledges"));
        int notDelayed = 0;
        for (int i = 0; i < 36; i++) {
            int before = outgoing.sentTo("n2", Verb.REPLICATE).size();
            outgoing.client(put("value " + i));
            notDelayed += outgoing.sentTo("n2", Verb.REPLICATE).size() > before ? 1 : 0;
            outgoing.seconds(0.05);
        }
        assertThat(notDelayed).isGreaterThan(30);
    }
}
