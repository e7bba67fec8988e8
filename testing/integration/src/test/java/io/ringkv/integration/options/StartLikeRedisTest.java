package io.ringkv.integration.options;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealRedis;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Starts, saves and restarts RingKV and Redis from the same {@link GeneratedSetup}, and compares their logins and keys. */
@Tag("process")
@Tag("machine")
class StartLikeRedisTest {
    private static final String OK = "+OK\r\n";
    private static final List<String> KEYS = List.of("snapshot", "log", "both", "new");
    private static final List<String> PASSWORDS = Stream.of(
                    GeneratedSetup.SPELLINGS, GeneratedSetup.UNQUOTED, List.of("it's"))
            .flatMap(List::stream)
            .toList();

    private final List<RealServer> servers = new ArrayList<>();

    @TempDir
    private Path dir = Path.of("");

    @AfterEach
    void killServers() {
        RealServer.abort(servers);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void ringKvServesWhatRedisServes(long seed) throws IOException {
        GeneratedSetup setup = new GeneratedSetup(seed);
        Path snapshot = dir.resolve("snapshot.rdb");
        try (RealRedis source = new RealRedis();
                RespWire wire = new RespWire(source.port())) {
            wire.call("MSET", "snapshot", "1", "both", "of the snapshot");
            wire.call("SAVE");
            Files.copy(source.dir().resolve("dump.rdb"), snapshot);
        }
        Map<String, String> expected = run(setup, "redis", snapshot, List.of());

        Map<String, String> actual = run(
                setup,
                "ringkv",
                snapshot,
                List.of(
                        "--port=" + Tool.freePort(),
                        "--cluster-port=0",
                        "--http-port=0",
                        "--coordinator-port=" + Tool.freePort(),
                        "--log-port=" + Tool.freePort()));

        assertThat(actual)
                .as("seed %d: %s", seed, setup)
                .containsExactlyInAnyOrderEntriesOf(expected);
    }

    static LongStream moreSeeds() {
        return LongStream.rangeClosed(3, Long.getLong("ringkv.setups.count", 10));
    }

    @ParameterizedTest
    @Tag("full")
    @MethodSource("moreSeeds")
    void ringKvServesWhatRedisServesInMoreSetups(long seed) throws IOException {
        ringKvServesWhatRedisServes(seed);
    }

    /** @param own RingKV's own options; none for Redis */
    private Map<String, String> run(
            GeneratedSetup setup, String name, Path snapshot, List<String> own) throws IOException {
        Path root = Files.createDirectory(dir.resolve(name)).toRealPath();
        int port = Tool.freePort();
        List<String> command = new ArrayList<>(
                own.isEmpty() ? List.of("redis-server") : List.of(Tool.KV, "server"));
        command.addAll(setup.create(
                root,
                port,
                snapshot,
                RespWire.command(List.of("MSET", "log", "1", "both", "of the log"))));
        command.addAll(own);
        RealServer server = new RealServer(name, port, root, command);
        servers.add(server);
        Map<String, String> seen = new TreeMap<>();

        try (RespWire admin = start(server, setup)) {
            observe(port, "start", seen);
            seen.put(
                    "dir",
                    admin.call("CONFIG", "GET", "dir")
                            .replace(root.toString(), "")
                            .replaceAll("\\$\\d+", ""));
            assertThat(admin.call("SET", "new", "1")).isEqualTo(OK);
            admin.call("DEL", "both");
            assertThat(admin.call("SAVE")).isEqualTo(OK);
        }
        Path copy = Files.createDirectory(dir.resolve("saved by " + name));
        if (Files.exists(setup.snapshotIn(root))) {
            Files.copy(setup.snapshotIn(root), copy.resolve("dump.rdb"));
        }
        try (RealRedis reader = new RealRedis("--dir", copy.toString());
                RespWire wire = new RespWire(reader.port())) {
            readKeys(wire, "saved file", seen);
        }
        server.kill9();
        start(server, setup).close();
        observe(port, "restart", seen);
        server.kill9();
        return seen;
    }

    /** Returns a connection of the default user, once data is served. */
    private static RespWire start(RealServer server, GeneratedSetup setup) throws IOException {
        server.start();
        List<RespWire> admin = new ArrayList<>();
        Await.until(server.name() + " serves " + setup, Tool.TIMEOUT, () -> {
            if (!server.isRunning()) {
                return true;
            }
            RespWire wire = new RespWire(server.port());
            String reply = wire.call("EXISTS", "new");
            for (int i = 0; reply.startsWith("-NOAUTH") && i < PASSWORDS.size(); i++) {
                wire.call("AUTH", PASSWORDS.get(i));
                reply = wire.call("EXISTS", "new");
            }
            if (reply.startsWith(":")) {
                return admin.add(wire);
            }
            wire.close();
            return false;
        });
        assertThat(admin)
                .as("%s starts with %s: %s", server.name(), setup, server.logText())
                .hasSize(1);
        return admin.get(0);
    }

    private static void observe(int port, String phase, Map<String, String> seen)
            throws IOException {
        try (RespWire wire = new RespWire(port)) {
            readKeys(wire, phase + " without a login", seen);
        }
        for (String user : List.of("default", "app")) {
            for (String password : PASSWORDS) {
                try (RespWire wire = new RespWire(port)) {
                    if (wire.call("AUTH", user, password).equals(OK)) {
                        readKeys(wire, phase + " as " + user + " with " + password, seen);
                    }
                }
            }
        }
    }

    private static void readKeys(RespWire wire, String who, Map<String, String> seen)
            throws IOException {
        for (String key : KEYS) {
            String reply = wire.call("GET", key);
            seen.put(who + ": " + key, reply.startsWith("-") ? reply.split(" ", 2)[0] : reply);
        }
    }
}
