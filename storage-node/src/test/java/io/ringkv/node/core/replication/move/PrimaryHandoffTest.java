package io.ringkv.node.core.replication.move;

import static io.ringkv.node.core.Messages.get;
import static io.ringkv.node.core.Messages.put;
import static io.ringkv.node.core.ScriptedNode.SLOT;
import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.ScriptedNode;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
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
    private static ScriptedNode primaryPreferring(String preferred) {
        ScriptedNode node = ScriptedNode.in(view(5, 5, "n1", preferred));
        node.becomesPrimary();
        return node;
    }

    /** Lets 0.6 s pass, after which the coordinator and n2 reply. */
    private static void keepAlive(ScriptedNode node) {
        node.seconds(0.6);
        node.confirms("n2");
        node.coordinatorReplies(node.toCoordinator(Verb.HEARTBEAT), Reply.ok().with("epoch", 5));
    }

    private static String requestedHandoff(ScriptedNode node) {
        return new String(
                node.toCoordinator(Verb.HAND_OVER).requiredValue(), StandardCharsets.UTF_8);
    }

    private static boolean hasRequestedHandoff(ScriptedNode node) {
        return node.network.requestsOn(node.coordinator()).stream()
                .anyMatch(request -> request.verb() == Verb.HAND_OVER);
    }

    private static void grantHandoff(ScriptedNode node) {
        node.coordinatorReplies(node.toCoordinator(Verb.HAND_OVER), Reply.ok());
        node.push(view(6, 6, "n2", "n2"));
    }

    @Test
    void a_role_returns_to_the_preferred_primary_once_that_is_in_sync() {
        ScriptedNode node = primaryPreferring("n2");
        node.seconds(0.1);
        assertThat(requestedHandoff(node)).isEqualTo("n2 " + SLOT);
        assertThat(node.toCoordinator(Verb.HAND_OVER).longOption(Option.INCARNATION, 0))
                .isEqualTo(1);
    }

    @Test
    void a_role_does_not_return_while_the_preferred_primary_answers_slowly() {
        ScriptedNode node = ScriptedNode.in(view(5, 5, "n1", "n2"));
        node.seconds(0.8);
        node.coordinatorReplies(node.toCoordinator(Verb.HEARTBEAT), Reply.ok().with("epoch", 5));
        node.seconds(0.4);
        node.becomesPrimary();
        node.seconds(0.3);
        assertThat(hasRequestedHandoff(node)).isFalse();

        for (int i = 0; i < 8; i++) {
            node.seconds(0.1);
            node.confirms("n2");
        }
        assertThat(requestedHandoff(node)).isEqualTo("n2 " + SLOT);
    }

    @Test
    void no_handoff_from_the_preferred_primary_or_to_a_lagging_one() {
        ScriptedNode preferred = primaryPreferring("n1");
        preferred.seconds(1.5);
        assertThat(hasRequestedHandoff(preferred)).isFalse();
        ScriptedNode behind = primaryPreferring("n3");
        behind.seconds(1.5);
        assertThat(hasRequestedHandoff(behind)).isFalse();
    }

    @Test
    void in_flight_requests_finish_first_and_later_ones_go_to_the_successor() {
        ScriptedNode node = primaryPreferring("n2");
        node.client(put("a"));
        node.seconds(0.02);
        assertThat(hasRequestedHandoff(node)).isFalse();
        node.client(put("b"));
        assertThat(node.sentTo("n2", Verb.REPLICATE)).hasSize(1);
        node.acknowledges("n2", 2);
        assertThat(node.lastClientReply().field("v")).isEqualTo("5.1");
        assertThat(hasRequestedHandoff(node)).isTrue();
        grantHandoff(node);
        assertThat(node.newestForwardTo("n2").value()).isEqualTo("b");
        assertThat(node.clientReplies()).hasSize(1);
    }

    @Test
    void pending_reads_are_drained_like_writes() {
        ScriptedNode node = primaryPreferring("n2");
        node.client(get());
        node.seconds(0.02);
        assertThat(hasRequestedHandoff(node)).isFalse();
        node.confirms("n2");
        assertThat(node.clientReplies()).hasSize(1);
        assertThat(hasRequestedHandoff(node)).isTrue();
    }

    @Test
    void a_slot_whose_requests_do_not_finish_is_not_handed_off() {
        ScriptedNode node = primaryPreferring("n2");
        node.client(put("a"));
        node.seconds(0.7);
        assertThat(hasRequestedHandoff(node)).isFalse();
        node.client(get());
        node.confirms("n2");
        node.acknowledges("n2", 2);
        node.seconds(0.1);
        assertThat(node.clientReplies()).hasSize(2);
    }

    /** As on a disk where each write takes longer than the first attempt to drain the slot waits. */
    @Test
    void a_slot_with_continuous_slow_writes_is_handed_off_eventually() {
        ScriptedNode node = primaryPreferring("n2");
        for (int i = 0; i < 9 && !hasRequestedHandoff(node); i++) {
            writeSlowly(node);
            writeSlowly(node);
            node.confirms("n2");
            node.coordinatorReplies(
                    node.toCoordinator(Verb.HEARTBEAT), Reply.ok().with("epoch", 5));
        }
        assertThat(hasRequestedHandoff(node)).isTrue();
    }

    private static void writeSlowly(ScriptedNode node) {
        node.client(put("a"));
        node.seconds(0.3);
        node.acknowledges("n2", node.sentTo("n2", Verb.REPLICATE).size() + 1);
    }

    @Test
    void the_slot_stays_after_a_refusal_or_a_timeout() {
        ScriptedNode refused = primaryPreferring("n2");
        refused.seconds(0.1);
        refused.client(put("a"));
        refused.coordinatorReplies(
                refused.toCoordinator(Verb.HAND_OVER),
                Reply.error(ErrorCode.UNAVAILABLE, "it is sick"));
        refused.seconds(0.1);
        refused.acknowledges("n2", 2);
        assertThat(refused.lastClientReply().field("v")).isEqualTo("5.1");

        ScriptedNode unanswered = primaryPreferring("n2");
        unanswered.seconds(0.1);
        unanswered.client(put("a"));
        for (int halfSeconds = 0; halfSeconds < 5; halfSeconds++) {
            keepAlive(unanswered);
        }
        unanswered.acknowledges("n2", 2);
        assertThat(unanswered.lastClientReply().field("v")).isEqualTo("5.1");
    }

    @Test
    void a_full_disk_hands_slots_off_to_any_replica_in_sync() {
        ScriptedNode node = primaryPreferring("n1");
        node.turn(() -> node.core.diskFull(true));
        node.seconds(1.2);
        assertThat(requestedHandoff(node)).isEqualTo("n2 " + SLOT);
    }

    // ---- batch size while clients are served

    private static final SlotSet MANY_SLOTS = SlotSet.parse(SLOT + "-" + (SLOT + 399));

    private static Assignment assignment(long term, String primary) {
        return view(term, term, primary, "n2").assignedSlots().get(0).assignment();
    }

    private static View viewOf(long epoch, View.AssignedSlots... assignedSlots) {
        List<Member> members = view(epoch, 5, "n1", "n1").members();
        return new View("c", "", epoch, 3, 100, members, List.of(assignedSlots), EpochGaps.NONE);
    }

    private static ScriptedNode primaryOfManyPreferring(String preferred) {
        return primaryPreferring(preferred, MANY_SLOTS);
    }

    private static ScriptedNode primaryPreferring(String preferred, SlotSet slots) {
        Assignment assignment =
                view(5, 5, "n1", preferred).assignedSlots().get(0).assignment();
        ScriptedNode node = ScriptedNode.in(viewOf(5, new View.AssignedSlots(assignment, slots)));
        List<SlotReport> emptyReports = new ArrayList<>();
        slots.forEach(slot -> emptyReports.add(new SlotReport(slot, 0, 0, false, false, 0)));
        node.promiseFrom("n2", emptyReports.toArray(SlotReport[]::new));
        node.acknowledges("n2", 1);
        return node;
    }

    private static int requestedSlotCount(ScriptedNode node) {
        return requestedSlots(node).size();
    }

    private static SlotSet requestedSlots(ScriptedNode node) {
        return SlotSet.parse(requestedHandoff(node).split(" ")[1]);
    }

    private static void serveClients(ScriptedNode node) {
        for (int second = 0; second < 2; second++) {
            for (int i = 0; i < 100; i++) {
                node.client(get());
            }
            keepAlive(node);
            keepAlive(node);
        }
    }

    @Test
    void handoffs_to_the_preferred_primary_are_throttled_under_load() {
        ScriptedNode node = primaryOfManyPreferring("n2");
        node.seconds(0.1);
        assertThat(requestedSlotCount(node)).isEqualTo(MANY_SLOTS.size());
        node.coordinatorReplies(
                node.toCoordinator(Verb.HAND_OVER), Reply.error(ErrorCode.UNAVAILABLE, "later"));
        serveClients(node);
        assertThat(requestedSlotCount(node)).isBetween(1, MANY_SLOTS.size() - 1);
    }

    @Test
    void refused_slots_do_not_starve_others() {
        SlotSet more = SlotSet.parse(SLOT + "-" + (SLOT + 999));
        ScriptedNode node = primaryPreferring("n2", more);
        node.seconds(0.1);
        SlotSet refused = requestedSlots(node);
        node.coordinatorReplies(
                node.toCoordinator(Verb.HAND_OVER),
                Reply.error(ErrorCode.UNAVAILABLE, "n2 is sick"));
        for (int halfSeconds = 0; halfSeconds < 5; halfSeconds++) {
            keepAlive(node);
        }
        assertThat(refused.size()).isLessThan(more.size());
        assertThat(requestedSlots(node).intersection(refused).isEmpty()).isTrue();
    }

    @Test
    void idle_slots_do_not_wait_for_busy_ones() {
        ScriptedNode node = primaryOfManyPreferring("n2");
        node.client(put("a"));
        node.seconds(0.02);
        assertThat(requestedSlotCount(node)).isEqualTo(MANY_SLOTS.size() - 1);
    }

    @Test
    void a_busy_slot_does_not_wait_for_refused_idle_slots() {
        ScriptedNode node = primaryOfManyPreferring("n2");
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
        assertThat(requestedSlotCount(node)).isEqualTo(MANY_SLOTS.size());
    }

    @Test
    void slots_that_were_not_granted_resume_once_the_rest_is_handed_off() {
        ScriptedNode node = primaryOfManyPreferring("n2");
        node.seconds(0.02);
        node.client(put("a"));
        node.coordinatorReplies(node.toCoordinator(Verb.HAND_OVER), Reply.ok());
        node.seconds(0.02);
        assertThat(node.sentTo("n2", Verb.REPLICATE))
                .as("the write is held while the new view may still arrive")
                .isEmpty();
        SlotSet stays = SlotSet.parse("" + SLOT);
        node.push(viewOf(
                6,
                new View.AssignedSlots(assignment(6, "n2"), MANY_SLOTS.without(stays)),
                new View.AssignedSlots(assignment(5, "n1"), stays)));
        node.seconds(0.02);
        assertThat(node.sentTo("n2", Verb.REPLICATE)).hasSize(1);
    }

    @Test
    void handoffs_from_a_full_disk_are_not_throttled() {
        ScriptedNode node = primaryOfManyPreferring("n1");
        serveClients(node);
        node.turn(() -> node.core.diskFull(true));
        serveClients(node);
        assertThat(requestedSlotCount(node)).isEqualTo(MANY_SLOTS.size());
    }

    // ---- shutdown

    @Test
    void at_shutdown_all_slots_are_handed_off_at_once() {
        ScriptedNode node = primaryOfManyPreferring("n1");
        node.client(put("a"));
        node.turn(() -> node.core.shutDown(node.now(), 0, () -> {}));
        node.seconds(0.01);
        assertThat(hasRequestedHandoff(node)).isFalse();
        node.acknowledges("n2", 2);
        assertThat(requestedSlotCount(node)).isEqualTo(MANY_SLOTS.size());
    }

    @Test
    void a_write_acknowledged_at_level_one_reaches_the_successor_first() {
        ScriptedNode node = primaryPreferring("n2");
        node.confirms("n2");
        node.client(put("a").option(Option.LEVEL, "one"));
        assertThat(node.lastClientReply().isOk()).isTrue();
        keepAlive(node);
        keepAlive(node);
        assertThat(hasRequestedHandoff(node)).isFalse();
        node.acknowledges("n2", 2);
        keepAlive(node);
        keepAlive(node);
        assertThat(requestedHandoff(node)).isEqualTo("n2 " + SLOT);
    }

    @Test
    void a_stopping_node_retries_a_refused_handoff() {
        ScriptedNode node = primaryPreferring("n2");
        keepAlive(node);
        keepAlive(node);
        Reply refused = Reply.error(ErrorCode.UNAVAILABLE, "not now");
        node.coordinatorReplies(node.toCoordinator(Verb.HAND_OVER), refused);
        long before = handoffCount(node);
        AtomicBoolean stopped = new AtomicBoolean();
        node.turn(() -> node.core.shutDown(node.now(), 0, () -> stopped.set(true)));
        node.seconds(0.1);
        assertThat(handoffCount(node)).isEqualTo(before + 1);
        assertThat(stopped).isFalse();
    }

    private static long handoffCount(ScriptedNode node) {
        return node.network.requestsOn(node.coordinator()).stream()
                .filter(request -> request.verb() == Verb.HAND_OVER)
                .count();
    }
}
