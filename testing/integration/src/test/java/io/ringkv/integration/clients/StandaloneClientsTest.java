package io.ringkv.integration.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.embedded.EmbeddedRingKv;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** With {@code --hide-cluster}, clients take the Redis port for a single Redis. */
class StandaloneClientsTest {
    private static final String OK = "+OK\r\n";
    private static final String NO_CLUSTER = "-ERR This instance has cluster support disabled\r\n";
    private static final int REDIS_PORT = Tool.freePort();

    private static EmbeddedRingKv server;

    @BeforeAll
    static void start(@TempDir Path dir) {
        server = EmbeddedRingKv.builder()
                .directory(dir)
                .options("--redis-port=" + REDIS_PORT, "--hide-cluster")
                .start();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static List<String> pipeline(RespWire wire, String... commands) throws IOException {
        for (String command : commands) {
            wire.send(RespWire.command(List.of(command.split(" "))));
        }
        List<String> replies = new ArrayList<>();
        while (replies.size() < commands.length) {
            replies.add(wire.readReply());
        }
        return replies;
    }

    /** redis/rueidis 256d25a: _newPipe and DoCache in pipe.go, getClusterSlots in cluster.go, NewClient in rueidis.go. */
    @Test
    void rueidis_falls_back_to_its_standalone_client() throws IOException {
        try (RespWire wire = new RespWire(REDIS_PORT)) {
            List<String> handshake = pipeline(
                    wire,
                    "HELLO 3",
                    "CLIENT TRACKING ON OPTIN",
                    "SELECT 1",
                    "CLIENT SETINFO LIB-NAME rueidis",
                    "CLIENT SETINFO LIB-VER 1.0.0");
            assertThat(handshake.get(0)).contains("proto\r\n:3\r\n", "version\r\n$5\r\n8.");
            assertThat(handshake.subList(1, 5)).containsOnly(OK);
            // It asks a server of version 8 for shards, and falls back if the error mentions a
            // cluster.
            assertThat(wire.call("CLUSTER", "SHARDS")).isEqualTo(NO_CLUSTER);

            assertThat(pipeline(
                            wire,
                            "MSET a 1 b 2",
                            "CLIENT CACHING YES",
                            "MULTI",
                            "PTTL a",
                            "PTTL b",
                            "MGET a b",
                            "EXEC"))
                    .endsWith("*3\r\n:-1\r\n:-1\r\n*2\r\n$1\r\n1\r\n$1\r\n2\r\n");
            assertThat(List.of(wire.call("SET", "b", "3"), wire.readReply()))
                    .containsExactlyInAnyOrder(OK, ">2\r\n$10\r\ninvalidate\r\n*1\r\n$1\r\nb\r\n");
        }
    }

    @Test
    void only_the_redis_port_hides_the_cluster() throws IOException {
        String[] probes = {"CLUSTER SLOTS", "CLUSTER NODES", "CLUSTER INFO", "CLUSTER KEYSLOT a"};
        try (RespWire redis = new RespWire(REDIS_PORT);
                RespWire main = new RespWire(server.port())) {
            assertThat(pipeline(redis, probes)).containsOnly(NO_CLUSTER);
            assertThat(pipeline(redis, "MULTI", "CLUSTER SLOTS", "EXEC"))
                    .endsWith("*1\r\n" + NO_CLUSTER);
            assertThat(pipeline(main, probes)).noneMatch(reply -> reply.startsWith("-"));
        }
    }
}
