package io.ringkv.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.protocol.AnyRequest;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.ScriptCall;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Origin;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.request.RunAction;
import io.ringkv.redis.request.ScriptAction;
import io.ringkv.redis.request.ScriptOptions;
import io.ringkv.redis.request.VerbAction;
import io.ringkv.redis.request.VerbOptions;
import io.ringkv.redis.wire.RespException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

class SequencerTest {
    private static final DataRequest PUT = put(0);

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
        assertThat(tryAdmit(put(first), false, true)).isTrue();
        assertThat(tryAdmit(put(second), true, true)).isEqualTo(joins);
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
        byte[] own = {'a'};
        DataRequest script = request(
                new ScriptAction(
                        own,
                        new ScriptCall(false, new byte[1], List.of(own), List.of()),
                        new ScriptOptions(false, false, false, false, ScriptOptions.Report.NONE),
                        null,
                        null),
                0);
        assertThat(sequencer.tryAdmit(actor(mayUseThem), script, false, false)).isTrue();
        assertThat(tryAdmit(call("SET " + key + " 1"), true, false)).isEqualTo(joins);
    }

    @Test
    void a_run_stays_ordered_after_a_change_of_the_setting() throws RespException {
        DataRequest run = new RunAction(
                        List.of(
                                new CommandAction(args("SET a 1"), false),
                                new CommandAction(args("GET b"), false)),
                        0)
                .toRequest();
        assertThat(tryAdmit(PUT, false, true)).isTrue();
        assertThat(tryAdmit(run, true, false)).isTrue();
        assertThat(tryAdmit(call("GET a"), true, false)).isFalse();
    }

    private boolean tryAdmit(AnyRequest request, boolean othersInFlight, boolean isStrict) {
        return sequencer.tryAdmit(actor(true), request, othersInFlight, isStrict);
    }

    /** Returns an actor that only knows whether scripts may use undeclared keys. */
    private static Actor actor(boolean mayUseThem) {
        return (Actor) Proxy.newProxyInstance(
                Actor.class.getClassLoader(),
                new Class<?>[] {Actor.class},
                (proxy, method, arguments) -> mayUseThem);
    }

    private static DataRequest put(int database) {
        return request(
                new VerbAction(Verb.PUT, new byte[1], new byte[7], VerbOptions.NONE), database);
    }

    /** A command without keys has no typed form. */
    private static AnyRequest call(String line) throws RespException {
        Args args = args(line);
        return args.keys().isEmpty()
                ? Request.call(args)
                : request(new CommandAction(args, false), 0);
    }

    private static DataRequest request(Action action, int database) {
        return new DataRequest(action, Route.in(database), Origin.DEFAULT);
    }

    private static Args args(String line) throws RespException {
        return RedisCommands.TABLE.parse(Stream.of(line.split(" "))
                .map(word -> word.getBytes(StandardCharsets.UTF_8))
                .toList());
    }
}
