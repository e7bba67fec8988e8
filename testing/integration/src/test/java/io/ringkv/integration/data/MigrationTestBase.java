package io.ringkv.integration.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealRedis;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.SharedClusterTestBase;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Runs {@code kv load} from real servers into an empty cluster. */
@Tag("machine")
abstract class MigrationTestBase extends SharedClusterTestBase {
    static final String REDIS_7 = "redis-server-7.2";
    static final String REDIS_8 = "redis-server-8.8";
    static final String VALKEY = "valkey-server-9.1";

    private final List<RealRedis> servers = new ArrayList<>();

    @TempDir
    Path dir = Path.of("");

    @AfterEach
    void stopServers() throws IOException {
        // Replicas first, because a primary waits for those that lag.
        Collections.reverse(servers);
        for (RealRedis server : servers) {
            server.close();
        }
        emptyCluster();
    }

    static void emptyCluster() {
        call(node.port(), "FLUSHALL");
    }

    RealRedis redis(String program, String options) throws IOException {
        RealRedis server = new RealRedis(
                program,
                List.of(("--repl-diskless-sync-delay 0 " + options).strip().split(" ", -1)));
        servers.add(server);
        return server;
    }

    RealRedis replicaOf(RealRedis primary, String program) throws IOException {
        RealRedis replica = redis(program, "--replicaof 127.0.0.1 " + primary.port());
        awaitInfo(replica, "master_link_status:up");
        return replica;
    }

    static void awaitInfo(RealRedis server, String text) {
        Await.until(text, Tool.TIMEOUT, () -> call(server.port(), "INFO").contains(text));
    }

    /** Sends commands, whose words are separated by spaces, on one connection. Returns the last reply. */
    static String call(int port, String... commands) {
        try (SeededCollections connection = new SeededCollections(port, 0)) {
            Object reply = "";
            for (String command : commands) {
                reply = connection.call((Object[]) command.split(" ", -1));
            }
            return reply.toString();
        }
    }

    /** Makes the Redis a live copy. */
    static void follow(RealRedis redis, RealServer through) {
        call(redis.port(), "REPLICAOF 127.0.0.1 " + through.port());
        awaitInfo(redis, "master_link_status:up");
    }

    /** A replica only logs a command of its primary that fails. */
    static void assertNoCommandFailed(RealRedis replica) {
        assertThat(contentOf(replica.dir().resolve("log").toFile()).lines())
                .filteredOn(line -> line.contains("CRITICAL"))
                .isEmpty();
    }

    Tool.Result kv(String... arguments) {
        return Tool.kv(dir, node.address(), "", arguments);
    }

    Tool.Result load(String... arguments) {
        return kv(Stream.concat(Stream.of("load"), Stream.of(arguments)).toArray(String[]::new));
    }

    /** Runs the action once the snapshot is loaded, and then presses Enter. */
    Tool.Result loadLive(RealRedis source, Runnable meanwhile, String... options) {
        InputStream enter = new ByteArrayInputStream(new byte[] {'\n'}) {
            @Override
            public synchronized int available() {
                meanwhile.run();
                return super.available();
            }
        };
        List<String> words = new ArrayList<>(List.of(
                "--server=" + node.address(),
                "load",
                "--live",
                "--from-redis=" + source.address()));
        words.addAll(List.of(options));
        return Tool.kv(dir, enter, words);
    }
}
