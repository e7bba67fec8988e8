package io.ringkv.integration.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.embedded.EmbeddedRingKv;
import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealRedis;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;
import io.ringkv.redis.RedisCommands;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.Flag;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Sends generated commands on all data types to RingKV and to a reference server, and compares the replies. Pages have 64 bytes,
 * so that trees are deep and every kind of split and merge happens.
 */
@Tag("process")
@Tag("machine")
class DifferentialTest {
    private static final int COMMANDS = Integer.getInteger("ringkv.differential.commands", 12_000);
    private static final int PIPELINE_DEPTH = 50;
    private static final Set<String> UNORDERED = Set.of(
            "HKEYS",
            "HVALS",
            "HGETALL",
            "HRANDFIELD",
            "SMEMBERS",
            "SRANDMEMBER",
            "SPOP",
            "SINTER",
            "SUNION",
            "SDIFF",
            "ZRANDMEMBER",
            "HSCAN",
            "SSCAN",
            "ZSCAN");

    private static final Pattern LONG_FRACTION =
            Pattern.compile("(?:\\$\\d+\r\n|(,))(-?(?=[\\d.]{15})\\d+\\.\\d+(?:e[-+]\\d+)?)\r\n");
    private static final Pattern ANY_FRACTION =
            Pattern.compile("(\\$)\\d+\r\n(-?\\d[-+.e\\d]*)\r\n");

    private static EmbeddedRingKv server;
    private static RealRedis redis;

    @BeforeAll
    static void start(@TempDir Path dir) throws IOException {
        server = EmbeddedRingKv.builder()
                .directory(dir)
                .options("--page-bytes=64")
                .start();
        redis = RealRedis.version72();
    }

    @AfterAll
    static void stop() throws IOException {
        redis.close();
        server.close();
    }

    private static long pages() throws IOException {
        try (Wire wire = Wire.open(server.port())) {
            return wire.counter("pages");
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 2, false", "2, 3, false", "4, 2, true"})
    void generated_commands_get_the_replies_of_redis_and_leak_no_page(
            long seed, String protocol, boolean writesFirst) throws IOException {
        RandomCommands commands =
                new RandomCommands(seed + Long.getLong("ringkv.differential.seed", 0));
        try (RespWire ringKv = new RespWire(server.port());
                RespWire reference = new RespWire(redis.port())) {
            for (RespWire wire : List.of(ringKv, reference)) {
                wire.call("HELLO", protocol);
                wire.call("SELECT", "1");
                wire.call("FLUSHDB");
            }
            List<String> mismatches = new ArrayList<>();
            for (int sent = 0; sent < COMMANDS && mismatches.size() < 10; sent += PIPELINE_DEPTH) {
                mismatches.addAll(mismatches(
                        Stream.generate(commands::next)
                                .limit(PIPELINE_DEPTH)
                                .sorted(Comparator.comparing(
                                        command -> writesFirst && !joinsWriteGroup(command)))
                                .toList(),
                        ringKv,
                        reference));
            }
            assertThat(mismatches).isEmpty();
            assertThat(pages()).isGreaterThan(100);
            ringKv.call("FLUSHDB");
            Await.until("all pages are freed", Tool.TIMEOUT, () -> pages() == 0);
        }
    }

    /** A command that fails would split its run, and has no effect. So RingKV gets only the others. */
    @ParameterizedTest
    @CsvSource({"5, 0", "6, 3"})
    void runs_of_generated_commands_get_the_replies_of_redis_and_leak_no_page(
            long seed, String database) throws IOException {
        RandomCommands commands =
                new RandomCommands(seed + Long.getLong("ringkv.differential.seed", 0));
        try (RespWire ringKv = new RespWire(server.port());
                RespWire reference = new RespWire(redis.port())) {
            for (RespWire wire : List.of(ringKv, reference)) {
                wire.call("SELECT", database);
                wire.call("FLUSHDB");
            }
            for (int sent = 0; sent < COMMANDS; sent += PIPELINE_DEPTH) {
                List<List<String>> succeeded = new ArrayList<>();
                List<String> expected = new ArrayList<>();
                while (succeeded.size() < PIPELINE_DEPTH) {
                    List<String> command = commands.next();
                    String reply = reference.call(command);
                    if (!reply.startsWith("-")) {
                        succeeded.add(command);
                        expected.add(reply);
                    }
                }
                assertThat(mismatches(succeeded, ringKv, expected)).isEmpty();
            }
            ringKv.call("FLUSHDB");
            Await.until("all pages are freed", Tool.TIMEOUT, () -> pages() == 0);
        }
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"redis-8, 2", "redis-8, 3", "kvrocks, 2"})
    void newer_commands_get_the_replies_of_their_reference(String name, String protocol)
            throws IOException {
        RandomCommands commands = new RandomCommands(
                Long.getLong("ringkv.differential.seed", 0) + Long.parseLong(protocol),
                "templates-" + name + ".txt");
        try (RealRedis other = name.equals("kvrocks")
                        ? RealRedis.kvrocks()
                        : new RealRedis("redis-server-8.8", List.of());
                RespWire ringKv = new RespWire(server.port());
                RespWire reference = new RespWire(other.port())) {
            for (RespWire wire : List.of(ringKv, reference)) {
                wire.call("HELLO", protocol);
                wire.call("JSON.MSET", "document0", "$", "[]", "document1", "$", "[]");
            }
            List<String> mismatches = new ArrayList<>();
            for (int sent = 0; sent < COMMANDS && mismatches.size() < 10; sent += PIPELINE_DEPTH) {
                mismatches.addAll(mismatches(
                        Stream.generate(commands::next).limit(PIPELINE_DEPTH).toList(),
                        ringKv,
                        reference));
            }
            ringKv.call("FLUSHDB");
            assertThat(mismatches).isEmpty();
        }
    }

    private static boolean joinsWriteGroup(List<String> words) {
        List<byte[]> bytes = words.stream()
                .map(word -> word.getBytes(StandardCharsets.UTF_8))
                .toList();
        Command command = RedisCommands.TABLE.find(bytes);
        return command != null && command.has(Flag.WRITE) && command.keySpecs().size() == 1;
    }

    private static List<String> mismatches(
            List<List<String>> commands, RespWire ringKv, RespWire reference) throws IOException {
        reference.send(pipelineOf(commands));
        List<String> replies = new ArrayList<>();
        while (replies.size() < commands.size()) {
            replies.add(reference.readReply());
        }
        return mismatches(commands, ringKv, replies);
    }

    private static String pipelineOf(List<List<String>> commands) {
        return commands.stream().map(RespWire::command).collect(Collectors.joining());
    }

    private static List<String> mismatches(
            List<List<String>> commands, RespWire ringKv, List<String> replies) throws IOException {
        ringKv.send(pipelineOf(commands));
        List<String> mismatches = new ArrayList<>();
        for (int i = 0; i < commands.size(); i++) {
            List<String> command = commands.get(i);
            String actual = normalized(command, ringKv.readReply());
            String expected = normalized(command, replies.get(i));
            if (!actual.equals(expected)) {
                int from = Math.max(
                        0, Arrays.mismatch(actual.toCharArray(), expected.toCharArray()) - 60);
                mismatches.add("\n" + cut(String.join(" ", command), 0) + ": " + cut(actual, from)
                        + " INSTEAD OF " + cut(expected, from));
            }
        }
        return mismatches;
    }

    private static String cut(String text, int from) {
        return text.substring(from, Math.min(text.length(), from + 200));
    }

    @Test
    void generated_commands_cause_the_keyspace_notifications_of_redis() throws IOException {
        RandomCommands random = new RandomCommands(3 + Long.getLong("ringkv.differential.seed", 0));
        List<List<String>> commands = Stream.generate(random::next)
                // Redis reports no event for a BITFIELD that fails after it has grown the string.
                .filter(command -> !command.contains("FAIL"))
                .limit(COMMANDS / 4)
                .toList();
        List<String> expected = notifications(redis.port(), commands);
        List<String> actual = notifications(server.port(), commands);
        assertThat(IntStream.range(0, commands.size())
                        .filter(i -> !actual.get(i).equals(expected.get(i)))
                        .mapToObj(i -> commands.get(i).stream().limit(8).toList() + ": "
                                + actual.get(i) + " instead of " + expected.get(i)))
                .isEmpty();
    }

    /** Returns the events and keys of each command. */
    private static List<String> notifications(int port, List<List<String>> commands)
            throws IOException {
        List<String> all = new ArrayList<>();
        try (RespWire client = new RespWire(port, Tool.TIMEOUT);
                RespWire subscriber = new RespWire(port, Tool.TIMEOUT)) {
            client.call("SELECT", "2");
            assertThat(client.call("CONFIG", "SET", "notify-keyspace-events", "EA"))
                    .isEqualTo("+OK\r\n");
            subscriber.call("PSUBSCRIBE", "__keyevent@2__:*");
            for (List<String> command : commands) {
                boolean trims = command.get(0).equals("LTRIM");
                String length = trims ? client.call("LLEN", command.get(1)) : "";
                client.call(command);
                // Unlike Redis, RingKV has no event for an LTRIM that removes nothing.
                boolean isIgnored = trims && length.equals(client.call("LLEN", command.get(1)));
                client.call("PUBLISH", "__keyevent@2__:end", "");
                StringBuilder events = new StringBuilder();
                for (String message = subscriber.readReply();
                        !message.contains("__:end");
                        message = subscriber.readReply()) {
                    List<String> lines = message.lines().toList();
                    events.append(lines.get(6).substring("__keyevent@2__:".length()))
                            .append(' ')
                            .append(lines.get(8))
                            .append(' ');
                }
                all.add(isIgnored ? "" : events.toString());
            }
            client.call("FLUSHDB");
        }
        return all;
    }

    /** Removes what may differ: the order of unordered replies, times, and the last digits of scores. */
    private static String normalized(List<String> command, String reply) {
        String name = command.get(0);
        // ZSCAN prints scores in another way than the other commands, depending on the encoding.
        String text = (name.equals("ZSCAN") ? ANY_FRACTION : LONG_FRACTION)
                .matcher(reply)
                .replaceAll(number -> String.format(
                        Locale.ROOT,
                        "%s%.11g\r\n",
                        ",".equals(number.group(1)) ? "," : "",
                        Double.valueOf(number.group(2))))
                .replace("$2\r\n-0\r\n", "$1\r\n0\r\n")
                .replace(",-0\r\n", ",0\r\n")
                .replace("an ID, '+', or '$'", "an ID or '$'");
        if (name.equals("XINFO") || name.equals("XPENDING")) {
            text = text.replaceAll(":\\d{13}\r\n", ":time\r\n")
                    .replaceAll(
                            "((?:idle|inactive|radix-tree-keys|radix-tree-nodes)\r\n):\\d+", "$1:n")
                    .replaceAll("(\r\nC\\d\r\n):\\d+", "$1:time");
        }
        Stream<String> lines = text.lines();
        return (UNORDERED.contains(name) ? lines.sorted() : lines).collect(Collectors.joining(" "));
    }
}
