package io.ringkv.integration.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.embedded.RingKvExtension;
import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.util.List;

/** What a user without all channels or keys can publish, hear and wait for. */
@Tag("process")
class ChannelPermissionsTest {
    @RegisterExtension
    static final RingKvExtension KV = new RingKvExtension();

    private static void setUser(String rules) throws IOException {
        try (RespWire admin = new RespWire(KV.get().port(), Tool.TIMEOUT)) {
            assertThat(admin.call(("ACL SETUSER " + rules).split(" "))).isEqualTo("+OK\r\n");
        }
    }

    private static RespWire logIn(String user, String rules) throws IOException {
        setUser(user + " on nopass " + rules);
        RespWire wire = new RespWire(KV.get().port(), Tool.TIMEOUT);
        assertThat(wire.call("AUTH", user, "any")).isEqualTo("+OK\r\n");
        return wire;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PUBLISH other m",
                "SPUBLISH other m",
                "SUBSCRIBE own:1 other",
                "SSUBSCRIBE other",
                "PSUBSCRIBE own:1*",
                "EVAL return(redis.call('PUBLISH','other','m')) 0",
                "BLPOP own:1 other 0",
                "CLIENT TRACKING ON BCAST",
                "MONITOR",
                "CLIENT LIST",
                "CLIENT KILL ID 1",
                "CLIENT UNBLOCK 1",
                "CONFIG SET notify-keyspace-events KEA"
            })
    void a_command_outside_the_rules_is_refused(String command) throws IOException {
        try (RespWire wire = logIn("limited", "~own:* &own:* +@all -@admin")) {
            assertThat(wire.call(command.split(" ")))
                    .containsPattern("^-(NOPERM|ERR The user executing)");
            assertThat(wire.call("EVAL", "return redis.call('PUBLISH', 'own:1', 'm')", "0"))
                    .isEqualTo(":0\r\n");
        }
    }

    @Test
    void all_keys_and_commands_do_not_include_the_channels() throws IOException {
        try (RespWire wire = logIn("deaf", "~* +@all")) {
            assertThat(wire.call("SUBSCRIBE", "news")).startsWith("-NOPERM");
            assertThat(wire.call("EVAL", "return redis.call('PUBLISH', 'news', 'm')", "0"))
                    .contains("can't publish");
        }
    }

    @Test
    void a_monitor_cannot_keep_listening_as_another_user() throws IOException {
        try (RespWire wire = new RespWire(KV.get().port(), Tool.TIMEOUT)) {
            wire.call("MONITOR");
            assertThat(wire.call("AUTH", "default", "any"))
                    .startsWith("-ERR a monitor cannot log in");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            ~jobs &news +@all    ; resetkeys resetchannels
            (~jobs &news +@all)  ; clearselectors +blpop +subscribe (~jobs &news +lpush +publish)
            """)
    void losing_a_permission_closes_the_subscriber_and_the_blocked_client(
            String before, String change) throws IOException {
        try (RespWire subscriber = logIn("fading", "reset on nopass " + before);
                RespWire worker = logIn("fading", "on");
                RespWire admin = new RespWire(KV.get().port(), Tool.TIMEOUT)) {
            subscriber.call("SUBSCRIBE", "news");
            worker.send(RespWire.command(List.of("BLPOP", "jobs", "0")));
            Await.until(
                    "the worker waits",
                    Tool.TIMEOUT,
                    () -> admin.call("INFO", "clients").contains("blocked_clients:1"));
            setUser("fading (+get)");
            assertThat(admin.call("PUBLISH", "news", "m")).isEqualTo(":1\r\n");
            assertThat(subscriber.readReply()).contains("message");
            setUser("fading " + change);
            assertThat(subscriber.readToEnd()).isEmpty();
            assertThat(worker.readToEnd()).isEmpty();
        }
    }

    @Test
    void selectors_apply_to_each_command_of_a_script_and_of_a_transaction() throws IOException {
        try (RespWire wire = logIn("split", "+eval +@transaction (~in:* +get) (~out:* +set)")) {
            assertThat(wire.call("EVAL", "return redis.call('SET', 'out:1', 'v')", "0"))
                    .isEqualTo("+OK\r\n");
            assertThat(wire.call("EVAL", "return redis.call('GET', 'out:1')", "0"))
                    .startsWith("-ERR The user executing");
            assertThat(wire.call("CLIENT", "TRACKING", "ON", "BCAST", "PREFIX", "in:"))
                    .startsWith("-NOPERM");
            wire.call("MULTI");
            assertThat(wire.call("GET", "in:1")).isEqualTo("+QUEUED\r\n");
            assertThat(wire.call("SET", "out:1", "v")).isEqualTo("+QUEUED\r\n");
            assertThat(wire.call("SET", "in:1", "v")).startsWith("-NOPERM");
        }
    }
}
