package io.ringkv.integration.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.RedisCommands;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.Flag;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Many connections send every Redis command that accepts the arguments, and every verb at its limits to a node with the smallest heap. The lists
 * come from the command table and {@link Verb}, so additions are covered. The node may refuse requests or close
 * connections, but must keep running.
 */
@Tag("process")
@Tag("full")
class LargeRequestsTest {
    private static final int CONNECTIONS = 40;
    private static final String LARGE = "x".repeat(1_000_000);

    /** The first keys have large values, so that a short command has a long reply. */
    private static final List<String> KEYS =
            IntStream.range(0, 5_000).mapToObj(i -> "k" + i).toList();

    private static final int LARGE_KEYS = 14;
    private static final Pattern INVALID_ARGUMENTS = Pattern.compile(
            "-(WRONGTYPE|CROSSSLOT|ERR (syntax|wrong number|[Ii]nvalid|unknown|numkeys|.* (is not a|not valid)))");
    private static final ExecutorService CLIENTS = Executors.newFixedThreadPool(CONNECTIONS);

    private static RealCluster cluster;
    private static RealServer node;

    private int commandsSent;

    @BeforeAll
    static void start() throws IOException {
        Map<String, String> java = Map.of("KV_JAVA_OPTS", "-Xmx70m -XX:TieredStopAtLevel=1");
        cluster =
                RealCluster.embedded(1, new RealCluster.Options(java, List.of(), List.of()), "n1");
        node = cluster.nodes().get(0);
    }

    @AfterAll
    static void stop() throws IOException {
        CLIENTS.shutdownNow();
        cluster.close();
    }

    /** The node may refuse some of the writes while it is short of memory. */
    private static void fill(List<String> keys, String value) {
        Set<String> unwritten = new LinkedHashSet<>(keys);
        Await.until("the keys are written", Tool.TIMEOUT, () -> {
            List<String> sent = List.copyOf(unwritten);
            try (RespWire wire = new RespWire(node.port(), Tool.TIMEOUT)) {
                for (String key : sent) {
                    wire.send(RespWire.command(List.of("SET", key, value)));
                }
                for (String key : sent) {
                    String reply = wire.readReply();
                    assertThat(reply)
                            .matches("(?s)(\\+OK|-TRYAGAIN .*(memory|large values|lagging|MB)).*");
                    if (reply.equals("+OK\r\n")) {
                        unwritten.remove(key);
                    }
                }
            }
            return unwritten.isEmpty();
        });
    }

    /** Each connection sends the text and reads the replies. All stay open until the last one has done so. */
    private static void sendFromAll(String what, String text) throws Exception {
        byte[] bytes = (text + (text.startsWith("*") ? "" : "@") + "Zend PING\r\n")
                .getBytes(StandardCharsets.US_ASCII);
        Callable<RespWire> client = () -> {
            RespWire wire = new RespWire(node.port(), Tool.TIMEOUT);
            try {
                wire.send(bytes).skipThrough("Zend");
            } catch (SocketTimeoutException timeout) {
                throw timeout;
            } catch (IOException closedOutOfMemory) {
                assertThat(node.isRunning()).as("%s: %s", what, node.logText()).isTrue();
            }
            return wire;
        };
        List<Future<RespWire>> all = CLIENTS.invokeAll(Collections.nCopies(CONNECTIONS, client));
        assertThat(node.logText()).as(what).doesNotContain("OutOfMemoryError");
        for (Future<RespWire> one : all) {
            one.get().close();
        }
        try (RespWire wire = new RespWire(node.port(), Tool.TIMEOUT)) {
            assertThat(wire.call("PING")).as(what).isEqualTo("+PONG\r\n");
        }
    }

    /**
     * Sends the command from all connections, unless its arguments are rejected. A rejected command holds only its
     * input, as every command does.
     */
    private void sendIfValid(String what, List<String> name, List<String> arguments)
            throws Exception {
        List<String> words = new ArrayList<>(name);
        words.addAll(arguments);
        String command = RespWire.command(words);
        try (RespWire wire = new RespWire(node.port(), Tool.TIMEOUT)) {
            String reply = wire.send(command + "Zend PING\r\n").line();
            if (INVALID_ARGUMENTS.matcher(reply).lookingAt()) {
                return;
            }
        } catch (IOException closed) {
            throw new AssertionError(name + what + ": " + node.logText(), closed);
        }
        sendFromAll(name + what, command);
        commandsSent++;
    }

    @Test
    void every_redis_command_with_a_large_argument_and_with_many() throws Exception {
        List<Command> commands = new ArrayList<>(RedisCommands.TABLE.commands());
        commands.removeIf(command -> command.name().equals("quit"));
        // Reads come first, while the large values are there.
        commands.sort(Comparator.comparing(command -> command.has(Flag.WRITE)));
        fill(KEYS.subList(0, LARGE_KEYS), LARGE);
        for (Command command : commands) {
            for (Command form :
                    command.subcommands().isEmpty() ? List.of(command) : command.subcommands()) {
                List<String> name = List.of(form.title().split(" "));
                if (form.arity() != name.size()) {
                    int requiredArguments = Math.abs(form.arity()) - name.size();
                    List<String> arguments = new ArrayList<>();
                    for (int i = 1; i < requiredArguments; i++) {
                        arguments.add(i == 1 ? "k0" : "1");
                    }
                    arguments.add(LARGE);
                    sendIfValid(" with a large argument", name, arguments);
                }
            }
            if (command.arity() < 0) {
                List<String> name = List.of(command.name());
                sendIfValid(" of large values", name, KEYS.subList(0, LARGE_KEYS));
                sendIfValid(" with many arguments", name, KEYS);
            }
        }
        assertThat(commandsSent).isGreaterThan(120);
    }

    @Test
    void every_verb_with_large_values() throws Exception {
        for (Verb verb : Verb.values()) {
            if (verb.supported() && verb.role() != Verb.Role.NODE && verb.isData()) {
                fill(KEYS.subList(0, 1), LARGE);
                String block = verb + " --length=" + LARGE.length() + " k0\n" + LARGE + "\n";
                sendFromAll(verb + " with a block", block);
                sendFromAll(verb + " in a pipeline", (verb + " k0\n").repeat(4));
                sendFromAll(verb + " in a batch", "BATCH --count=4\n" + (verb + " k0\n").repeat(4));
            }
        }
    }

    @Test
    void lists_transactions_and_scripts_with_long_replies() throws Exception {
        fill(KEYS.subList(0, LARGE_KEYS), LARGE);
        fill(KEYS.subList(0, 2_000).stream().map(key -> key + "y".repeat(1_000)).toList(), "v");
        sendFromAll(
                "MGET of one slot",
                RespWire.command(List.of("MGET", "k0", "k0", "k0", "k0", "k0", "k0", "k0", "k0")));
        sendFromAll("MGET in the text protocol", "MGET k0 k1 k2 k3\n");
        sendFromAll("KEYS", RespWire.command(List.of("KEYS", "*")));
        sendFromAll("SCAN", "SCAN --values --limit=1000\n");
        sendFromAll("DELETE_ALL", "DELETE_ALL k1y\n");
        String get = RespWire.command(List.of("GET", "k0"));
        String multi = RespWire.command(List.of("MULTI"));
        sendFromAll("EXEC", multi + get.repeat(4) + RespWire.command(List.of("EXEC")));
        sendFromAll(
                "MULTI", multi + RespWire.command(List.of("SET", "k0", LARGE)).repeat(3));
        String writes = "for i = 1, 1000 do redis.call('setrange', KEYS[1] .. i, 1000000, 'x') end";
        sendFromAll("EVAL that writes", RespWire.command(List.of("EVAL", writes, "1", "{k}")));
        String script =
                "local t = {} for i = 1, 12 do t[i] = redis.call('get', KEYS[1]) end return t";
        sendFromAll("EVAL", RespWire.command(List.of("EVAL", script, "1", "k0")));
    }
}
