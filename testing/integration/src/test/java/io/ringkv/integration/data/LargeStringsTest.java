package io.ringkv.integration.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.ProductionHeap;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The largest strings and bitmaps, on a node with a heap of 2 GB and default options. */
@Tag("process")
@Tag("full")
class LargeStringsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String LAST_BIT = "4294967295";
    private static final String OK = "+OK\r\n";
    private static final String TEXT = "0123456789abcdef".repeat(100_000);

    @TempDir
    private Path dir;

    @Test
    void large_strings_are_served_and_survive_every_kind_of_copy() throws Exception {
        try (RealCluster cluster =
                        RealCluster.start(1, RealCluster.Options.NONE, new ProductionHeap());
                RespWire wire = new RespWire(cluster.nodes().get(0).port(), TIMEOUT)) {
            RealServer node = cluster.nodes().get(0);
            assertLargestValueIsServed(wire);
            wire.call("SET", "text", TEXT);
            wire.call("SETBIT", "bits", LAST_BIT, "1");
            wire.call("SETRANGE", "bits", "300000001", TEXT);
            wire.call("PEXPIREAT", "bits", "4000000000000");
            wire.call("SETRANGE", "padded", "20000000", "x\0");

            String backup = kv(node, "backup", "create", dir + "/backups").strip();
            assertThat(wire.call("FLUSHALL")).isEqualTo(OK);
            kv(node, "backup", "restore", backup);
            assertContent(wire);

            for (String format : List.of("jsonl", "resp", "rdb")) {
                String file = dir + "/export." + format;
                Tool.runOrFail(
                        dir,
                        "sh",
                        "-c",
                        Tool.KV + " export --server=" + node.address() + " --format=" + format
                                + " > " + file);
                assertThat(wire.call("FLUSHALL")).isEqualTo(OK);
                kv(node, "load", file);
                assertContent(wire);
            }
        }
    }

    private String kv(RealServer node, String... arguments) {
        return Tool.kv(dir, node.address(), "", arguments).assertSucceeded().out();
    }

    private static void assertLargestValueIsServed(RespWire wire) throws IOException {
        String largest = "0123456789abcdef".repeat(4 << 20);
        assertThat(wire.call("SET", "largest", largest + "!")).contains("--max-value-bytes");
        assertThat(wire.call("SET", "largest", largest)).isEqualTo(OK);
        String payload = bulk(wire.call("DUMP", "largest"));
        assertThat(wire.call("RESTORE", "largest", "0", payload, "REPLACE")).isEqualTo(OK);
        assertThat(bulk(wire.call("GET", "largest")).equals(largest)).isTrue();
        wire.call("DEL", "largest");
    }

    private static void assertContent(RespWire wire) throws IOException {
        assertThat(wire.call("BITPOS", "bits", "1")).isEqualTo(":2400000010\r\n");
        assertThat(bulk(wire.call("GETRANGE", "bits", "300000001", "301600000")).equals(TEXT))
                .isTrue();
        assertThat(wire.call("BITPOS", "bits", "1", "301600001"))
                .isEqualTo(":" + LAST_BIT + "\r\n");
        assertThat(wire.call("PEXPIRETIME", "bits")).isEqualTo(":4000000000000\r\n");
        assertThat(bulk(wire.call("GETRANGE", "padded", "19999999", "-1"))).isEqualTo("\0x\0");
        assertThat(bulk(wire.call("GET", "text")).equals(TEXT)).isTrue();
    }

    private static String bulk(String reply) {
        assertThat(reply).startsWith("$");
        return reply.substring(reply.indexOf('\n') + 1, reply.length() - 2);
    }
}
