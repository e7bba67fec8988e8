package io.ringkv.integration.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.NodeScripts;
import io.ringkv.integration.harness.ProductionHeap;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.Tool;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** BullMQ, django-redis, RQ and kv handle thousands of items in single calls. The property {@code ringkv.items} sets how many. */
@Tag("process")
@Tag("machine")
@Tag("full")
class ManyItemsTest {
    private static final String ITEMS = System.getProperty("ringkv.items", "5000");

    @Test
    void kv_loads_and_runs_a_large_transaction() throws IOException {
        String commands = IntStream.range(0, 60_000)
                .mapToObj(i -> "INCR n" + i)
                .collect(Collectors.joining("\n", "MULTI\n", "\nEXEC\n"));
        try (RealCluster cluster =
                RealCluster.start(1, RealCluster.Options.NONE, new ProductionHeap())) {
            String kv = Tool.ROOT.resolve("bin/kv").toString();
            String server = "--server=" + cluster.nodes().get(0).address();
            for (List<String> program : List.of(
                    List.of(kv, server, "load", "--format=resp", "-"), List.of(kv, server))) {
                Tool.run(cluster.dir(), commands, Duration.ofMinutes(2), program)
                        .assertSucceeded();
            }
            assertThat(Tool.run(cluster.dir(), "", kv, server, "get", "n59999")
                            .out()
                            .strip())
                    .isEqualTo("2");
        }
    }

    @Test
    void bulk_calls_work_in_databases_0_and_1() throws IOException {
        NodeScripts.install();
        try (RealCluster cluster =
                RealCluster.start(3, RealCluster.Options.NONE, new ProductionHeap())) {
            String port = "" + cluster.nodes().get(0).port();
            for (String database : List.of("0", "1")) {
                for (List<String> program : List.of(
                        ScriptRounds.python("many_items.py", port, database, ITEMS),
                        NodeScripts.command("many-jobs.js", port, database, ITEMS))) {
                    Tool.run(cluster.dir(), "", Duration.ofMinutes(10), program).assertSucceeded();
                }
            }
        }
    }
}
