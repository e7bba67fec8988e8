package io.ringkv.integration.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.StoreFiles;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The life of a search index on the disk of a real server. */
@Tag("process")
class SearchFilesTest {
    private static final int DOCUMENTS = 20_000;

    private final Path dir;
    private final Path classes;
    private final RealServer server;

    SearchFilesTest(@TempDir Path dir) {
        int port = Tool.freePort();
        this.dir = dir;
        this.classes = dir.resolve("classes.log");
        this.server = new RealServer(
                "s1",
                port,
                dir,
                List.of(
                        "env",
                        "KV_JAVA_OPTS=" + Tool.SERVER_OPTIONS + " -Xlog:class+load:file=" + classes,
                        Tool.KV,
                        "server",
                        "--data-dir=" + dir.resolve("data"),
                        "--port=" + port,
                        "--coordinator-port=" + Tool.freePort(),
                        "--log-port=" + Tool.freePort(),
                        "--cluster-port=0"));
    }

    @AfterEach
    void stop() {
        server.kill9();
    }

    @Test
    void an_index_survives_a_stop_a_kill_and_damage_and_is_deleted_when_dropped()
            throws IOException {
        start();
        assertThat(call("FT._LIST")).isEqualTo("*0\r\n");
        assertThat(classes)
                .content()
                .contains("io.ringkv.node.")
                .doesNotContain("org.apache.lucene");
        assertThat(call("FT.CREATE docs PREFIX 1 doc: SCHEMA color TAG")).isEqualTo("+OK\r\n");
        paintAll("red");

        assertThat(server.stop(Tool.TIMEOUT)).isZero();
        start();
        assertAllAre("red");
        assertThat(server.stat("search-indexed")).isZero();

        paintAll("blue");
        server.kill9();
        start();
        assertAllAre("blue");
        assertThat(server.stat("search-rebuilds")).isZero();

        assertThat(server.stop(Tool.TIMEOUT)).isZero();
        StoreFiles.flipABitInTheMiddle(indexFiles().stream()
                .max(Comparator.comparingLong(file -> file.toFile().length()))
                .orElseThrow());
        start();
        assertAllAre("blue");
        assertThat(server.logText()).contains("the search index `docs` has failed, and is rebuilt");

        assertThat(call("FT.DROPINDEX docs")).isEqualTo("+OK\r\n");
        Await.until("the files are deleted", Tool.TIMEOUT, () -> indexFiles().isEmpty());
    }

    private void start() {
        server.start();
        Await.until("it serves", Tool.TIMEOUT, () -> call("SET ready yes").startsWith("+OK"));
    }

    private String call(String command) throws IOException {
        try (RespWire wire = new RespWire(server.port(), Tool.TIMEOUT)) {
            return wire.call(command.split(" "));
        }
    }

    /** One pipeline, which outruns the indexing. */
    private void paintAll(String color) throws IOException {
        try (RespWire wire = new RespWire(server.port(), Tool.TIMEOUT)) {
            for (int i = 0; i < DOCUMENTS; i++) {
                wire.send(RespWire.command(List.of("HSET", "doc:" + i, "color", color)));
            }
            for (int i = 0; i < DOCUMENTS; i++) {
                assertThat(wire.readReply()).startsWith(":");
            }
        }
    }

    private void assertAllAre(String color) throws IOException {
        for (String query : List.of("*", "@color:{" + color + "}")) {
            assertThat(call("FT.SEARCH docs " + query + " LIMIT 0 0"))
                    .isEqualTo("*1\r\n:" + DOCUMENTS + "\r\n");
        }
    }

    private List<Path> indexFiles() throws IOException {
        try (Stream<Path> files = Files.walk(dir.resolve("data"))) {
            return files.filter(file -> file.toString().contains("/indexes/")).toList();
        } catch (UncheckedIOException deletedMeanwhile) {
            return indexFiles();
        }
    }
}
