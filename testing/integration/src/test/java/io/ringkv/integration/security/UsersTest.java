package io.ringkv.integration.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ringkv.client.Credentials;
import io.ringkv.client.KvException;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.core.HostAndPort;
import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.Http;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Tests users and their permissions on a real cluster, over each of its protocols. */
@Tag("process")
class UsersTest {
    /** Checking a password takes seconds without the optimizing compiler. */
    private static final int TIMEOUT_MILLIS = 60_000;

    private static RealCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        cluster = RealCluster.embedded(3, "coordinator", "n1");
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    private static Tool.Result kv(String... words) {
        String[] command =
                Stream.concat(Stream.of("--timeout=30s"), Stream.of(words)).toArray(String[]::new);
        return Tool.kv(cluster.dir(), cluster.nodes().get(1).address(), "", command);
    }

    @Test
    void a_user_has_the_same_permissions_everywhere_and_after_a_restart() throws IOException {
        Path password = cluster.dir().resolve("password");
        Files.writeString(password, "s3cret\n");
        kv(
                        "users",
                        "set",
                        "--new-password-file=" + password,
                        "--",
                        "app",
                        "on",
                        "~app:*",
                        "+@all",
                        "-@admin")
                .assertEveryNodeConfirmed();

        RealServer node = cluster.nodes().get(0);
        try (Jedis jedis = new Jedis("127.0.0.1", node.port(), TIMEOUT_MILLIS)) {
            jedis.auth("app", "s3cret");
            assertThat(jedis.set("app:1", "x")).isEqualTo("OK");
            assertThatThrownBy(() -> jedis.get("other"))
                    .isInstanceOf(JedisDataException.class)
                    .hasMessageStartingWith("NOPERM");
            assertThatThrownBy(() -> jedis.eval("return redis.call('get', 'other')", 1, "app:1"))
                    .hasMessageContaining("can't access at least one of the keys");
        }
        List<HostAndPort> servers = List.of(new HostAndPort("127.0.0.1", node.port()));
        try (RingKvClient client =
                RingKvClient.connect("test", servers, new Credentials("app", "s3cret"))) {
            assertThat(client.get("app:1").join()).isPresent();
            assertThatThrownBy(() -> client.put("other", "x").join())
                    .hasCauseInstanceOf(KvException.class)
                    .hasMessageContaining("no key pattern");
        }
        assertThat(Http.send(node, "GET", "/v1/keys/app:1", "").statusCode()).isEqualTo(200);
        assertThat(kv("put", "admin:token", "hidden").exitCode()).isZero();
        // The password comes through a pipe, and the cursor is before the user's keys.
        Tool.Result exported = Tool.run(
                cluster.dir(),
                "s3cret",
                Tool.KV,
                "--server=" + node.address(),
                "export",
                "app:",
                "--after=a",
                "--user=app",
                "--password-file=/dev/stdin");
        assertThat(exported.out()).as(exported.err()).contains("app:1").doesNotContain("hidden");

        Tool.Result last = kv("users", "set", "default", "off");
        assertThat(last.err()).contains("nobody could change users any more");
        kv("users", "set", "admin", "on", "nopass", "~*", "+@all").assertEveryNodeConfirmed();
        assertThat(kv("users", "set", "default", "off").exitCode()).isZero();
        for (RealServer each : cluster.nodes()) {
            assertThat(Http.send(each, "GET", "/v1/keys/app:1", "").statusCode())
                    .isEqualTo(401);
        }
        Await.until(
                "probes need no login",
                Tool.TIMEOUT,
                () -> Http.send(node, "GET", "/readyz", "").statusCode() == 200);
        cluster.coordinator().kill9();
        node.kill9();
        node.start();
        assertThat(kv("get", "app:1").exitCode()).isEqualTo(6);
        // The previous request may have been served by another node.
        Await.until("the node listens", Duration.ofSeconds(60), () -> {
            node.wire().close();
            return true;
        });
        try (Jedis jedis = new Jedis("127.0.0.1", node.port(), TIMEOUT_MILLIS)) {
            assertThatThrownBy(() -> jedis.get("app:1")).hasMessageStartingWith("NOAUTH");
        }
    }
}
