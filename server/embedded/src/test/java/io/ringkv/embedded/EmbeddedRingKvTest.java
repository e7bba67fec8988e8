package io.ringkv.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import redis.clients.jedis.Jedis;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;

@Timeout(120)
@Tag("thorough")
class EmbeddedRingKvTest {
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final int KEYS = 50;

    private final Set<Thread> threadsBefore = Thread.getAllStackTraces().keySet();
    private final List<Path> filesBefore = temporaryFiles();

    @TempDir
    private Path directory = Path.of("");

    private static Jedis connect(EmbeddedNode node) {
        return new Jedis(node.uri(), TIMEOUT_MILLIS);
    }

    private static List<Path> temporaryFiles() {
        try (Stream<Path> all = Files.list(Path.of(System.getProperty("java.io.tmpdir")))) {
            return all.filter(path -> path.toString().contains("ringkv-embedded"))
                    .toList();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @AfterEach
    void nothingIsLeft() {
        assertThat(Thread.getAllStackTraces().keySet())
                .filteredOn(thread -> !thread.getName().matches("junit.*|awaitility.*"))
                .isSubsetOf(threadsBefore);
        assertThat(temporaryFiles()).isSubsetOf(filesBefore);
    }

    @Test
    void everyKindOfCommandWorksAtOnce() throws IOException {
        EmbeddedNode node;
        try (EmbeddedRingKv kv = EmbeddedRingKv.start();
                Jedis jedis = connect(kv.node(0))) {
            node = kv.node(0);
            assertThat(jedis.configGet("cross-slot")).containsValue("strict");
            assertThat(jedis.hset("user", "name", "Ada")).isOne();
            assertThat(jedis.msetnx("a", "1", "b", "2")).isOne();
            assertThat(jedis.eval("for i = 1, 1e6 do end return redis.call('get', 'b')"))
                    .isEqualTo("2");
            assertThat(jedis.aclSetUser("ada", "on", ">a long password", "+@all"))
                    .isEqualTo("OK");
            assertThat(type(node, "GET a\nLOG_LEVEL debug\n"))
                    .startsWith("VALUE 1")
                    .contains("UNSUPPORTED");
        }
        for (int port : new int[] {node.port(), node.clusterPort()}) {
            assertThatThrownBy(() -> new Socket("127.0.0.1", port).close())
                    .isInstanceOf(ConnectException.class);
        }
        assertThatIllegalStateException().isThrownBy(node::start).withMessageContaining("closed");
    }

    private static String type(EmbeddedNode node, String lines) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", node.port())) {
            socket.getOutputStream().write(lines.getBytes(StandardCharsets.UTF_8));
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void clustersShareNothingWithEachOtherOrTheApplication() {
        Properties properties = (Properties) System.getProperties().clone();
        Thread.UncaughtExceptionHandler handler = Thread.getDefaultUncaughtExceptionHandler();
        try (EmbeddedRingKv one = EmbeddedRingKv.start();
                EmbeddedRingKv other = EmbeddedRingKv.start();
                Jedis writer = connect(one.node(0));
                Jedis reader = connect(other.node(0))) {
            writer.set("a", "1");
            assertThat(reader.get("a")).isNull();
        }
        assertThat(System.getProperties()).isEqualTo(properties);
        assertThat(Thread.getDefaultUncaughtExceptionHandler()).isSameAs(handler);
    }

    @Test
    void eachNodeOfThreeCanStopAndReturnWithoutALoss() {
        try (EmbeddedRingKv kv = EmbeddedRingKv.builder().nodes(3).start()) {
            for (int round = 0; round < 3; round++) {
                EmbeddedNode stopped = kv.node(round);
                int port = stopped.port();
                stopped.stop();
                try (Jedis jedis = connect(kv.node((round + 1) % 3))) {
                    for (int key = 0; key < KEYS; key++) {
                        assertThat(jedis.incr("counter" + key)).isEqualTo(round + 1);
                        assertThat(kv.primaryOf("counter" + key)).isNotSameAs(stopped);
                    }
                }
                stopped.start();
                assertThat(stopped.port()).isEqualTo(port);
            }
        }
    }

    @Test
    void aSingleNodeInMemoryRestartsEmpty() {
        try (EmbeddedRingKv kv = EmbeddedRingKv.start()) {
            for (int round = 0; round < 2; round++) {
                try (Jedis jedis = connect(kv.node(0))) {
                    assertThat(jedis.incr("counter")).isOne();
                }
                kv.node(0).stop();
                kv.node(0).start();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aDirectoryKeepsItsDataForTheNextStart(int nodes) {
        EmbeddedRingKv.Builder builder =
                EmbeddedRingKv.builder().nodes(nodes).directory(directory.resolve("kv"));
        for (int round = 1; round <= 3; round++) {
            try (EmbeddedRingKv kv = builder.start();
                    Jedis jedis = connect(kv.node(0))) {
                assertThat(jedis.configGet("appendfsync")).containsValue("always");
                for (int key = 0; key < KEYS; key++) {
                    assertThat(jedis.rpush("list" + key, "element")).isEqualTo(round);
                }
                assertThatIllegalStateException()
                        .isThrownBy(builder::start)
                        .withMessageContaining("is in use");
            }
        }
        assertThatIllegalStateException()
                .isThrownBy(builder.nodes(2)::start)
                .withMessageContaining("start it with nodes(" + nodes + ")");
    }

    @Test
    void aDirectoryWithOtherFilesIsLeftAlone() throws IOException {
        Path file = Files.createFile(directory.resolve("notes.txt"));
        assertThatIllegalStateException()
                .isThrownBy(EmbeddedRingKv.builder().directory(directory)::start)
                .withMessageContaining("holds notes.txt");
        assertThat(directory.toFile().listFiles()).containsExactly(file.toFile());
    }

    @ParameterizedTest
    @CsvSource({
        "--nonsense, --nonsense",
        "--eviction=often, allkeys-lru",
        "--store=rocksdb, not available"
    })
    void aWrongOptionIsNamed(String option, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(EmbeddedRingKv.builder().options(option)::start)
                .withMessageContaining(message);
    }

    @Test
    void aStartThatFailsHalfwayReleasesEverything() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            EmbeddedRingKv.Builder builder = EmbeddedRingKv.builder().nodes(3).directory(directory);
            assertThatIllegalStateException()
                    .isThrownBy(builder.options("--redis-port=" + taken.getLocalPort())::start)
                    .withMessageContaining("cannot listen");
            builder.options().start().close();
        }
    }

    @Test
    void aFailedNodeStopsAndIsReportedByClose() throws IOException {
        EmbeddedRingKv kv = EmbeddedRingKv.builder().directory(directory).start();
        Files.move(directory.resolve("n1"), directory.resolve("moved"));
        await().atMost(Duration.ofMinutes(1)).until(() -> !kv.node(0).isRunning());
        assertThatIllegalStateException().isThrownBy(kv::close).withMessageContaining("n1");
        kv.close();
    }
}
