package io.ringkv.integration.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A node with default options on a machine with 16 cores. */
@Tag("process")
@Tag("full")
class ManyCoresTest {
    private static final int KEYS = 400;
    private static final int PIPELINE_DEPTH = 20;
    private static final String VALUE = "v".repeat(50_000);

    private static final RealCluster.Machines LARGE = new RealCluster.Machines() {
        @Override
        public List<String> launcher(String process) {
            return List.of(
                    "env",
                    "-u",
                    "KV_SHARDS",
                    "KV_JAVA_OPTS=-Xmx4g -XX:ActiveProcessorCount=16 -XX:TieredStopAtLevel=1");
        }

        @Override
        public boolean embeds(String process) {
            return process.equals("coordinator");
        }
    };

    /** Files that compaction deletes meanwhile count as empty. */
    private static long megabytesIn(Path directory) {
        return bytesIn(directory.toFile()) >> 20;
    }

    private static long bytesIn(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(ManyCoresTest::bytesIn).sum();
    }

    @Test
    void itsShardsNeitherMultiplyTheDiskSpaceNorDivideTheLimits() throws IOException {
        try (RealCluster cluster = RealCluster.start(1, RealCluster.Options.NONE, LARGE);
                RespWire wire = new RespWire(cluster.nodes().get(0).port())) {
            Path data = cluster.dir().resolve("n1");
            assertThat(data.resolve("shards/count")).content().startsWith("14");
            assertThat(megabytesIn(data)).isLessThan(100);

            // 1.2 GB of writes to 20 MB of values.
            for (int sent = 0; sent < 24_000; sent += PIPELINE_DEPTH) {
                for (int i = 0; i < PIPELINE_DEPTH; i++) {
                    wire.send(RespWire.command(List.of("SET", "k" + (sent + i) % KEYS, VALUE)));
                }
                for (int i = 0; i < PIPELINE_DEPTH; i++) {
                    assertThat(wire.readReply()).isEqualTo("+OK\r\n");
                }
            }

            Await.until("compaction has caught up", Tool.TIMEOUT, () -> megabytesIn(data) < 700);

            // This takes 196 MB, which is more than a fourteenth of the budget.
            wire.call("MSET", "{a}1", "a".repeat(7_000), "{a}2", "a".repeat(7_000));
            assertThat(wire.call("LCS", "{a}1", "{a}2", "LEN")).isEqualTo(":7000\r\n");
            subscribe(wire, "SUBSCRIBE", "channel:", 100_000);
            subscribe(wire, "PSUBSCRIBE", "__keyspace@*__:session:", 11_000);
            try (RespWire publisher = new RespWire(cluster.nodes().get(0).port())) {
                assertThat(publisher.call("PUBLISH", "__keyspace@0__:session:777", "set"))
                        .isEqualTo(":1\r\n");
            }
            assertThat(wire.readReply()).contains("pmessage", "__keyspace@*__:session:777");
        }
    }

    private static void subscribe(RespWire wire, String command, String prefix, int count)
            throws IOException {
        int batch = 1_000;
        for (int first = 0; first < count; first += batch) {
            wire.send(RespWire.command(Stream.concat(
                            Stream.of(command),
                            IntStream.range(first, first + batch).mapToObj(i -> prefix + i))
                    .toList()));
            for (int i = 0; i < batch; i++) {
                assertThat(wire.readReply()).startsWith("*3");
            }
        }
    }
}
