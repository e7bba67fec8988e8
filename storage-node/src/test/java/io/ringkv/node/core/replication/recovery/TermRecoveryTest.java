package io.ringkv.node.core.replication.recovery;

import static io.ringkv.node.core.Messages.get;
import static io.ringkv.node.core.Messages.put;
import static io.ringkv.node.core.ScriptedNode.SLOT;
import static io.ringkv.node.core.TestViews.replicaSet;
import static io.ringkv.node.core.TestViews.view;
import static io.ringkv.node.core.TestViews.voters;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.memory.Purpose;
import io.ringkv.node.core.ScriptedNode;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** Term recovery: n1 starts term 5 of the slot as its primary, with n2 and n3 as its replicas (rules T1 to T3). */
class TermRecoveryTest {
    private final ScriptedNode node = ScriptedNode.in(view(5, 5, "n1", "n1"));

    private static SlotReport report(long syncedTerm, long position, long digest) {
        return new SlotReport(SLOT, syncedTerm, position, false, false, digest);
    }

    /** The previous replica set was n2 and n3 alone. */
    private static ScriptedNode afterAMove() {
        return ScriptedNode.in(
                view(5, 5, "n1", voters("n1", "n2", "n3"), List.of(replicaSet(4, "n2", "n3"))));
    }

    private long counter(String name) {
        return node.send(9, Request.of(Verb.STATS)).items().stream()
                .filter(item -> item.word(0).equals(name))
                .mapToLong(item -> Long.parseLong(item.word(1)))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void a_new_primary_replies_to_nothing_before_a_majority_is_in_its_term() {
        node.client(put("a"));
        node.client(get());
        node.seconds(0.1);
        assertThat(node.sentTo("n2", Verb.REPLICATE)).isEmpty();
        node.promiseFrom("n2", report(0, 0, 0));
        assertThat(node.core.recovering())
                .as("n2 has promised, but not acknowledged the term bump")
                .isEqualTo(1);
        assertThat(node.sentTo("n2", Verb.REPLICATE))
                .as("the write follows the term bump")
                .hasSize(1);
        node.confirms("n2");
        assertThat(node.clientReplies()).isEmpty();
        node.acknowledges("n2", 1);
        assertThat(node.core.recovering()).isZero();
        assertThat(node.toCoordinator(Verb.ACTIVE).requiredValue()).isNotEmpty();
        assertThat(node.clientReplies()).as("n2 lacks the write").isEmpty();
        node.acknowledges("n2", 2);
        assertThat(node.clientReplies()).hasSize(2);
    }

    @Test
    void the_values_of_waiting_writes_are_bounded() {
        byte[] value = "v".repeat(1 << 20).getBytes(StandardCharsets.US_ASCII);
        for (int i = 0; i <= node.memory.budget().limitAlone(Purpose.REQUESTS) >> 20; i++) {
            node.client(Request.builder(Verb.PUT).argument(ScriptedNode.KEY).value(value));
        }
        assertThat(node.clientReplies())
                .singleElement()
                .matches(reply -> "OVERLOADED".equals(reply.errorCode()));
        node.client(get());
        assertThat(node.clientReplies()).hasSize(1);
    }

    @Test
    void nothing_is_executed_before_the_recovered_state_is_sent_to_the_replicas() {
        node.promiseFrom("n2", report(4, 9, 77));
        node.client(put("a"));
        assertThat(node.sentTo("n2", Verb.FETCH_SLOT)).hasSize(1);
        assertThat(node.sentTo("n2", Verb.REPLICATE)).isEmpty();
    }

    @Test
    void recovery_of_the_next_term_starts_at_once() {
        assertThat(node.sentTo("n2", Verb.TAKE_OVER)).hasSize(1);
        node.push(view(6, 6, "n1", "n1"));
        assertThat(node.sentTo("n2", Verb.TAKE_OVER)).hasSize(2);
    }

    @Test
    void how_long_a_slot_made_requests_wait_is_counted() {
        node.client(put("a"));
        node.seconds(0.1);
        assertThat(counter("slot-holds")).as("the hold has not ended yet").isZero();
        node.becomesPrimary();
        assertThat(counter("slot-holds")).isEqualTo(1);
        assertThat(counter("slot-hold-max-us")).isBetween(100_000L, 200_000L);
        node.client(put("b"));
        assertThat(counter("slot-holds")).as("nothing waits any more").isEqualTo(1);
    }

    @Test
    void active_terms_are_reported_again_after_reconnecting_to_a_coordinator() {
        node.becomesPrimary();
        node.coordinatorReplies(node.toCoordinator(Verb.ACTIVE), Reply.ok());
        node.disconnect(node.coordinator());
        node.seconds(0.2);
        node.register(view(6, 5, "n1", "n1"));
        node.seconds(0.05);
        assertThat(node.toCoordinator(Verb.ACTIVE).requiredValue()).isNotEmpty();
    }

    @Test
    void a_promise_with_a_suspect_store_does_not_count() {
        node.promiseFrom("n2", new SlotReport(SLOT, 4, 9, false, true, 77));
        assertThat(node.core.recovering()).isEqualTo(1);
        assertThat(node.sentTo("n2", Verb.FETCH_SLOT)).isEmpty();
    }

    @Test
    void the_state_of_the_highest_synced_term_is_fetched_in_full() {
        node.promiseFrom("n3", report(4, 9, 77));
        Request fetch = node.newestTo("n3", Verb.FETCH_SLOT);
        assertThat(fetch.longOption(Option.SLOT, -1)).isEqualTo(SLOT);
        assertThat(fetch.longOption(Option.TERM, -1)).isEqualTo(5);
        assertThat(node.sentTo("n2", Verb.FETCH_SLOT)).isEmpty();
    }

    @Test
    void within_one_synced_term_the_highest_position_wins() {
        ScriptedNode recovering = afterAMove();
        recovering.promiseFrom("n2", report(4, 3, 33));
        recovering.promiseFrom("n3", report(4, 9, 99));
        assertThat(recovering.sentTo("n3", Verb.FETCH_SLOT)).hasSize(1);
        assertThat(recovering.sentTo("n2", Verb.FETCH_SLOT)).isEmpty();
    }

    @Test
    void the_fetch_is_incremental_within_a_term_that_this_node_was_in_sync_with() {
        node.becomesPrimary();
        node.client(put("a"));
        node.push(view(6, 6, "n2", "n1"));
        node.push(view(7, 7, "n1", "n1"));
        node.promiseFrom("n2", report(5, 3, 33));
        assertThat(node.newestTo("n2", Verb.FETCH_SLOT).option(Option.VERSION)).isEqualTo("5.1");
    }

    @Test
    void a_majority_of_every_replica_set_since_the_last_active_term_must_promise() {
        ScriptedNode moved = afterAMove();
        moved.promiseFrom("n2", report(4, 3, 33));
        assertThat(moved.sentTo("n2", Verb.FETCH_SLOT))
                .as("n1 and n2 are a majority of the new replica set, not of the old one")
                .isEmpty();
        moved.promiseFrom("n3", report(4, 3, 33));
        assertThat(moved.sentTo("n2", Verb.FETCH_SLOT)).hasSize(1);
    }

    @Test
    void a_prior_replica_set_is_superseded_once_a_replica_was_in_sync_in_a_newer_term() {
        ScriptedNode moved = ScriptedNode.in(view(
                9, 9, "n1", voters("n1", "n2", "n3"), List.of(replicaSet(6, "n4", "n5", "n6"))));
        moved.promiseFrom("n2", report(6, 3, 33));
        assertThat(moved.sentTo("n2", Verb.FETCH_SLOT)).isEmpty();
        ScriptedNode later = ScriptedNode.in(view(
                9, 9, "n1", voters("n1", "n2", "n3"), List.of(replicaSet(6, "n4", "n5", "n6"))));
        later.promiseFrom("n2", report(7, 3, 33));
        assertThat(later.sentTo("n2", Verb.FETCH_SLOT)).hasSize(1);
    }

    @Test
    void promises_of_a_peer_that_was_lost_are_asked_for_again() {
        ScriptedNode moved = afterAMove();
        moved.promiseFrom("n2", report(4, 3, 33));
        moved.disconnect(moved.to("n2"));
        moved.promiseFrom("n3", report(4, 3, 33));
        assertThat(moved.sentTo("n3", Verb.FETCH_SLOT)).isEmpty();
    }

    @Test
    void of_two_equal_replicas_the_one_without_a_partial_transfer_wins() {
        ScriptedNode recovering = afterAMove();
        recovering.promiseFrom("n2", new SlotReport(SLOT, 4, 9, true, false, 22));
        recovering.promiseFrom("n3", report(4, 9, 33));
        assertThat(recovering.sentTo("n3", Verb.FETCH_SLOT)).hasSize(1);
        assertThat(recovering.sentTo("n2", Verb.FETCH_SLOT)).isEmpty();
    }

    @Test
    void a_source_with_a_log_tail_is_told_a_position_of_an_earlier_term() {
        node.becomesPrimary();
        node.client(put("a"));
        node.push(view(6, 6, "n2", "n1"));
        node.push(view(7, 7, "n1", "n1"));
        node.promiseFrom("n2", report(6, 3, 33));
        assertThat(node.newestTo("n2", Verb.FETCH_SLOT).option(Option.VERSION)).isEqualTo("5.1");
    }
}
