package io.ringkv.node.core.move;

import static io.ringkv.node.core.Messages.put;
import static io.ringkv.node.core.ScriptedNode.SLOT;
import static io.ringkv.node.core.TestViews.view;
import static io.ringkv.node.core.TestViews.voters;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.ScriptedNode;
import io.ringkv.node.core.slot.SlotReport;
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

    private static ScriptedNode goingToTheLearner() {
        ScriptedNode goes = ScriptedNode.in(moving(voters("n1", "n2"), voters("n3", "n1")));
        goes.becomesPrimary();
        learns(goes);
        holds(goes);
        return goes;
    }

    private static View moving(List<Disk> now, List<Disk> next) {
        View view = view(5, 5, "n1", now, List.of());
        View.Share share = view.shares().get(0);
        return new View(
                "c",
                "",
                5,
                3,
                100,
                view.members(),
                List.of(new View.Share(share.assignment().withNext(next), share.slots())),
                EpochGaps.NONE);
    }

    /** The learner reports an empty slot, which matches the primary's content. */
    private void learns() {
        learns(node);
    }

    private static void learns(ScriptedNode node) {
        node.seconds(0.2);
        Request question = node.newestTo("n3", Verb.DIGEST);
        SlotReport nothing = new SlotReport(SLOT, 0, 0, false, false, 0);
        node.replies("n3", question, Reply.ok().withBlock(SlotReport.encode(List.of(nothing))));
    }

    /** The learner acknowledges the transfer, and syncs it to disk. */
    private static void holds(ScriptedNode node) {
        node.acknowledges("n3", 1);
        node.seconds(0.1);
        node.syncs("n3");
    }

    private long asked() {
        return asked(node);
    }

    private static long asked(ScriptedNode node) {
        return node.network.requestsOn(node.coordinator()).stream()
                .filter(request -> request.verb() == Verb.PROMOTE)
                .count();
    }

    @Test
    void nobody_is_asked_before_the_learner_holds_everything() {
        node.becomesPrimary();
        learns();
        assertThat(asked()).as("it has not acknowledged").isZero();
        node.acknowledges("n3", 1);
        node.seconds(0.4);
        assertThat(asked()).as("a power cut could take it").isZero();
        assertThat(node.newestTo("n3", Verb.DIGEST).option(Option.MODE)).isEqualTo("synced");
        node.syncs("n3");
        node.seconds(1.2);
        Request promote = node.toCoordinator(Verb.PROMOTE);
        assertThat(promote.argument(0)).isEqualTo("n1");
        assertThat(new String(promote.requiredValue(), StandardCharsets.US_ASCII))
                .isEqualTo("5 " + SLOT + "\n");
    }

    @Test
    void requests_wait_while_the_coordinator_is_asked_and_go_on_here_if_it_refuses() {
        ScriptedNode goes = goingToTheLearner();
        goes.seconds(1.2);
        goes.client(put("held"));
        assertThat(goes.sentTo("n2", Verb.REPLICATE)).isEmpty();
        goes.coordinatorReplies(
                goes.toCoordinator(Verb.PROMOTE), Reply.error(ErrorCode.UNAVAILABLE, "not now"));
        goes.seconds(0.1);
        assertThat(goes.sentTo("n2", Verb.REPLICATE)).hasSize(1);
        assertThat(goes.sentTo("n3", Verb.REPLICATE))
                .as("a learner gets every write")
                .hasSize(1);
        goes.acknowledges("n3", 2);
        assertThat(goes.clientReplies()).as("and counts for nothing").isEmpty();
        goes.acknowledges("n2", 2);
        assertThat(goes.lastClientReply().isOk()).isTrue();
    }

    @Test
    void a_write_under_way_is_finished_first() {
        ScriptedNode goes = goingToTheLearner();
        goes.client(put("first"));
        goes.seconds(0.4);
        assertThat(asked(goes)).isZero();
        goes.acknowledges("n3", 2);
        goes.acknowledges("n2", 2);
        goes.seconds(1.2);
        assertThat(goes.lastClientReply().isOk()).isTrue();
        assertThat(asked(goes)).isEqualTo(1);
    }

    @Test
    void nothing_waits_for_a_term_that_this_node_leads_as_well() {
        node.becomesPrimary();
        learns();
        holds(node);
        node.client(put("under way"));
        node.seconds(1.2);
        assertThat(asked()).isEqualTo(1);
        node.client(put("meanwhile"));
        assertThat(node.sentTo("n2", Verb.REPLICATE)).hasSize(2);
    }

    @Test
    void whoever_may_follow_this_node_has_everything_whatever_nobody_waited_for() {
        ScriptedNode leaves = ScriptedNode.in(moving(voters("n1", "n2", "n3"), voters("n2", "n3")));
        leaves.becomesPrimary();
        learns(leaves);
        leaves.confirms("n2");
        leaves.acknowledges("n3", 1);
        leaves.client(put("at once").option(Option.LEVEL, "one"));
        assertThat(leaves.lastClientReply().isOk()).isTrue();
        leaves.acknowledges("n2", 2);
        leaves.seconds(0.4);
        assertThat(asked(leaves)).as("n3 lacks it").isZero();
        leaves.acknowledges("n3", 2);
        leaves.seconds(1.2);
        assertThat(asked(leaves)).isEqualTo(1);
    }

    @Test
    void no_copy_is_given_up_while_one_that_stays_is_away() {
        ScriptedNode three = ScriptedNode.in(moving(voters("n1", "n2", "n3"), voters("n1", "n3")));
        three.becomesPrimary();
        three.seconds(1.2);
        assertThat(asked(three)).as("n3 has not said that it is in sync").isZero();
    }

    @Test
    void a_pause_stops_what_has_begun() {
        node.becomesPrimary();
        learns();
        node.coordinatorReplies(
                node.toCoordinator(Verb.HEARTBEAT),
                Reply.ok().with("epoch", 5).with("moves", "paused"));
        holds(node);
        node.seconds(1.2);
        assertThat(asked()).isZero();
    }

    @Test
    void a_slot_that_does_not_come_to_rest_is_free_nearly_all_the_time() {
        ScriptedNode goes = goingToTheLearner();
        goes.client(put("which n2 never acknowledges"));
        int atOnce = 0;
        for (int i = 0; i < 36; i++) {
            int before = goes.sentTo("n2", Verb.REPLICATE).size();
            goes.client(put("value " + i));
            atOnce += goes.sentTo("n2", Verb.REPLICATE).size() > before ? 1 : 0;
            goes.seconds(0.05);
        }
        assertThat(atOnce).isGreaterThan(30);
    }
}
