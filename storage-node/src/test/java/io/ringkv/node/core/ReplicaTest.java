package io.ringkv.node.core;

import static io.ringkv.node.core.Messages.direct;
import static io.ringkv.node.core.Messages.record;
import static io.ringkv.node.core.Messages.replicate;
import static io.ringkv.node.core.Messages.termBump;
import static io.ringkv.node.core.ScriptedNode.SLOT;
import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.node.core.ScriptedNode.Forward;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.node.core.storage.transfer.TransferChunk;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreBatch;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.EpochGaps;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.View;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** n1 as a replica: n2 is the primary of the slot in term 5. */
class ReplicaTest {
    private final ScriptedNode node = ScriptedNode.in(view(5, 5, "n2", "n2"));

    private Reply bringInSync() {
        return node.requestFrom("n2", termBump(0, 5, 0, 0));
    }

    private static Request slotRequest(Verb verb, long term) {
        SlotTerms terms = new SlotTerms();
        terms.add(SLOT, term);
        return Request.builder(verb)
                .option(Option.EPOCH, term)
                .value(terms.encode())
                .build();
    }

    private SlotReport reported(Verb verb, String to, long term) {
        List<SlotReport> reports =
                SlotReport.decode(node.requestFrom(to, slotRequest(verb, term)).block());
        assertThat(reports).hasSizeLessThan(2);
        return reports.isEmpty() ? null : reports.get(0);
    }

    // ---- in sync, in order

    @Test
    void records_are_applied_in_order_and_acknowledged_cumulatively() {
        bringInSync();
        Reply reply = node.requestFrom("n2", replicate(1, record(5, 1, "a"), record(5, 2, "b")));
        assertThat(reply.longField("pos", -1)).isEqualTo(3);
        assertThat(reply.items()).isEmpty();
        assertThat(reported(Verb.DIGEST, "n2", 5).position()).isEqualTo(2);
    }

    /** Otherwise a new primary that fetches the whole slot would lose the row too. */
    @Test
    void a_replica_that_has_lost_a_row_stops_instead_of_serving_a_fetch() {
        bringInSync();
        node.requestFrom("n2", replicate(1, record(5, 1, "a")));
        StoreBatch lost = node.store.newBatch();
        lost.delete(RowSpace.DATA, SLOT, ScriptedNode.KEY.getBytes(StandardCharsets.UTF_8));
        node.store.write(lost);
        Request everything = Request.builder(Verb.FETCH_SLOT)
                .option(Option.SLOT, SLOT)
                .option(Option.TERM, 5)
                .build();
        assertThat(node.requestFrom("n2", everything).isError()).isTrue();
        assertThat(node.corruptionReason()).contains("are not those that were written");
    }

    @Test
    void a_record_is_refused_with_its_slot_before_the_replica_is_in_sync() {
        Reply reply = node.requestFrom("n2", replicate(0, record(5, 1, "a")));
        assertThat(reply.items()).hasSize(1);
        assertThat(reply.items().get(0).longField("slot", -1)).isEqualTo(SLOT);
        assertThat(reply.items().get(0).longField("pos", -1)).isZero();
        assertThat(reported(Verb.DIGEST, "n2", 5).position()).isZero();
    }

    @Test
    void with_an_exhausted_disk_a_replica_refuses_puts_and_accepts_deletes() {
        bringInSync();
        assertThat(node.requestFrom("n2", replicate(1, record(5, 1, "a"))).items())
                .isEmpty();
        node.turn(() -> node.core.diskExhausted(true));
        assertThat(node.requestFrom("n2", replicate(2, record(5, 2, "b"))).items())
                .hasSize(1);
        assertThat(node.requestFrom("n2", replicate(3, Messages.deletion(5, 2))).items())
                .isEmpty();
        node.turn(() -> node.core.diskExhausted(false));
        assertThat(node.requestFrom("n2", replicate(4, record(5, 3, "c"))).items())
                .isEmpty();
    }

    @Test
    void a_gap_in_the_log_of_a_slot_is_refused() {
        bringInSync();
        Reply reply = node.requestFrom("n2", replicate(1, record(5, 2, "b")));
        assertThat(reply.items()).hasSize(1);
        assertThat(reported(Verb.DIGEST, "n2", 5).position()).isZero();
    }

    @Test
    void a_gap_in_the_stream_breaks_the_connection() {
        bringInSync();
        assertThat(node.requestFrom("n2", replicate(7, record(5, 1, "a"))).isError())
                .isTrue();
        assertThat(node.network.closed()).contains(ScriptedNode.from("n2"));
    }

    @Test
    void messages_from_an_older_connection_are_never_applied() {
        bringInSync();
        node.handshake("n2", 202);
        assertThat(node.requestFrom("n2", replicate(1, record(5, 1, "a"))).isError())
                .isTrue();
        assertThat(node.send(202, replicate(0, record(5, 1, "a"))).items()).isEmpty();
    }

    @Test
    void a_corrupt_record_is_never_applied() {
        bringInSync();
        Request request = replicate(1, record(5, 1, "a"));
        request.requiredValue()[request.requiredValue().length - 5] ^= 1;
        assertThatThrownBy(() -> node.requestFrom("n2", request)).hasMessageContaining("checksum");
    }

    @Test
    void a_manually_typed_replicate_request_is_unsupported() {
        Reply reply = node.requestFrom(
                "n2",
                Request.builder(Verb.REPLICATE)
                        .option(Option.SLOT, SLOT)
                        .option(Option.TERM, 5)
                        .argument(ScriptedNode.KEY)
                        .value(new byte[] {1})
                        .build());
        assertThat(reply.errorCode()).isEqualTo("UNSUPPORTED");
        assertThat(bringInSync().isOk())
                .as("the replication stream stays usable")
                .isTrue();
    }

    // ---- terms (E4)

    @Test
    void records_of_a_lower_term_or_from_a_non_primary_are_refused() {
        bringInSync();
        node.push(view(6, 6, "n3", "n2"));
        assertThat(node.requestFrom("n2", replicate(1, record(5, 1, "a"))).items())
                .hasSize(1);
        assertThat(node.requestFrom("n2", replicate(2, record(6, 1, "a"))).items())
                .hasSize(1);
        assertThat(node.requestFrom("n3", termBump(0, 6, 0, 0)).items()).isEmpty();
    }

    @Test
    void an_earlier_incarnation_of_the_primary_is_refused() {
        node.handshake("n2", 202);
        node.disconnect(node.to("n2"));
        node.turn(() -> node.core.accepted(node.now(), 203));
        node.send(203, Messages.hello("n2", 99));
        assertThat(node.send(203, termBump(0, 5, 0, 0)).items()).hasSize(1);
    }

    @Test
    void replication_needs_a_node_handshake() {
        Reply reply = node.send(77, termBump(0, 5, 0, 0));
        assertThat(reply.errorCode()).isEqualTo("NOT_AUTHORIZED");
    }

    // ---- promises (T1, E3)

    @Test
    void a_promise_is_given_only_in_a_view_that_is_on_the_disk() {
        node.stopSavingViews();
        node.push(view(6, 6, "n3", "n2"));
        assertThatThrownBy(() -> node.requestFrom("n3", slotRequest(Verb.TAKE_OVER, 6)))
                .hasMessageContaining("no answer");
        assertThat(node.core.epoch()).isEqualTo(5);
    }

    @Test
    void a_promise_waits_for_the_view_that_its_term_comes_from() {
        assertThatThrownBy(() -> node.requestFrom("n3", slotRequest(Verb.TAKE_OVER, 6)))
                .hasMessageContaining("no answer");
        node.push(view(6, 6, "n3", "n2"));
        Reply promise = node.network.lastReplyOn(ScriptedNode.from("n3"));
        assertThat(SlotReport.decode(promise.block())).hasSize(1);
    }

    @Test
    void only_the_primary_of_the_term_gets_a_promise() {
        assertThat(reported(Verb.TAKE_OVER, "n3", 5)).isNull();
        assertThat(reported(Verb.TAKE_OVER, "n2", 4)).isNull();
        assertThat(reported(Verb.TAKE_OVER, "n2", 5)).isNotNull();
    }

    @Test
    void a_malformed_request_is_rejected_at_once_and_waits_for_no_view() {
        Request garbage = Request.builder(Verb.TAKE_OVER)
                .option(Option.EPOCH, 6)
                .value(new byte[] {'a', 'b', 'c'})
                .build();
        assertThatThrownBy(() -> node.requestFrom("n2", garbage))
                .isInstanceOf(IllegalArgumentException.class);
        node.push(view(6, 6, "n3", "n2"));
        assertThat(node.core.epoch()).isEqualTo(6);
    }

    // ---- confirmations (Q1)

    private Reply confirmation(String sender, long epoch) {
        return node.requestFrom(sender, Messages.confirm(epoch, 3));
    }

    @Test
    void an_epoch_is_confirmed_if_the_sender_has_lost_no_slot_since() {
        assertThat(confirmation("n2", 5).isOk()).isTrue();
        assertThat(confirmation("n2", 5).longField("round", 0)).isEqualTo(3);
    }

    @Test
    void an_epoch_that_this_node_does_not_hold_is_confirmed_once_it_does() {
        assertThatThrownBy(() -> confirmation("n2", 6)).hasMessageContaining("no answer");
        node.push(view(6, 6, "n2", "n2"));
        assertThat(node.network.lastReplyOn(ScriptedNode.from("n2")).isOk()).isTrue();
    }

    @Test
    void of_confirmations_that_are_too_early_only_the_newest_waits() {
        assertThatThrownBy(() -> confirmation("n2", 6)).hasMessageContaining("no answer");
        assertThat(confirmation("n2", 7).isError())
                .as("the superseded CONFIRM is rejected")
                .isTrue();
        node.push(view(7, 6, "n2", "n2"));
        assertThat(node.network.lastReplyOn(ScriptedNode.from("n2")).isOk()).isTrue();
    }

    @Test
    void a_sender_that_has_lost_a_slot_since_is_refused_even_if_it_regained_it() {
        View after = view(7, 7, "n2", "n2");
        node.push(new View(
                "c",
                "",
                7,
                3,
                100,
                List.of(
                        TestViews.member("n1"),
                        TestViews.member("n2", MemberState.UP, 6),
                        TestViews.member("n3")),
                after.assignedSlots(),
                EpochGaps.NONE));
        assertThat(confirmation("n2", 5).isError()).isTrue();
        assertThat(confirmation("n2", 7).isOk()).isTrue();
    }

    // ---- requests of clients

    @Test
    void a_request_is_forwarded_to_the_primary_with_its_remaining_timeout() {
        node.client(Messages.put("a").option(Option.TIMEOUT, "3s"));
        Forward forwarded = node.newestForwardTo("n2");
        assertThat(forwarded.header().timeoutMs()).isEqualTo(3_000);
        node.replies("n2", forwarded, Reply.ok().with("v", "5.1"));
        assertThat(node.lastClientReply().field("v")).isEqualTo("5.1");
    }

    @Test
    void a_forwarded_request_is_not_forwarded_again() {
        node.forwardFrom("n3", Messages.get());
        Reply reply = node.repliesForwardedTo("n3").get(0);
        assertThat(reply.errorCode()).isEqualTo("NOT_PRIMARY");
        assertThat(reply.field("node")).isEqualTo("n2");
        assertThat(node.forwardedTo("n2")).isEmpty();
    }

    @Test
    void a_write_whose_connection_broke_is_unknown_and_a_read_starts_over() {
        node.client(direct(Messages.put("a")));
        node.client(direct(Messages.get()));
        node.disconnect(node.to("n2"));
        assertThat(node.clientReplies()).hasSize(1);
        assertThat(node.lastClientReply().errorCode()).isEqualTo("TIMEOUT");
        node.seconds(0.3);
        node.connectPeer("n2");
        node.seconds(0.1);
        node.replies("n2", node.newestForwardTo("n2"), Reply.notFound());
        assertThat(node.clientReplies()).hasSize(2);
    }

    private static Reply refused() {
        return Reply.error(ErrorCode.NOT_PRIMARY, "another node serves this key");
    }

    @Test
    void requests_that_the_primary_refused_are_retried_in_arrival_order() {
        node.client(direct(Messages.put("a")));
        node.client(direct(Messages.get()));
        List<Forward> sent = node.forwardedTo("n2");
        node.replies("n2", sent.get(1), refused());
        node.client(direct(Messages.delete()));
        assertThat(node.forwardedTo("n2")).as("it must not overtake").hasSize(2);
        node.replies("n2", sent.get(0), refused());
        node.seconds(0.1);
        assertThat(node.forwardedTo("n2"))
                .map(Forward::verb)
                .containsExactly(Verb.PUT, Verb.GET, Verb.PUT, Verb.GET, Verb.DELETE);
        assertThat(node.clientReplies()).isEmpty();
    }

    @Test
    void a_request_that_a_later_one_overtook_fails_with_nothing_applied() {
        node.client(direct(Messages.put("a")));
        node.client(direct(Messages.put("b")));
        List<Forward> puts = node.forwardedTo("n2");
        node.replies("n2", puts.get(0), refused());
        node.replies("n2", puts.get(1), Reply.ok().with("v", "5.1"));
        assertThat(node.clientReplies()).hasSize(2);
        assertThat(node.clientReplies().get(0).errorCode()).isEqualTo("UNAVAILABLE");
        assertThat(node.clientReplies().get(1).isOk()).isTrue();
    }

    @Test
    void a_read_that_was_lost_after_a_later_write_was_answered_does_not_start_over() {
        node.client(direct(Messages.get()));
        node.client(direct(Messages.put("a")));
        node.replies("n2", node.newestForwardTo("n2"), Reply.ok().with("v", "5.1"));
        node.disconnect(node.to("n2"));
        assertThat(node.clientReplies()).hasSize(2);
        assertThat(node.lastClientReply().errorCode()).isEqualTo("UNAVAILABLE");
    }

    @Test
    void no_request_goes_to_the_next_primary_while_one_is_in_flight_to_the_previous() {
        node.client(Messages.put("a"));
        node.push(view(6, 6, "n3", "n2"));
        node.client(Messages.put("b"));
        assertThat(node.forwardedTo("n3")).isEmpty();
        node.replies("n2", node.newestForwardTo("n2"), refused());
        node.seconds(0.1);
        assertThat(node.forwardedTo("n3")).map(Forward::value).containsExactly("a", "b");
    }

    @Test
    void a_read_at_level_one_is_served_locally() {
        bringInSync();
        node.requestFrom("n2", replicate(1, record(5, 1, "a")));
        Reply reply = node.send(9, Messages.get().option(Option.LEVEL, "one").build());
        assertThat(new String(reply.block())).isEqualTo("a");
    }

    /** This replica has left term 5 at position 2, and has not seen term 4. */
    @ParameterizedTest
    @CsvSource({"5.1, true", "5.2, true", "5.3, false", "4.1, false"})
    void a_fetch_from_an_earlier_term_is_incremental_if_this_replica_has_passed_its_position(
            String position, boolean isIncremental) {
        bringInSync();
        node.requestFrom("n2", replicate(1, record(5, 1, "a"), record(5, 2, "b")));
        node.push(view(6, 6, "n2", "n2"));
        node.requestFrom("n2", termBump(3, 6, 0, node.core.digest(SLOT)));
        Request fetch = Request.builder(Verb.FETCH_SLOT)
                .option(Option.SLOT, SLOT)
                .option(Option.TERM, 6)
                .option(Option.VERSION, position)
                .build();
        TransferChunk chunk = TransferChunk.decode(node.requestFrom("n2", fetch).block());
        assertThat(chunk.incremental()).isEqualTo(isIncremental);
        assertThat(chunk.keys()).hasSize(position.equals("5.2") ? 0 : 1);
    }
}
