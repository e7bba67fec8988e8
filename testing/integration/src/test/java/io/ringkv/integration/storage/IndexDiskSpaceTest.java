package io.ringkv.integration.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.DiskImage;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;

/** A search index that does not fit on the disk waits, and leaves the space to the keys. */
@Tag("process")
@Tag("machine")
class IndexDiskSpaceTest {
    private static final int VECTORS = 8_000;
    private static final int DIMENSIONS = 4_096;

    @TempDir
    private Path dir;

    @Test
    void an_index_waits_for_disk_space_while_writes_go_on() throws IOException {
        int port = Tool.freePort();
        try (DiskImage disk = DiskImage.at(dir.resolve("disk"), 1_200)) {
            RealServer server = new RealServer(
                    "s1",
                    port,
                    dir,
                    List.of(
                            Tool.KV,
                            "server",
                            "--data-dir=" + disk.directory().resolve("data"),
                            "--port=" + port,
                            "--coordinator-port=" + Tool.freePort(),
                            "--log-port=" + Tool.freePort(),
                            "--redis-port=" + Tool.freePort(),
                            "--http-port=" + Tool.freePort()));
            server.start();
            try {
                Await.until(
                        "the server serves",
                        Tool.TIMEOUT,
                        () -> call(port, "SET k v").startsWith("+OK"));
                writeVectors(port);
                disk.fillLeaving(260L << 20);

                assertThat(call(
                                port,
                                "FT.CREATE i PREFIX 1 doc: SCHEMA v VECTOR FLAT 6 TYPE FLOAT32 DIM "
                                        + DIMENSIONS + " DISTANCE_METRIC L2"))
                        .startsWith("+OK");
                Await.until("the index waits", Tool.TIMEOUT, () -> {
                    assertThat(call(port, "SET k v")).startsWith("+OK");
                    return call(port, "FT.INFO i").contains("waits_for_disk_space");
                });
                assertThat(Tool.kv(dir, "127.0.0.1:" + port, "", "doctor").out())
                        .contains("for disk space");
                assertThat(call(port, "FT.CREATE empty PREFIX 1 none: SCHEMA t TEXT"))
                        .startsWith("+OK");
                assertThat(call(port, "FT.SEARCH empty *")).contains(":0");
                assertThat(call(port, "DEL doc:0")).startsWith(":1");
                assertThat(call(port, "SET k v")).startsWith("+OK");

                disk.freeSpace();

                Await.until(
                        "the index is built",
                        Tool.TIMEOUT,
                        () -> call(port, "FT.INFO i").contains("+indexing\r\n:0"));
                assertThat(call(port, "FT.SEARCH i * LIMIT 0 0")).contains(":" + (VECTORS - 1));
                assertThat(server.stat("search-rebuilds")).isZero();
            } finally {
                server.kill9();
            }
        }
    }

    private static String call(int port, String command) throws IOException {
        try (RespWire wire = new RespWire(port)) {
            return wire.call(command.split(" ", -1));
        }
    }

    private static void writeVectors(int port) throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        byte[] vector = new byte[DIMENSIONS * Float.BYTES];
        try (RespWire wire = new RespWire(port)) {
            for (int i = 0; i < VECTORS; i++) {
                for (int at = 0; at < vector.length; at++) {
                    vector[at] = (byte) random.nextInt(64);
                }
                assertThat(wire.call(
                                "HSET",
                                "doc:" + i,
                                "v",
                                new String(vector, StandardCharsets.US_ASCII)))
                        .startsWith(":1");
            }
        }
    }
}
