package io.ringkv.node.core;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.node.core.request.codec.ParsedLines;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.redis.command.ScriptCall;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.stream.Stream;

/** What a primary does while another shard holds the memory that a request needs. */
class MemoryPressureTest {
    private static final String KEY = "{user:alice}a";
    private static final String LARGE = "v".repeat(5_000);
    private static final String HUNGRY_INCR =
            "local t = {} for i = 1, 20 do t[i] = string.rep('x', 500000) end return redis.call('incr', KEYS[1])";

    private final ScriptedPrimary primary = ScriptedPrimary.create();
    private final ScriptedNode node = primary.node;

    @AfterEach
    void everyReservationIsReleased() {
        assertThat(List.of(Purpose.REQUESTS, Purpose.COMMANDS, Purpose.REPLIES))
                .allMatch(purpose -> node.memory.used(purpose) == 0);
    }

    private void assertRefusedFor(Purpose purpose) {
        assertThat(node.lastClientReply().toString())
                .contains("OVERLOADED", purpose.description(), "nothing was applied");
    }

    private void eval(String script) {
        ScriptCall call = new ScriptCall(
                false, script.getBytes(UTF_8), List.of(KEY.getBytes(UTF_8)), List.of());
        node.client(Request.builder(Verb.EVAL).argument(KEY).value(call.encode()));
    }

    private void call(String... words) {
        node.client(Request.builder(Verb.CALL)
                .value(RespArray.encode(
                        Stream.of(words).map(word -> word.getBytes(UTF_8)).toList())));
    }

    @Test
    void a_large_write_is_refused_and_a_small_one_is_served() {
        node.exhaust(Purpose.REQUESTS);
        primary.execute("PUT " + KEY + " " + LARGE);
        assertRefusedFor(Purpose.REQUESTS);
        assertThat(primary.execute("PUT --if=absent " + KEY + " v").isOk()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET #", "DELETE --get #", "PUT --get --if=absent # v"})
    void a_request_with_a_large_reply_is_refused_before_it_is_applied(String line) {
        primary.execute("PUT " + KEY + " " + LARGE);
        primary.execute("PUT " + KEY + "small v");
        Reservation taken = node.exhaust(Purpose.REPLIES);
        primary.execute(line.replace("#", KEY));
        assertRefusedFor(Purpose.REPLIES);
        call("GETDEL", KEY);
        assertRefusedFor(Purpose.REPLIES);
        assertThat(primary.execute("GET " + KEY + "small").block()).hasSize(1);
        taken.releaseAll();
        assertThat(primary.execute("GET " + KEY).block()).hasSize(LARGE.length());
    }

    @Test
    void a_script_waits_for_memory_and_takes_effect_once() {
        Reservation taken = node.exhaust(Purpose.COMMANDS);
        eval(HUNGRY_INCR);
        node.runScript();
        primary.runFor(1);
        assertThat(node.background.waiting()).isZero();
        assertThat(node.clientReplies()).isEmpty();

        taken.releaseAll();
        node.seconds(0.1);
        node.runScript();
        primary.acknowledgeAll();
        assertThat(node.lastClientReply().block()).asString(UTF_8).isEqualTo(":1\r\n");
    }

    @Test
    void a_script_that_waits_too_long_is_refused_by_name_and_cannot_catch_that() {
        node.exhaust(Purpose.COMMANDS);
        eval("redis.call('set', KEYS[1], 1) pcall(function() " + HUNGRY_INCR + " end)");
        node.runScript();
        primary.runFor(3);
        assertRefusedFor(Purpose.COMMANDS);
        assertThat(primary.rows()).isEmpty();
    }

    @Test
    void a_long_reply_is_reserved_while_it_is_built_and_until_it_is_dropped() {
        call("SADD", KEY, LARGE);
        primary.acknowledgeAll();
        call("SRANDMEMBER", KEY, "-4000");
        node.background.runNext();
        assertThat(node.memory.used(Purpose.COMMANDS)).isGreaterThan(19_000_000);
        node.background.notifyFinished(node.now());
        assertThat(node.memory.used(Purpose.COMMANDS)).isGreaterThan(19_000_000);
        primary.runFor(3);
    }

    @Test
    void a_reader_may_pause_in_a_long_reply_until_others_lack_memory() {
        call("SADD", KEY, LARGE);
        primary.acknowledgeAll();
        call("SRANDMEMBER", KEY, "-4000");
        node.runScript();
        primary.acknowledgeAndConfirm();
        node.client(ParsedLines.chunk(
                "CALL SRANDMEMBER " + KEY + " -4000", node.lastClientReply().field("cursor")));
        primary.acknowledgeAndConfirm();
        assertThat(node.lastClientReply().isOk()).isTrue();
        primary.runFor(15);
        assertThat(node.memory.used(Purpose.COMMANDS)).isPositive();

        node.memory.budget().countWait();
        primary.runFor(1);
        assertThat(node.memory.used(Purpose.COMMANDS)).isZero();
    }

    @Test
    void a_late_replica_is_dropped_when_the_backlogs_of_all_shards_exceed_the_budget() {
        byte[] value = "v".repeat(1 << 20).getBytes(UTF_8);
        for (int i = 0; i < 2; i++) {
            node.client(Request.builder(Verb.PUT).argument(KEY).value(value));
        }
        primary.runFor(3);
        assertThat(node.core.backlog().peerBytes()).isPositive();
        node.memory.reservation(Purpose.REPLICATION).add(node.memory.budget().totalBytes() / 2);
        node.seconds(0.1);
        assertThat(node.core.backlog().peerBytes()).isZero();
        node.seconds(3);
    }
}
