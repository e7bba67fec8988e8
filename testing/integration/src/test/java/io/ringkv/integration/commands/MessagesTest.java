package io.ringkv.integration.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealRedis;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.SharedClusterTestBase;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;
import io.ringkv.protocol.Status;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Blocking commands, pub/sub and the {@code CLIENT} commands, with each client on another node. */
@Tag("process")
@Tag("machine")
class MessagesTest extends SharedClusterTestBase {
    private static RespWire connect(int index) throws IOException {
        return new RespWire(ports().get(index), Tool.TIMEOUT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "3"})
    void clients_receive_the_same_bytes_as_from_redis(String version) throws IOException {
        String text;
        try (InputStream in = MessagesTest.class.getResourceAsStream("/resp/dialogues.txt")) {
            text = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
        }
        try (RealRedis redis = RealRedis.version72()) {
            for (String dialogue : text.split("\n\n")) {
                if (version.equals("3") || !dialogue.startsWith("resp3")) {
                    List<String> steps = dialogue.lines()
                            .filter(line -> line.matches("[abc][<>].*"))
                            .toList();
                    List<String> expected =
                            play(steps, Collections.nCopies(3, redis.port()), version);
                    assertThat(play(steps, ports(), version)).isEqualTo(expected);
                }
            }
        }
    }

    private static List<String> play(List<String> steps, List<Integer> ports, String version)
            throws IOException {
        List<String> transcript = new ArrayList<>();
        try (RespWire a = new RespWire(ports.get(0), Tool.TIMEOUT);
                RespWire b = new RespWire(ports.get(1), Tool.TIMEOUT);
                RespWire c = new RespWire(ports.get(2), Tool.TIMEOUT)) {
            List<RespWire> wires = List.of(a, b, c);
            assertThat(a.call("FLUSHALL")).isEqualTo("+OK\r\n");
            for (RespWire wire : wires) {
                wire.call("HELLO", version);
            }
            for (String step : steps) {
                RespWire wire = wires.get(step.charAt(0) - 'a');
                if (step.charAt(1) == '>') {
                    wire.send(RespWire.command(Stream.of(step.split(" "))
                            .skip(1)
                            .map(word -> word.equals("\"\"") ? "" : word)
                            .toList()));
                }
                if (!step.startsWith(">>", 1)) {
                    transcript.add(step + " " + wire.readReply().replace("\r\n", " "));
                }
            }
        }
        return transcript;
    }

    private static void awaitClient(RespWire observer, String pattern) {
        Await.until(
                "a client matches " + pattern,
                Tool.TIMEOUT,
                () -> Pattern.compile(pattern)
                        .matcher(observer.call("CLIENT", "LIST"))
                        .find());
    }

    @Test
    void an_operator_lists_unblocks_and_kills_a_client_of_another_node() throws IOException {
        try (RespWire worker = connect(0);
                RespWire operator = connect(1)) {
            String id = worker.call("CLIENT", "ID").strip().substring(1);
            String isBlocked = "id=" + id + " .* flags=b .* cmd=blpop ";
            worker.send(RespWire.command(List.of("BLPOP", "jobs", "0")));
            awaitClient(operator, isBlocked);
            assertThat(operator.call("CLIENT", "UNBLOCK", id, "ERROR")).isEqualTo(":1\r\n");
            assertThat(worker.readReply()).startsWith("-UNBLOCKED");
            worker.send(RespWire.command(List.of("BLPOP", "jobs", "0")));
            awaitClient(operator, isBlocked);
            assertThat(operator.call("CLIENT", "KILL", "ID", id)).isEqualTo(":1\r\n");
            assertThat(worker.readToEnd()).isEmpty();
            operator.call("RPUSH", "jobs", "job");
            assertThat(operator.call("LLEN", "jobs")).isEqualTo(":1\r\n");
        }
    }

    @Test
    void a_client_that_ends_its_input_behind_a_wait_takes_nothing() throws IOException {
        try (RespWire worker = connect(0);
                RespWire producer = connect(1)) {
            worker.send(RespWire.command(List.of("BLPOP", "left", "0"))
                    + RespWire.command(List.of("BLPOP", "left", "0")));
            awaitClient(producer, "flags=b .* cmd=blpop ");
            assertThat(worker.finishSending().readToEnd()).isEmpty();
            producer.call("RPUSH", "left", "job");
            assertThat(producer.call("LLEN", "left")).isEqualTo(":1\r\n");
        }
    }

    @Test
    void a_client_that_leaves_with_a_long_pipeline_behind_a_wait_takes_nothing()
            throws IOException {
        try (RespWire worker = connect(0);
                RespWire producer = connect(1)) {
            worker.send(RespWire.command(List.of("BLPOP", "behind", "0"))
                    + RespWire.command(List.of("SET", "filler", "x".repeat(1_000)))
                            .repeat(2_000));
            awaitClient(producer, "flags=b .* cmd=blpop ");
            assertThat(worker.finishSending().readToEnd()).isEmpty();
            producer.call("RPUSH", "behind", "job");
            assertThat(producer.call("LLEN", "behind")).isEqualTo(":1\r\n");
        }
    }

    @Test
    void a_monitor_sees_the_commands_of_other_nodes_without_passwords() throws IOException {
        try (RespWire monitor = connect(0);
                RespWire client = connect(1);
                Wire typist = cluster.nodes().get(2).wire()) {
            assertThat(monitor.call("MONITOR")).isEqualTo("+OK\r\n");
            client.call("AUTH", "nobody", "secret");
            client.call("SET", "k", "two\nlines");
            typist.call("PUT k typed");
            StringBuilder seen = new StringBuilder();
            while (seen.indexOf("\"SET\"") < 0 || seen.indexOf("\"PUT\"") < 0) {
                seen.append(monitor.readReply());
            }
            assertThat(seen)
                    .containsPattern("\\+\\d+\\.\\d{6} \\[0 127.0.0.1:\\d+] \"AUTH\"\r\n")
                    .contains("\"SET\" \"k\" \"two\\nlines\"\r\n", "\"PUT\" \"k\" \"typed\"\r\n");
        }
    }

    @Test
    void a_subscriber_that_does_not_read_is_disconnected_and_holds_up_nobody() throws IOException {
        String megabyte = "m".repeat(1 << 20);
        try (RespWire stuck = connect(0);
                RespWire reading = connect(0);
                RespWire publisher = connect(1)) {
            stuck.call("SUBSCRIBE", "large");
            reading.call("SUBSCRIBE", "large");
            int published = 0;
            for (String receivers = ":2\r\n";
                    receivers.equals(":2\r\n") && published < 200;
                    published++) {
                receivers = publisher.call("PUBLISH", "large", megabyte);
                assertThat(receivers).isIn(":1\r\n", ":2\r\n");
                assertThat(reading.readReply().length()).isGreaterThan(megabyte.length());
            }
            assertThat(published).isLessThan(200);
        }
    }

    @Test
    void a_message_does_not_hold_up_a_command_that_waits_for_earlier_ones() throws IOException {
        try (RespWire client = connect(0)) {
            client.call("HELLO", "3");
            client.call("CLIENT", "TRACKING", "ON");
            client.call("GET", "cached");
            client.send("SET cached v\r\nPUBLISH nobody m\r\n");
            assertThat(List.of(client.readReply(), client.readReply(), client.readReply()))
                    .contains("+OK\r\n", ":0\r\n")
                    .anyMatch(reply -> reply.contains("invalidate"));
        }
    }

    @Test
    void the_text_protocol_waits_publishes_and_subscribes() throws IOException {
        try (RespWire subscriber = connect(0);
                Wire typist = cluster.nodes().get(1).wire()) {
            assertThat(subscriber.send("PSUBSCRIBE t* u*\n").readReply().strip())
                    .isEqualTo("OK value=2");
            subscriber.send("BLPOP typed 0\n");
            assertThat(typist.call("PUBLISH typed hello").field("value")).isEqualTo("1");
            typist.call("RPUSH typed job");
            List<String> lines = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                lines.add(subscriber.line().strip());
            }
            assertThat(lines)
                    .containsExactly(
                            "! MESSAGE typed pattern=t* len=5",
                            "hello",
                            "* 1 typed",
                            "* 2 job",
                            "OK count=2");
            assertThat(typist.call("BLPOP typed 0.01").status()).isEqualTo(Status.NOT_FOUND);
        }
    }
}
