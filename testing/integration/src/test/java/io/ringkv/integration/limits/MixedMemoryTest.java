package io.ringkv.integration.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.Flag;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Everything that takes memory happens at once, on three nodes of 256 MB with full caches. The nodes may refuse requests
 * and close connections, but must keep running, and must release every reservation.
 */
@Tag("process")
@Tag("full")
class MixedMemoryTest {
    private static final String BLOB = "v".repeat(500_000);
    private static final int CLIENTS_PER_LOAD = 6;
    private static final int ROUNDS = 2;
    private static final int IDLE_CLIENTS = 30;
    private static final Pattern TRY_AGAIN =
            Pattern.compile("-(TRYAGAIN|CLUSTERDOWN|UNKNOWN|.* did not finish in time)");
    private static final String MALFORMED = "^-(WRONGTYPE|ERR (syntax|wrong number|unknown))";
    private static final Set<String> CACHES = Set.of(
            "memory-connections",
            "memory-row-cache",
            "memory-log-tail",
            "memory-deltas",
            "memory-scripts");

    private final ExecutorService hungryClients = Executors.newCachedThreadPool();
    private final ExecutorService tableClients = Executors.newFixedThreadPool(6);
    private final RealCluster cluster = RealCluster.embedded(
            3,
            new RealCluster.Options(
                    Map.of("KV_JAVA_OPTS", "-Xmx256m -XX:TieredStopAtLevel=1"),
                    List.of(),
                    List.of()),
            "n1",
            "n2",
            "n3");

    MixedMemoryTest() throws IOException {}

    @AfterEach
    void stop() throws IOException {
        hungryClients.shutdownNow();
        tableClients.shutdownNow();
        cluster.close();
    }

    private RespWire connect(int client) throws IOException {
        return new RespWire(cluster.nodes().get(Math.floorMod(client, 3)).port(), Tool.TIMEOUT);
    }

    private static String command(String... words) {
        return RespWire.command(List.of(words));
    }

    private void fill() throws IOException {
        List<List<String>> commands = new ArrayList<>(LargeCommands.fill());
        for (int i = 0; i < CLIENTS_PER_LOAD; i++) {
            commands.add(List.of("SADD", "pair" + i, "a".repeat(1_000), "b".repeat(1_000)));
        }
        try (RespWire wire = connect(0)) {
            wire.send(commands.stream().map(RespWire::command).collect(Collectors.joining()));
            for (int i = 0; i < commands.size(); i++) {
                assertThat(wire.readReply()).doesNotStartWith("-");
            }
            for (int i = 0; i < 360; i++) {
                assertThat(wire.call("SET", "blob" + i, BLOB)).isEqualTo("+OK\r\n");
            }
        }
    }

    /** Returns what the hungry clients with this number send. */
    private static List<String> loads(int client) {
        String pair = "pair" + client;
        String table =
                "local t = {} for i = 1, 40000 do t[i] = string.rep('x', 1000) .. i end return #t";
        String writes = IntStream.range(0, 6)
                .mapToObj(i -> command("SET", pair + ":" + i, BLOB))
                .collect(Collectors.joining());
        return List.of(
                command("SRANDMEMBER", pair, "-15000"),
                command("SRANDMEMBER", pair, "-55000"),
                command("SRANDMEMBER", pair, "-1000000000"),
                command("MULTI")
                        + command("SRANDMEMBER", pair, "-15000")
                        + command("GET", "n")
                        + command("EXEC"),
                command("MULTI") + writes + command("EXEC"),
                command(
                        "EVAL",
                        table,
                        Integer.toString(1 + client % 2),
                        "a" + client,
                        "b" + client),
                command("GET", "blob" + client).repeat(40),
                command("PUBLISH", "news", BLOB).repeat(8),
                command("XADD", "events0", "*", "f", BLOB));
    }

    private Callable<Boolean> hungry(int client, String load) {
        return () -> {
            try (RespWire wire = connect(client)) {
                for (int i = 0; i < ROUNDS; i++) {
                    wire.send(load + command("ECHO", "Zend")).skipThrough("Zend");
                }
                return true;
            } catch (SocketTimeoutException hung) {
                throw hung;
            } catch (IOException closedForMemory) {
                return false;
            }
        };
    }

    /** Returns the first reply that does not ask for a retry. */
    private String callUntilServed(List<String> words) {
        String[] reply = {""};
        Await.until(words.get(0) + " is served", Tool.TIMEOUT, () -> {
            assertAllRunning();
            try (RespWire wire = connect(words.hashCode())) {
                reply[0] = wire.call(words);
            }
            return !TRY_AGAIN.matcher(reply[0]).lookingAt();
        });
        return reply[0];
    }

    private void run(Command command) {
        String key = LargeCommands.keyOf(command);
        if (command.isData() && command.has(Flag.WRITE)) {
            assertThat(callUntilServed(List.of("COPY", key, key + command.name())))
                    .startsWith(":");
            key += command.name();
        }
        String reply = callUntilServed(LargeCommands.call(command, key));
        if (command.isData()) {
            assertThat(reply).as(command.name()).doesNotContainPattern(MALFORMED);
        }
    }

    private void assertAllRunning() {
        for (RealServer node : cluster.nodes()) {
            assertThat(node.isRunning()).as(node::logText).isTrue();
        }
    }

    /** Returns the purposes that hold memory. */
    private static Map<String, Long> reservations(RealServer node) throws IOException {
        try (Wire wire = node.wire()) {
            return wire.call("STATS").items().stream()
                    .filter(item -> item.word(0).matches("memory-(?!budget|used|waits|refusals).*")
                            && !item.word(1).equals("0"))
                    .collect(Collectors.toMap(
                            item -> item.word(0), item -> Long.parseLong(item.word(1))));
        }
    }

    @Test
    void everyNodeSurvivesAndReleasesItsReservations() throws Exception {
        fill();
        List<RespWire> neverRead = new ArrayList<>();
        for (int i = 0; i < IDLE_CLIENTS; i++) {
            neverRead.add(connect(i).send(command("SUBSCRIBE", "news")));
            neverRead.add(connect(i).send(command("BLPOP", "empty" + i, "empty", "0")));
            neverRead.add(connect(i)
                    .send(command("XREAD", "BLOCK", "0", "STREAMS", "events0", "a0", "0", "0")));
            neverRead.add(connect(i).send(command("MULTI") + command("SET", "never", BLOB)));
        }

        List<Future<?>> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS_PER_LOAD; i++) {
            for (String load : loads(i)) {
                clients.add(hungryClients.submit(hungry(i, load)));
            }
        }
        LargeCommands.all()
                .forEach(command -> clients.add(tableClients.submit(() -> run(command))));
        for (Future<?> client : clients) {
            client.get();
            assertAllRunning();
        }
        for (RespWire wire : neverRead) {
            wire.close();
        }

        long refusals = 0;
        for (RealServer node : cluster.nodes()) {
            Await.until(
                    "only the caches of " + node.name() + " hold memory",
                    Tool.TIMEOUT,
                    () -> CACHES.containsAll(reservations(node).keySet()));
            refusals += node.stat("memory-refusals");
        }
        assertThat(refusals).as("the load has reached the budget").isPositive();
    }
}
