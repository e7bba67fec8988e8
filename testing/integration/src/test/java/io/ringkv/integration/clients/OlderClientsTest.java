package io.ringkv.integration.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.embedded.EmbeddedRingKv;
import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.NodeScripts;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The scan iterators, parsers and replica reads of client versions that people still run. */
@Tag("machine")
@Tag("full")
class OlderClientsTest {
    private static final int ITEMS = 1_000;
    private static final String PORT = Integer.toString(Tool.freePort());
    private static final String SENTINEL_PORT = Integer.toString(Tool.freePort());
    private static final Path PROGRAMS =
            Tool.ROOT.resolve("testing/integration/src/test/resources/resp/older");

    private static EmbeddedRingKv server;

    @TempDir
    private Path dir;

    @BeforeAll
    static void start(@TempDir Path data) throws IOException {
        NodeScripts.install();
        server = EmbeddedRingKv.builder()
                .directory(data)
                .options(
                        "--redis-port=" + PORT,
                        "--hide-cluster",
                        "--sentinel-port=" + SENTINEL_PORT,
                        "--replica-port=" + Tool.freePort())
                .start();
        try (RespWire wire = new RespWire(server.port())) {
            for (int i = 0; i < ITEMS; i++) {
                for (String command : List.of(
                        "SET key:N N",
                        "HSET hash field:N N",
                        "SADD set member:N",
                        "ZADD zset N member:N")) {
                    assertThat(wire.call(
                                    command.replace("N", Integer.toString(i)).split(" ")))
                            .doesNotStartWith("-");
                }
            }
            // Entries for SLOWLOG and ACL LOG.
            assertThat(wire.call("CONFIG", "SET", "slowlog-log-slower-than", "0"))
                    .startsWith("+OK");
            assertThat(wire.call("AUTH", "nobody", "wrong")).startsWith("-WRONGPASS");
        }
        Await.until("the Sentinel lists a replica", Tool.TIMEOUT, () -> {
            try (RespWire wire = new RespWire(Integer.parseInt(SENTINEL_PORT))) {
                return wire.call("SENTINEL", "REPLICAS", "mymaster").startsWith("*1\r");
            }
        });
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private void check(List<String> program) {
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of(PORT, SENTINEL_PORT));

        assertThat(Tool.run(dir, "", Tool.TIMEOUT, command).assertSucceeded().out())
                .isEqualTo((ITEMS + " ").repeat(4) + "standalone older\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis-4", "redis-5", "redis", "ioredis-4", "ioredis-5", "ioredis"})
    void node_js(String library) {
        check(NodeScripts.command("older-clients.js", library));
    }

    /** CI installs a Python with each version under this name. */
    @ParameterizedTest
    @ValueSource(strings = {"4.6", "5.3", "6.4", "7.4"})
    void redis_py(String version) {
        check(List.of(
                "python-redis-" + version,
                PROGRAMS.resolve("older_redis_py.py").toString(),
                version));
    }

    @ParameterizedTest
    @CsvSource({
        "OlderJedis, redis.clients, jedis, 6.2.0",
        "OlderJedis, redis.clients, jedis, 7.5.3",
        "OlderLettuce, io.lettuce, lettuce-core, 5.3.7.RELEASE",
        "OlderLettuce, io.lettuce, lettuce-core, 6.9.0.RELEASE"
    })
    void java(String program, String group, String artifact, String version) throws IOException {
        Files.writeString(dir.resolve("pom.xml"), """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <groupId>com.example</groupId>
              <artifactId>older</artifactId>
              <version>1</version>
              <dependencies>
                <dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></dependency>
              </dependencies>
            </project>
            """.formatted(group, artifact, version));
        Tool.run(
                        dir,
                        "",
                        Duration.ofMinutes(5),
                        List.of(
                                "env",
                                "HOME=" + System.getProperty("user.home"),
                                Tool.ROOT.resolve("mvnw").toString(),
                                "-B",
                                "-ntp",
                                "dependency:copy-dependencies"))
                .assertSucceeded();

        check(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-ea",
                "-cp",
                "target/dependency/*",
                PROGRAMS.resolve(program + ".java").toString()));
    }
}
