package io.ringkv.node.core.request.pending;

import static io.ringkv.node.core.Messages.put;
import static io.ringkv.node.core.ScriptedNode.SLOT;
import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.ScriptedNode;
import io.ringkv.node.core.ScriptedPrimary;
import io.ringkv.node.core.TestConfigs;
import io.ringkv.node.core.config.Durability;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.replication.scrub.ScrubTest;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.RequestId;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** How a primary recognises a retried request, and when it may forget the request's id (rules I1 to I3). */
class RequestIdsTest {
    private final ScriptedNode node = ScriptedNode.in(view(5, 5, "n1", "n1"));

    @BeforeEach
    void becomePrimary() {
        node.becomesPrimary();
    }

    @Test
    void an_id_of_a_session_in_the_far_future_is_refused() {
        long tomorrow = 1_700_000_000_000L + node.now() / 1_000_000 + 86_400_000L;
        node.client(put("a").option(Option.REQUEST_ID, tomorrow + 1_000 + "-a-1"));
        assertThat(node.lastClientReply().errorCode()).isEqualTo("BAD_ARGUMENT");
        assertThat(node.sentTo("n2", Verb.REPLICATE)).isEmpty();
        node.client(put("a").option(Option.REQUEST_ID, tomorrow - 1_000 + "-a-1"));
        assertThat(node.sentTo("n2", Verb.REPLICATE)).hasSize(1);
    }

    @Test
    void a_retry_gets_the_original_version_once_it_is_committed() {
        node.client(putWithId("a", 5));
        node.client(putWithId("a", 5));
        node.confirms("n2");
        assertThat(node.clientReplies()).isEmpty();
        node.acknowledges("n2", 2);
        assertThat(node.clientReplies())
                .extracting(reply -> reply.field("v"))
                .containsExactly("5.1", "5.1");
    }

    @Test
    void a_retry_at_level_all_waits_for_all_replicas() {
        ScriptedNode inSync = ScrubTest.primary();
        int before = inSync.clientReplies().size();
        inSync.client(putWithId("b", 5).option(Option.LEVEL, "all"));
        inSync.acknowledges("n2", 3);
        inSync.client(putWithId("b", 5).option(Option.LEVEL, "all"));
        assertThat(inSync.clientReplies()).hasSize(before);
        inSync.acknowledges("n3", 3);
        assertThat(inSync.clientReplies().subList(before, before + 2))
                .extracting(reply -> reply.field("acks"))
                .containsExactly("3/3", "3/3");
    }

    @Test
    void a_retry_of_a_fully_replicated_write_does_not_wait_for_a_later_write() {
        ScriptedNode inSync = ScrubTest.primary();
        inSync.client(putWithId("b", 5).option(Option.LEVEL, "all"));
        inSync.acknowledges("n2", 3);
        inSync.acknowledges("n3", 3);
        int before = inSync.clientReplies().size();
        inSync.client(put("c").option(Option.LEVEL, "all"));
        inSync.client(putWithId("b", 5).option(Option.LEVEL, "all"));
        assertThat(inSync.clientReplies()).hasSize(before + 1);
        assertThat(inSync.lastClientReply().field("acks")).isEqualTo("3/3");
    }

    @Test
    void an_acknowledged_id_is_not_kept_when_its_record_is_overwritten() {
        node.client(putWithId("a", 1_700_000_000_000L));
        node.client(
                put("b").option(Option.REQUEST_ID, "1700000000000-a-2").option(Option.SETTLED, 1));
        node.client(put("c"));
        node.acknowledges("n2", 4);
        assertThat(node.store.get(RowSpace.REQUEST, SLOT, rowKey(1))).isNull();
        assertThat(node.store.get(RowSpace.REQUEST, SLOT, rowKey(2))).isNotNull();
    }

    @Test
    void the_settled_option_needs_a_later_request_id_of_the_same_session() {
        node.client(putWithId("a", 1_700_000_000_000L).option(Option.SETTLED, 1));
        assertThat(node.lastClientReply().errorCode()).isEqualTo("BAD_ARGUMENT");
        node.client(put("a").option(Option.SETTLED, 0));
        assertThat(node.lastClientReply().errorCode()).isEqualTo("BAD_ARGUMENT");
        assertThat(node.sentTo("n2", Verb.REPLICATE)).isEmpty();
    }

    @Test
    void a_conflict_whose_id_cannot_be_stored_writes_nothing() {
        NodeBounds smallBounds = new NodeBounds(0, 1 << 20, 1 << 10, 1 << 10, 1 << 20, 100, 2);
        ScriptedNode bounded = new ScriptedNode(TestConfigs.of(
                        List.of("coordinator"), "", Durability.OS, StoreHealth.EMPTY, smallBounds))
                .joined(view(5, 5, "n1", "n1"));
        bounded.becomesPrimary();
        bounded.client(put("a"));
        for (int number = 1; number <= 2; number++) {
            bounded.client(put("b").option(Option.IF, "absent")
                    .option(Option.REQUEST_ID, "1700000000000-a-" + number));
        }
        int sent = bounded.sentTo("n2", Verb.REPLICATE).size();
        bounded.client(put("b").option(Option.IF, "absent")
                .option(Option.REQUEST_ID, "1700000000000-a-3"));
        assertThat(bounded.lastClientReply().errorCode()).isEqualTo(ErrorCode.OVERLOADED.name());
        assertThat(bounded.sentTo("n2", Verb.REPLICATE)).hasSize(sent);
    }

    @Test
    void a_key_with_eight_concurrent_writes_does_not_accumulate_ids() {
        NodeBounds smallBounds = new NodeBounds(0, 1 << 20, 1 << 10, 1 << 10, 1 << 20, 1_000, 20);
        ScriptedPrimary bounded = ScriptedPrimary.withBounds(smallBounds);
        for (int number = 1; number <= 200; number++) {
            Reply reply = bounded.execute("PUT --request-id=1700000000000-a-" + number
                    + " --settled=" + Math.max(0, number - 8) + " user:alice a");
            assertThat(reply.isOk()).as("request " + number).isTrue();
        }
    }

    @Test
    void the_next_primary_recognises_a_delete_whose_id_has_its_own_row() {
        ScriptedPrimary first = ScriptedPrimary.create();
        String delete = "DELETE --request-id=1700000000000-a-2 --settled=1 user:alice";
        first.execute("PUT user:alice a");
        Reply original = first.execute(delete);
        first.execute("PUT user:alice b");
        assertThat(first.rows()).allMatch(row -> row.requestId() == null);

        ScriptedPrimary next = ScriptedPrimary.successorWith(first.records());

        assertThat(next.execute(delete).field("v")).isEqualTo(original.field("v"));
        assertThat(next.execute("GET user:alice").block()).asString().isEqualTo("b");
    }

    @Test
    void the_number_of_ids_per_slot_is_limited() {
        NodeBounds smallBounds = new NodeBounds(0, 1 << 20, 1 << 10, 1 << 10, 1 << 20, 100, 2);
        ScriptedNode bounded = new ScriptedNode(TestConfigs.of(
                        List.of("coordinator"), "", Durability.OS, StoreHealth.EMPTY, smallBounds))
                .joined(view(5, 5, "n1", "n1"));
        bounded.becomesPrimary();
        for (int number = 1; number <= 3; number++) {
            bounded.client(put("a").option(Option.REQUEST_ID, "1700000000000-a-" + number));
        }
        assertThat(bounded.clientReplies()).isEmpty();
        Request.Builder fourth = put("a").option(Option.REQUEST_ID, "1700000000000-a-4");
        bounded.client(fourth);
        assertThat(bounded.lastClientReply().errorCode()).isEqualTo(ErrorCode.OVERLOADED.name());
        bounded.client(fourth.option(Option.SETTLED, 3));
        for (String session : List.of("b", "c", "d", "e")) {
            bounded.client(
                    put(session).option(Option.REQUEST_ID, "1700000000000-" + session + "-1"));
        }
        assertThat(bounded.clientReplies()).hasSize(1);
        bounded.client(put("f").option(Option.REQUEST_ID, "1700000000000-f-1"));
        assertThat(bounded.clientReplies()).as("refused at twice the limit").hasSize(2);
        bounded.client(put("g"));
        assertThat(bounded.clientReplies())
                .as("refused, because the id of the overwritten value e would need a row")
                .hasSize(3);
        bounded.acknowledges("n2", 9);
        assertThat(bounded.lastClientReply().field("v")).isEqualTo("5.8");
    }

    @Test
    void a_timeout_is_capped_at_a_minute() {
        node.client(put("a").option(Option.TIMEOUT, "1000h"));
        runFor(60, 0);
        assertThat(node.lastClientReply().errorCode()).isEqualTo(ErrorCode.TIMEOUT.name());
    }

    @Test
    void the_session_floor_rises_when_both_clocks_agree_and_older_ids_are_refused() {
        node.client(putWithId("a", 1_700_000_000_000L));
        node.client(put("b"));
        node.acknowledges("n2", 3);
        runFor(200, 0);
        assertThat(node.store.get(RowSpace.REQUEST, SLOT, rowKey(1))).isNull();
        node.client(putWithId("a", 1_700_000_000_000L));
        assertThat(node.lastClientReply().errorCode()).isEqualTo(ErrorCode.TOO_OLD.name());
    }

    @Test
    void the_session_floor_does_not_rise_while_the_coordinators_clock_is_behind() {
        node.client(putWithId("a", 1_700_000_000_000L));
        node.client(put("b"));
        node.acknowledges("n2", 3);
        runFor(200, -2_000_000);
        assertThat(node.store.get(RowSpace.REQUEST, SLOT, rowKey(1))).isNotNull();
    }

    private static Request.Builder putWithId(String value, long sessionMs) {
        return put(value).option(Option.REQUEST_ID, sessionMs + "-a-1");
    }

    private static byte[] rowKey(int number) {
        return StoredRequestId.rowKey(
                ScriptedNode.KEY.getBytes(StandardCharsets.UTF_8),
                RequestId.parse("1700000000000-a-" + number));
    }

    /** Lets time pass with all nodes alive, and the coordinator's clock ahead of the node's by this much. */
    private void runFor(int seconds, long coordinatorAheadMs) {
        for (int halfSeconds = 0; halfSeconds < 2 * seconds; halfSeconds++) {
            node.seconds(0.6);
            long clock = 1_700_000_000_000L + node.now() / 1_000_000 + coordinatorAheadMs;
            node.coordinatorReplies(
                    node.toCoordinator(Verb.HEARTBEAT),
                    Reply.ok().with("epoch", 5).with("clock", clock));
            node.confirms("n2");
            node.confirms("n3");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "PUT %s user:alice 1, CALL %s DEL user:alice",
        "CALL %s INCRBY user:alice 1, PUT %s user:alice 2",
        "CALL %s GETEX user:alice EX 100, CALL %s SET user:alice 2 KEEPTTL",
        "CALL %s INCRBY user:alice 1, CALL %s INCRBY user:alice 2"
    })
    void a_different_request_does_not_get_the_stored_reply(String first, String second) {
        ScriptedPrimary primary = ScriptedPrimary.create();
        String id = "--request-id=1700000000000-a-1";
        Reply original = primary.execute(first.replace("%s", id));
        assertThat(primary.execute(second.replace("%s", id)).text())
                .contains("a different request");
        Reply retried = primary.execute(first.replace("%s", id));
        assertThat(retried.isOk()).isTrue();
        assertThat(retried.block()).isEqualTo(original.block());
    }
}
