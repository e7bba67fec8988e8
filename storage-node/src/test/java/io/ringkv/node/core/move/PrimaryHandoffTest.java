package io.ringkv.node.core.move;

import static io.ringkv.node.core.Messages.get;
import static io.ringkv.node.core.Messages.put;
import static io.ringkv.node.core.ScriptedNode.SLOT;
import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.ScriptedNode;
import io.ringkv.node.core.slot.SlotReport;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.EpochGaps;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** n1 is the active primary of the slot in term 5; n2 is in sync, n3 has not replied yet. */
class PrimaryHandoffTest {
    private static ScriptedNode activeOn(String preferred) {
        ScriptedNode node = ScriptedNode.in(view(5, 5, "n1", preferred));
        node.becomesPrimary();
        return node;
    }

    /** Lets 0.6 s pass, after which the coordinator and n2 reply. */
    private static void livesOn(ScriptedNode node) {
        node.seconds(0.6);
        node.confirms("n2");
        node.coordinatorReplies(node.toCoordinator(Verb.HEARTBEAT), Reply.ok().with("epoch", 5));
    }

    private static String asked(ScriptedNode node) {
        return new String(
                node.toCoordinator(Verb.HAND_OVER).requiredValue(), StandardCharsets.UTF_8);
    }

    private static boolean hasAsked(ScriptedNode node) {
        return node.network.requestsOn(node.coordinator()).stream()
                .anyMatch(request -> request.verb() == Verb.HAND_OVER);
    }

    private static void granted(ScriptedNode node) {
        node.coordinatorReplies(node.toCoordinator(Verb.HAND_OVER), Reply.ok());
        node.push(view(6, 6, "n2", "n2"));
    }

    @Test
    void a_role_returns_to_the_preferred_primary_once_that_is_in_sync() {
        ScriptedNode node = activeOn("n2");
        node.seconds(0.1);
        assertThat(asked(node)).isEqualTo("n2 " + SLOT);
        assertThat(node.toCoordinator(Verb.HAND_OVER).longOption(Option.INCARNATION, 0))
                .isEqualTo(1);
    }

    @Test
    void a_role_stays_with_the_preferred_primary_and_away_from_who_is_not_in_sync() {
        ScriptedNode preferred = activeOn("n1");
        preferred.seconds(1.5);
        assertThat(hasAsked(preferred)).isFalse();
        ScriptedNode behind = activeOn("n3");
        behind.seconds(1.5);
        assertThat(hasAsked(behind)).isFalse();
    }

    @Test
    void what_is_under_way_is_finished_first_and_what_comes_then_goes_to_the_heir() {
        ScriptedNode node = activeOn("n2");
        node.client(put("a"));
        node.seconds(0.02);
        assertThat(hasAsked(node)).isFalse();
        node.client(put("b"));
        assertThat(node.sentTo("n2", Verb.REPLICATE)).hasSize(1);
        node.acknowledges("n2", 2);
        assertThat(node.lastClientReply().field("v")).isEqualTo("5.1");
        assertThat(hasAsked(node)).isTrue();
        granted(node);
        Request passedOn = node.newestTo("n2", Verb.PUT);
        assertThat(new String(passedOn.requiredValue(), StandardCharsets.UTF_8)).isEqualTo("b");
        assertThat(node.clientReplies()).hasSize(1);
    }

    @Test
    void reads_and_negative_answers_are_waited_for_like_writes() {
        ScriptedNode node = activeOn("n2");
        node.client(get());
        node.seconds(0.02);
        assertThat(hasAsked(node)).isFalse();
        node.confirms("n2");
        assertThat(node.clientReplies()).hasSize(1);
        assertThat(hasAsked(node)).isTrue();
    }

    @Test
    void a_slot_whose_requests_do_not_come_to_an_end_stays() {
        ScriptedNode node = activeOn("n2");
        node.client(put("a"));
        node.seconds(0.7);
        assertThat(hasAsked(node)).isFalse();
        node.client(get());
        node.confirms("n2");
        node.acknowledges("n2", 2);
        node.seconds(0.1);
        assertThat(node.clientReplies()).hasSize(2);
    }

    /** As on a disk where each write takes longer than the first attempt to drain the slot waits. */
    @Test
    void a_slot_that_is_always_written_slowly_goes_in_the_end() {
        ScriptedNode node = activeOn("n2");
        for (int i = 0; i < 9 && !hasAsked(node); i++) {
            writeSlowly(node);
            writeSlowly(node);
            node.confirms("n2");
            node.coordinatorReplies(
                    node.toCoordinator(Verb.HEARTBEAT), Reply.ok().with("epoch", 5));
        }
        assertThat(hasAsked(node)).isTrue();
    }

    private static void writeSlowly(ScriptedNode node) {
        node.client(put("a"));
        node.seconds(0.3);
        node.acknowledges("n2", node.sentTo("n2", Verb.REPLICATE).size() + 1);
    }

    @Test
    void a_refusal_and_an_answer_that_never_comes_leave_the_slot_where_it_was() {
        ScriptedNode refused = activeOn("n2");
        refused.seconds(0.1);
        refused.client(put("a"));
        refused.coordinatorReplies(
                refused.toCoordinator(Verb.HAND_OVER),
                Reply.error(ErrorCode.UNAVAILABLE, "it is sick"));
        refused.seconds(0.1);
        refused.acknowledges("n2", 2);
        assertThat(refused.lastClientReply().field("v")).isEqualTo("5.1");

        ScriptedNode unanswered = activeOn("n2");
        unanswered.seconds(0.1);
        unanswered.client(put("a"));
        for (int half = 0; half < 5; half++) {
            livesOn(unanswered);
        }
        unanswered.acknowledges("n2", 2);
        assertThat(unanswered.lastClientReply().field("v")).isEqualTo("5.1");
    }

    @Test
    void a_full_disk_gives_roles_to_anybody_in_sync() {
        ScriptedNode node = activeOn("n1");
        node.turn(() -> node.core.diskFull(true));
        node.seconds(1.2);
        assertThat(asked(node)).isEqualTo("n2 " + SLOT);
    }

    // ---- batch size while clients are served

    private static final SlotSet MANY = SlotSet.parse(SLOT + "-" + (SLOT + 399));

    private static Assignment assignment(long term, String primary) {
        return view(term, term, primary, "n2").shares().get(0).assignment();
    }

    private static View many(long epoch, View.Share... shares) {
        List<Member> members = view(epoch, 5, "n1", "n1").members();
        return new View("c", "", epoch, 3, 100, members, List.of(shares), EpochGaps.NONE);
    }

    private static ScriptedNode activeOnMany(String preferred) {
        return activeOn(preferred, MANY);
    }

    private static ScriptedNode activeOn(String preferred, SlotSet slots) {
        Assignment assignment = view(5, 5, "n1", preferred).shares().get(0).assignment();
        ScriptedNode node = ScriptedNode.in(many(5, new View.Share(assignment, slots)));
        List<SlotReport> nothing = new ArrayList<>();
        slots.forEach(slot -> nothing.add(new SlotReport(slot, 0, 0, false, false, 0)));
        node.promiseFrom("n2", nothing.toArray(SlotReport[]::new));
        node.acknowledges("n2", 1);
        return node;
    }

    private static int slotsAsked(ScriptedNode node) {
        return setAsked(node).size();
    }

    private static SlotSet setAsked(ScriptedNode node) {
        return SlotSet.parse(asked(node).split(" ")[1]);
    }

    private static void servesClients(ScriptedNode node) {
        for (int second = 0; second < 2; second++) {
            for (int i = 0; i < 100; i++) {
                node.client(get());
            }
            livesOn(node);
            livesOn(node);
        }
    }

    @Test
    void those_that_go_home_are_no_more_than_clients_can_bear() {
        ScriptedNode node = activeOnMany("n2");
        node.seconds(0.1);
        assertThat(slotsAsked(node)).isEqualTo(MANY.size());
        node.coordinatorReplies(
                node.toCoordinator(Verb.HAND_OVER), Reply.error(ErrorCode.UNAVAILABLE, "later"));
        servesClients(node);
        assertThat(slotsAsked(node)).isBetween(1, MANY.size() - 1);
    }

    @Test
    void slots_that_nobody_takes_do_not_keep_others_from_their_turn() {
        SlotSet more = SlotSet.parse(SLOT + "-" + (SLOT + 999));
        ScriptedNode node = activeOn("n2", more);
        node.seconds(0.1);
        SlotSet refused = setAsked(node);
        node.coordinatorReplies(
                node.toCoordinator(Verb.HAND_OVER),
                Reply.error(ErrorCode.UNAVAILABLE, "n2 is sick"));
        for (int half = 0; half < 5; half++) {
            livesOn(node);
        }
        assertThat(refused.size()).isLessThan(more.size());
        assertThat(setAsked(node).intersection(refused).isEmpty()).isTrue();
    }

    @Test
    void slots_at_rest_do_not_wait_for_busy_ones() {
        ScriptedNode node = activeOnMany("n2");
        node.client(put("a"));
        node.seconds(0.02);
        assertThat(slotsAsked(node)).isEqualTo(MANY.size() - 1);
    }

    @Test
    void a_busy_slot_does_not_wait_for_those_at_rest_that_nobody_takes() {
        ScriptedNode node = activeOnMany("n2");
        node.seconds(0.02);
        node.coordinatorReplies(
                node.toCoordinator(Verb.HAND_OVER),
                Reply.error(ErrorCode.UNAVAILABLE, "n2 is sick"));
        for (int i = 0; i < 125; i++) {
            node.client(put("a"));
            node.seconds(0.02);
            node.acknowledges("n2", node.sentTo("n2", Verb.REPLICATE).size() + 1);
            if (i % 25 == 24) {
                node.coordinatorReplies(
                        node.toCoordinator(Verb.HEARTBEAT), Reply.ok().with("epoch", 5));
            }
        }
        assertThat(slotsAsked(node)).isEqualTo(MANY.size());
    }

    @Test
    void what_was_not_granted_goes_on_here_once_the_rest_went() {
        ScriptedNode node = activeOnMany("n2");
        node.seconds(0.02);
        node.client(put("a"));
        node.coordinatorReplies(node.toCoordinator(Verb.HAND_OVER), Reply.ok());
        node.seconds(0.02);
        assertThat(node.sentTo("n2", Verb.REPLICATE))
                .as("the view may come yet")
                .isEmpty();
        SlotSet stays = SlotSet.parse("" + SLOT);
        node.push(many(
                6,
                new View.Share(assignment(6, "n2"), MANY.without(stays)),
                new View.Share(assignment(5, "n1"), stays)));
        node.seconds(0.02);
        assertThat(node.sentTo("n2", Verb.REPLICATE)).hasSize(1);
    }

    @Test
    void those_that_leave_a_full_disk_do_not_wait_for_that() {
        ScriptedNode node = activeOnMany("n1");
        servesClients(node);
        node.turn(() -> node.core.diskFull(true));
        servesClients(node);
        assertThat(slotsAsked(node)).isEqualTo(MANY.size());
    }

    // ---- shutdown

    @Test
    void before_a_stop_all_go_at_once() {
        ScriptedNode node = activeOnMany("n1");
        node.client(put("a"));
        node.turn(() -> node.core.shutDown(node.now(), () -> {}));
        node.seconds(0.01);
        assertThat(hasAsked(node)).isFalse();
        node.acknowledges("n2", 2);
        assertThat(slotsAsked(node)).isEqualTo(MANY.size());
    }

    @Test
    void what_was_answered_at_level_one_is_with_the_heir_first() {
        ScriptedNode node = activeOn("n2");
        node.confirms("n2");
        node.client(put("a").option(Option.LEVEL, "one"));
        assertThat(node.lastClientReply().isOk()).isTrue();
        livesOn(node);
        livesOn(node);
        assertThat(hasAsked(node)).isFalse();
        node.acknowledges("n2", 2);
        livesOn(node);
        livesOn(node);
        assertThat(asked(node)).isEqualTo("n2 " + SLOT);
    }

    @Test
    void a_node_that_stops_asks_again_although_it_was_refused_before() {
        ScriptedNode node = activeOn("n2");
        livesOn(node);
        livesOn(node);
        Reply refused = Reply.error(ErrorCode.UNAVAILABLE, "not now");
        node.coordinatorReplies(node.toCoordinator(Verb.HAND_OVER), refused);
        long before = handOvers(node);
        AtomicBoolean gone = new AtomicBoolean();
        node.turn(() -> node.core.shutDown(node.now(), () -> gone.set(true)));
        node.seconds(0.1);
        assertThat(handOvers(node)).isEqualTo(before + 1);
        assertThat(gone).isFalse();
    }

    private static long handOvers(ScriptedNode node) {
        return node.network.requestsOn(node.coordinator()).stream()
                .filter(request -> request.verb() == Verb.HAND_OVER)
                .count();
    }
}
