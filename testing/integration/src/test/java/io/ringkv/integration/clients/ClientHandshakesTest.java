package io.ringkv.integration.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.SharedClusterTestBase;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import redis.clients.jedis.Protocol;
import redis.clients.jedis.util.KeyValue;
import redis.clients.jedis.util.RedisInputStream;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** Replays the exact handshakes of Redis clients in other languages, and checks the replies as those clients do. */
@Tag("process")
class ClientHandshakesTest extends SharedClusterTestBase {
    private static final int SLOTS = 16_384;

    /** redis/redis-py v8.1.0: on_connect_check_health in redis/connection.py, initialize in redis/cluster.py. */
    @Test
    void redisPy8GetsWhatItChecks() throws IOException {
        for (int port : List.of(node.port(), node.port() + CLUSTER_PORT_OFFSET)) {
            try (RespWire wire = new RespWire(port)) {
                assertThat(protocolOf(call(wire, "HELLO 3"))).isEqualTo(3L);
                // The client accepts any error reply here, as long as the connection stays open.
                assertThat(wire.call(words(
                                "CLIENT MAINT_NOTIFICATIONS ON moving-endpoint-type internal-ip")))
                        .startsWith("-ERR ");
                assertThat(wire.call(words("CLIENT SETINFO LIB-NAME redis-py")))
                        .isEqualTo("+OK\r\n");
                assertThat(wire.call(words("CLIENT SETINFO LIB-VER 8.1.0"))).isEqualTo("+OK\r\n");
                checkSlots(call(wire, "CLUSTER SLOTS"));
                checkCommands(call(wire, "COMMAND"));
            }
        }
    }

    /** redis/go-redis v9.22.0: initConn in redis.go, readReply of CommandsInfoCmd and ClusterSlotsCmd in command.go. */
    @Test
    void goRedis9GetsWhatItChecks() throws IOException {
        for (int port : List.of(node.port(), node.port() + CLUSTER_PORT_OFFSET)) {
            try (RespWire wire = new RespWire(port)) {
                assertThat(protocolOf(call(wire, "hello 3"))).isEqualTo(3L);
                assertThat(wire.call(words(
                                "client maint_notifications on moving-endpoint-type internal-ip")))
                        .startsWith("-ERR ");
                wire.send(RespWire.command(words("client setinfo LIB-NAME go-redis(,go1.25.0)"))
                        + RespWire.command(words("client setinfo LIB-VER 9.22.0")));
                assertThat(wire.readReply()).isEqualTo("+OK\r\n");
                assertThat(wire.readReply()).isEqualTo("+OK\r\n");
                checkSlots(call(wire, "cluster slots"));
                checkCommands(call(wire, "command"));
            }
        }
    }

    @Test
    void noSlotIsMissingDuringAFailover() throws IOException {
        RealServer killed = cluster.primaryOf("any");
        Object killedPort = (long) killed.port() + CLUSTER_PORT_OFFSET;
        try (RespWire wire = new RespWire(cluster.others(killed).get(0).port())) {
            Await.until(
                    "it is the primary of some slots",
                    Tool.TIMEOUT,
                    () -> checkSlots(call(wire, "CLUSTER SLOTS")).contains(killedPort));
            killed.kill9();
            Await.until("other nodes have taken over its slots", Duration.ofSeconds(60), () -> {
                List<Object> ports = checkSlots(call(wire, "CLUSTER SLOTS"));
                return !ports.contains(killedPort);
            });
        } finally {
            killed.start();
            cluster.awaitHealthy();
        }
    }

    private static List<String> words(String command) {
        return Arrays.asList(command.split(" "));
    }

    /** Returns the decoded reply: numbers, strings as bytes, and lists, which also represent sets and maps. */
    @SuppressWarnings("deprecation") // The other method is for connections with pushes.
    private static List<?> call(RespWire wire, String command) throws IOException {
        byte[] answer = wire.call(words(command)).getBytes(StandardCharsets.ISO_8859_1);
        return (List<?>) Protocol.read(new RedisInputStream(new ByteArrayInputStream(answer)));
    }

    private static String text(Object bytes) {
        return new String((byte[]) bytes, StandardCharsets.UTF_8);
    }

    private static Object protocolOf(List<?> hello) {
        return hello.stream()
                .map(each -> (KeyValue<?, ?>) each)
                .filter(each -> text(each.getKey()).equals("proto"))
                .findFirst()
                .orElseThrow()
                .getValue();
    }

    /** Returns the ports of the primaries. */
    private static List<Object> checkSlots(List<?> ranges) {
        List<Object> ports = new ArrayList<>();
        List<Integer> slots = new ArrayList<>();
        for (Object each : ranges) {
            List<?> range = (List<?>) each;
            for (int slot = number(range.get(0)); slot <= number(range.get(1)); slot++) {
                slots.add(slot);
            }
            List<?> primary = (List<?>) range.get(2);
            assertThat(primary).hasSizeBetween(2, 4);
            assertThat(text(primary.get(0))).isEqualTo("127.0.0.1");
            ports.add(primary.get(1));
        }
        Collections.sort(slots);
        assertThat(slots).doesNotHaveDuplicates().hasSize(SLOTS).startsWith(0).endsWith(SLOTS - 1);
        return ports;
    }

    private static int number(Object value) {
        return Math.toIntExact((Long) value);
    }

    private static void checkCommands(List<?> commands) {
        assertThat(commands).isNotEmpty();
        List<String> names = new ArrayList<>();
        for (Object each : commands) {
            List<?> command = (List<?>) each;
            assertThat(command.size()).isIn(6, 7, 10);
            assertThat(command.get(2)).isInstanceOf(List.class);
            for (int i : List.of(1, 3, 4, 5)) {
                assertThat((Long) command.get(i)).isBetween((long) Byte.MIN_VALUE, 127L);
            }
            names.add(text(command.get(0)));
        }
        assertThat(names).contains("get", "set", "mget", "del", "cluster");
    }
}
