package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.wire.RespException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

class SequencerTest {
    private static final Request PUT = Request.of(Verb.PUT, new byte[1], new byte[7]);

    private final Sequencer sequencer = new Sequencer();

    @ParameterizedTest
    @EnumSource(names = {"SCAN", "COUNT", "DELETE_ALL"})
    void a_keyspace_wide_request_neither_overtakes_a_write_nor_is_overtaken(Verb verb) {
        Request keyspaceWide = Request.of(verb);
        assertThat(tryAdmit(PUT, false, false)).isTrue();
        assertThat(tryAdmit(PUT, true, false)).isTrue();

        assertThat(tryAdmit(keyspaceWide, true, false)).isFalse();
        assertThat(sequencer.release()).isSameAs(keyspaceWide);
        assertThat(tryAdmit(keyspaceWide, false, false)).isTrue();

        assertThat(tryAdmit(PUT, true, false)).isFalse();
        assertThat(sequencer.heldBytes()).isEqualTo(7);
        assertThat(sequencer.release()).isSameAs(PUT);
        assertThat(sequencer.hasWaitingRequest()).isFalse();
    }

    @Test
    void the_reports_of_an_info_follow_a_count_at_once_but_wait_for_a_flush() {
        assertThat(tryAdmit(Request.of(Verb.COUNT), false, false)).isTrue();
        assertThat(tryAdmit(Request.of(Verb.STATS), true, false)).isTrue();
        assertThat(tryAdmit(PUT, true, false)).isFalse();

        assertThat(tryAdmit(Request.of(Verb.DELETE_ALL), false, false)).isTrue();
        assertThat(tryAdmit(Request.of(Verb.STATS), true, false)).isFalse();
    }

    @Test
    void list_users_waits_for_set_user() {
        Request change = Request.builder(Verb.SET_USER).argument("a").build();
        assertThat(tryAdmit(change, false, false)).isTrue();
        assertThat(tryAdmit(Request.of(Verb.LIST_USERS), true, false)).isFalse();
    }

    @Test
    void the_deletes_of_all_databases_begin_together_and_a_count_waits_for_them() {
        assertThat(tryAdmit(Request.of(Verb.DELETE_ALL), false, false)).isTrue();
        assertThat(tryAdmit(Request.of(Verb.DELETE_ALL), true, false)).isTrue();
        assertThat(tryAdmit(Request.of(Verb.COUNT), true, false)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "SET a 1, MSET a 1 b 2, true",
        "SET a 1, LPUSH queue job, true",
        "SET a 1, BLPOP queue 0, false",
        "SET a 1, PUBLISH news a, false"
    })
    void with_strict_all_commands_on_keys_travel_together(
            String first, String second, boolean joins) throws RespException {
        assertThat(tryAdmit(call(first), false, true)).isTrue();
        assertThat(tryAdmit(call(second), true, true)).isEqualTo(joins);
    }

    @ParameterizedTest
    @CsvSource({"0, 1, false", "1, 0, false", "1, 2, false", "1, 1, true"})
    void with_strict_another_database_waits(int first, int second, boolean joins) {
        assertThat(tryAdmit(PUT.in(first), false, true)).isTrue();
        assertThat(tryAdmit(PUT.in(second), true, true)).isEqualTo(joins);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_change_of_the_setting_waits_for_the_requests_in_flight(boolean wasStrict) {
        assertThat(tryAdmit(PUT, false, wasStrict)).isTrue();
        assertThat(tryAdmit(PUT, true, !wasStrict)).isFalse();
    }

    @Test
    void a_ping_neither_waits_nor_hides_the_requests_before_it() {
        assertThat(tryAdmit(PUT, false, true)).isTrue();
        assertThat(tryAdmit(Request.of(Verb.PING), true, true)).isTrue();
        assertThat(tryAdmit(PUT, true, false)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"false, b, true", "true, b, false", "true, a, true"})
    void with_relaxed_other_slots_wait_for_a_script_that_may_use_undeclared_keys(
            boolean mayUseThem, String key, boolean joins) throws RespException {
        Request script =
                Request.builder(Verb.EVAL).argument("a").value(new byte[1]).build();
        assertThat(sequencer.tryAdmit(eval -> mayUseThem, script, false, false)).isTrue();
        assertThat(tryAdmit(call("SET " + key + " 1"), true, false)).isEqualTo(joins);
    }

    private boolean tryAdmit(Request request, boolean othersInFlight, boolean isStrict) {
        return sequencer.tryAdmit(eval -> true, request, othersInFlight, isStrict);
    }

    private static Request call(String line) throws RespException {
        return Request.call(RedisCommands.TABLE.parse(Stream.of(line.split(" "))
                .map(word -> word.getBytes(StandardCharsets.UTF_8))
                .toList()));
    }
}
