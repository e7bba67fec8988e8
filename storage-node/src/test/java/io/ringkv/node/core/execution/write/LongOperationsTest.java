package io.ringkv.node.core.execution.write;

import static io.ringkv.node.core.TestViews.view;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.ScriptedNode;
import io.ringkv.node.core.ScriptedPrimary;
import io.ringkv.node.core.request.codec.RequestFrame;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.ScriptCall;
import io.ringkv.redis.request.PermissionCache;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

/** Scripts that exceed their time slice of an event loop turn, on keys such as {@code {user:alice}a}. */
class LongOperationsTest {
    private static final String A = "{user:alice}a";
    private static final String BUSY_LOOP = "for i=1,200000 do end ";
    private static final String SLOW_INCR = BUSY_LOOP + "return redis.call('incr',KEYS[1])";

    private final ScriptedPrimary primary = ScriptedPrimary.create();
    private final ScriptedNode node = primary.node;

    private static Request.Builder eval(String script) {
        ScriptCall call = new ScriptCall(
                false, script.getBytes(UTF_8), List.of(A.getBytes(UTF_8)), List.of());
        return Request.builder(Verb.EVAL).argument(A).value(call.encode());
    }

    private List<String> replies() {
        return node.clientReplies().stream()
                .map(reply -> reply.block() == null
                        ? String.valueOf(reply.errorCode())
                        : new String(reply.block(), UTF_8).strip())
                .toList();
    }

    private Reply kill(String... extraArguments) {
        Request.Builder kill = Request.builder(Verb.SCRIPT).argument("KILL");
        List.of(extraArguments).forEach(kill::argument);
        return node.send(77, kill.build());
    }

    @Test
    void other_requests_of_the_slot_wait_in_order_and_see_the_scripts_writes() {
        node.client(eval(SLOW_INCR));
        primary.send("GET " + A);
        primary.send("INCR " + A);
        primary.send("GET " + A);
        node.seconds(0.1);
        assertThat(node.clientReplies()).isEmpty();
        assertThat(primary.records()).isEmpty();
        node.runScript();
        primary.acknowledgeAndConfirm();
        primary.acknowledgeAndConfirm();
        assertThat(replies()).containsExactlyInAnyOrder(":1", "1", "null", "2");
        assertThat(primary.records()).extracting(ReplicatedRecord::joined).containsOnly(false);
    }

    @Test
    void the_default_timeout_does_not_end_a_running_script() {
        node.client(eval(SLOW_INCR));
        primary.runFor(20);
        node.runScript();
        node.seconds(0.1);
        primary.acknowledgeAndConfirm();

        assertThat(replies()).containsExactly(":1");
    }

    @Test
    void a_script_is_stopped_after_a_minute() {
        node.client(eval(SLOW_INCR));
        primary.runFor(61);

        assertThat(replies()).containsExactly("TOO_LARGE");
    }

    /** The primary is alive, so its clients need not look for another one. */
    @Test
    void a_request_that_timed_out_waiting_for_a_script_may_be_retried() {
        node.client(eval(SLOW_INCR).option(Option.TIMEOUT, "300ms"));
        node.milliseconds(5);
        node.client(Request.builder(Verb.GET).argument(A).option(Option.TIMEOUT, "300ms"));
        node.seconds(0.5);
        assertThat(replies()).containsExactly("TOO_LARGE", "OVERLOADED");
    }

    @Test
    void a_script_reads_its_rows_through_the_event_loop_and_writes_atomically() {
        primary.execute("PUT " + A + " 7");
        node.client(
                eval(
                        BUSY_LOOP
                                + "redis.call('set','{user:alice}b',redis.call('get',KEYS[1])) return redis.call('incr',KEYS[1])"));
        node.runScript();
        primary.acknowledgeAndConfirm();
        assertThat(node.lastClientReply().block()).asString().isEqualTo(":8\r\n");
        assertThat(primary.records())
                .extracting(ReplicatedRecord::joined)
                .containsExactly(false, true, false);
        assertThat(primary.execute("GET {user:alice}b").block()).asString().isEqualTo("7");
    }

    /** Each read that is delegated to the event loop costs two thread switches. */
    @Test
    void rows_that_a_script_only_replaces_are_read_in_batches_and_written_over_several_turns() {
        String sets = "for i=1,4000 do redis.call('set','{user:alice}'..i,'x') end return 1";
        for (int round = 1; round <= 2; round++) {
            node.client(eval(sets));
            node.runScript();
            for (int turn = 0; turn < 5; turn++) {
                int before = recordsOfKeys().size();
                node.turn(() -> {});
                assertThat(recordsOfKeys()).hasSizeLessThanOrEqualTo(before + 1_024);
            }
            primary.acknowledgeAndConfirm();
            assertThat(node.lastClientReply().block()).asString().isEqualTo(":1\r\n");
            assertThat(recordsOfKeys()).hasSize(round * 4_000);
        }
        assertThat(recordsOfKeys().subList(4_000, 8_000))
                .allMatch(record -> !record.previous().isNone());
    }

    private List<ReplicatedRecord> recordsOfKeys() {
        return primary.records().stream()
                .filter(record -> record.row().holdsKey())
                .toList();
    }

    @Test
    void a_script_sees_the_time_at_which_it_started() {
        String time = "local t=redis.call('time') return t[1]*1000+t[2]/1000";
        node.client(eval(BUSY_LOOP + time));
        long began = ScriptedPrimary.START_MS;
        node.seconds(1);
        node.runScript();
        primary.acknowledgeAndConfirm();
        assertThat(replies()).containsExactly(":" + began);
    }

    @Test
    void no_key_of_the_slot_expires_while_a_script_runs() {
        primary.execute("PUT --ttl=1s " + A + " 1");
        node.client(eval(BUSY_LOOP + "return redis.call('persist',KEYS[1])"));
        node.seconds(1.5);
        assertThat(primary.rows()).extracting(Row::isTombstone).containsOnly(false);
        node.runScript();
        primary.acknowledgeAndConfirm();
        assertThat(primary.execute("GET " + A).status()).isEqualTo(Status.VALUE);
    }

    @Test
    void a_delete_of_all_keys_restarts_a_script() {
        primary.execute("PUT " + A + " 7");
        node.client(eval(SLOW_INCR));
        node.background.runNext();
        Request deleteAll = Request.builder(Verb.DELETE_ALL)
                .option(Option.FORWARDED)
                .option(Option.EPOCH, 5)
                .build();
        node.turn(() -> node.core.request(node.now(), ScriptedNode.from("n2"), 99, deleteAll));
        node.background.notifyFinished(node.now());
        assertThat(node.clientReplies()).hasSize(1);
        node.runScript();
        primary.acknowledgeAndConfirm();
        assertThat(node.lastClientReply().block()).asString().isEqualTo(":1\r\n");
    }

    @Test
    void a_script_times_out_and_the_waiting_requests_continue() {
        node.client(eval(SLOW_INCR).option(Option.TIMEOUT, "1s"));
        primary.send("INCR " + A);
        node.seconds(1.1);
        primary.acknowledgeAndConfirm();
        assertThat(replies()).containsExactly("TOO_LARGE", "null");
        node.runScript();
        primary.acknowledgeAndConfirm();
        assertThat(node.clientReplies()).hasSize(2);
        assertThat(primary.execute("GET " + A).block()).asString().isEqualTo("1");
    }

    @Test
    void a_request_that_waits_too_long_is_told_why() {
        node.client(eval(SLOW_INCR));
        primary.send("GET --timeout=100ms " + A);
        node.seconds(0.2);
        assertThat(node.lastClientReply().isError(ErrorCode.OVERLOADED)).isTrue();
        assertThat(node.lastClientReply().text()).contains("a script is running", "SCRIPT KILL");
    }

    @Test
    void script_kill_stops_a_script_and_is_sent_to_the_other_nodes() {
        node.client(eval("redis.call('set',KEYS[1],'1') while true do end"));
        assertThat(kill().field("ended")).isEqualTo("1");
        assertThat(node.lastClientReply().text()).contains("SCRIPT KILL; nothing was written");
        assertThat(node.newestTo("n2", Verb.SCRIPT).arguments()).hasSize(2);
        assertThat(kill("HERE").field("ended")).isEqualTo("0");
        node.runScript();
        assertThat(primary.records()).isEmpty();
    }

    @Test
    void script_kill_waits_for_the_other_nodes() {
        Request kill = Request.builder(Verb.SCRIPT).argument("KILL").build();
        node.turn(() -> node.core.request(node.now(), 77, 1, kill));
        node.replies("n2", node.newestTo("n2", Verb.SCRIPT), Reply.ok().with("ended", 0));
        assertThat(node.network.repliesOn(77)).isEmpty();
        node.replies("n3", node.newestTo("n3", Verb.SCRIPT), Reply.ok().with("ended", 1));
        assertThat(node.network.lastReplyOn(77).field("ended")).isEqualTo("1");
    }

    @Test
    void a_script_restarts_in_the_next_term_ahead_of_the_waiting_requests() {
        node.client(eval(SLOW_INCR));
        primary.send("INCR " + A);
        node.background.runNext();
        node.push(view(6, 6, "n2", "n1"));
        node.background.notifyFinished(node.now());
        assertThat(primary.records()).isEmpty();
        assertThat(forwardedVerbs()).containsExactly(Verb.EVAL, Verb.INCR);
    }

    private Stream<Verb> forwardedVerbs() {
        return node.sentTo("n2", Verb.FORWARD).stream()
                .flatMap(frame -> RequestFrame.of(frame, new PermissionCache()).entries().stream())
                .map(entry -> entry.request().action().verb());
    }

    @Test
    void a_script_is_forwarded_to_the_next_primary_when_its_node_stops() {
        node.client(eval(SLOW_INCR));
        node.turn(() -> node.core.shutDown(node.now(), 0, () -> {}));
        node.seconds(0.1);
        assertThat(node.toCoordinator(Verb.HAND_OVER)).isNotNull();
        node.push(view(6, 6, "n2", "n1"));
        assertThat(forwardedVerbs()).containsExactly(Verb.EVAL);
        assertThat(node.clientReplies()).isEmpty();
    }

    @Test
    void a_stopping_node_without_a_successor_refuses_the_script_eventually() {
        node.client(eval(SLOW_INCR));
        node.turn(() -> node.core.shutDown(node.now(), 0, () -> {}));
        node.coordinatorReplies(
                node.toCoordinator(Verb.HEARTBEAT), Reply.error(ErrorCode.UNAVAILABLE, "no"));
        node.seconds(4.5);
        assertThat(node.lastClientReply().text()).contains("stopping; nothing was applied");
    }

    @Test
    void
            a_batch_that_rewrites_a_value_many_times_runs_in_the_background_beyond_the_default_timeout() {
        node.client(Request.builder(Verb.PUT)
                .argument(A)
                .value("x".repeat(1_000_000).getBytes(UTF_8)));
        primary.send("BATCH --count=149" + "\nCOPY {user:alice}a {user:alice}b".repeat(149));
        assertThat(recordsOfKeys()).hasSize(1);
        primary.acknowledgeAndConfirm();
        primary.runFor(20);

        node.runScript();

        assertThat(recordsOfKeys()).hasSize(2);
    }
}
