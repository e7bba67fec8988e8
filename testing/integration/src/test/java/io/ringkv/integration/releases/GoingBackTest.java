package io.ringkv.integration.releases;

import static io.ringkv.integration.releases.ReleaseMachines.awaitLog;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Release;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.protocol.Formats;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Until the format is raised, the previous release can open whatever this build has done to a store. */
@Tag("process")
@Tag("full")
class GoingBackTest {
    /** Together they write 800 MB, which is more than twice what a store needs before it frees segments. */
    private static final int ROUNDS = 800;

    private static final String LONG_VALUE = "v".repeat(1_000_000);

    private final ReleaseMachines machines = new ReleaseMachines(Release.V0_5_0);

    @Test
    void the_previous_release_has_every_write_of_a_killed_node_that_has_freed_segments()
            throws Exception {
        try (RealCluster cluster = RealCluster.start(1, RealCluster.Options.NONE, machines)) {
            RealServer node = cluster.nodes().get(0);
            awaitLog(cluster.coordinator(), "data format " + Formats.PREVIOUS + " enabled");
            machines.restart(node, null);
            cluster.awaitHealthy();
            write(node);
            List<Integer> segments = segments(cluster.dir());
            assertThat(segments.get(segments.size() - 1) - segments.size())
                    .as("the freed segments")
                    .isGreaterThan(10);

            node.kill9();
            machines.install(node.name(), Release.V0_5_0);
            node.start();
            cluster.awaitHealthy();

            try (RespWire wire = new RespWire(node.port())) {
                assertThat(wire.call("INFO", "server")).contains("ringkv_version:0.5.0");
                assertThat(wire.call("DBSIZE")).contains(":" + (2 + ROUNDS / 2));
                assertThat(wire.call("GETRANGE", "long", "-4", "-1")).contains("v" + (ROUNDS - 1));
                assertThat(wire.call("ZCARD", "ranks")).contains(":" + ROUNDS);
                for (int i = 0; i < ROUNDS; i++) {
                    assertThat(wire.call("GET", "key" + i))
                            .contains(i < ROUNDS / 2 ? "$-1" : "value" + i);
                }
            }
        }
    }

    /** Leaves a few live rows in each segment, so that the cleaner has to move them. */
    private static void write(RealServer node) throws IOException {
        try (RespWire wire = new RespWire(node.port())) {
            for (int i = 0; i < ROUNDS; i++) {
                assertThat(wire.call("SET", "long", LONG_VALUE + i)).startsWith("+OK");
                assertThat(wire.call("SET", "key" + i, "value" + i)).startsWith("+OK");
                assertThat(wire.call("ZADD", "ranks", "" + i, "member" + i)).startsWith(":1");
                if (i % 2 == 1) {
                    assertThat(wire.call("DEL", "key" + i / 2)).startsWith(":1");
                }
            }
        }
    }

    private static List<Integer> segments(Path dir) throws IOException {
        try (Stream<Path> files = Files.walk(dir)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".seg"))
                    .map(name -> Integer.valueOf(name.replace(".seg", "")))
                    .sorted()
                    .toList();
        }
    }
}
