package io.ringkv.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.client.Level;
import io.ringkv.client.ReadOptions;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.WriteOptions;
import io.ringkv.process.Await;
import io.ringkv.process.RealCluster;
import io.ringkv.process.RealServer;
import io.ringkv.process.Tool;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Three regions with a round trip of 30 ms between them, each with a node and a coordinator. */
class RegionLossTest extends FaultTestBase {
    private static final int ONE_WAY_MILLIS = 15;
    private static final Map<String, String> REGIONS =
            Map.of("n1", "eu", "c1", "eu", "n2", "us", "c2", "us", "n3", "ap", "c3", "ap");

    private String kv(RealServer server, String... words) {
        List<String> command =
                new ArrayList<>(List.of(Tool.KV, "--server=" + server.address(), "--timeout=60s"));
        command.addAll(List.of(words));
        Tool.Result result = Tool.run(cluster.dir(), "", command.toArray(String[]::new));
        return result.out() + result.err();
    }

    private void awaitAllPrimariesInEurope() {
        Await.until(
                "all primaries are in eu",
                Tool.TIMEOUT,
                () -> kv(node(1), "nodes", "--output=jsonl")
                        .lines()
                        .anyMatch(line -> line.contains("eu/") && line.contains("16399,\"store")));
    }

    @Test
    void theRegionOfThePrimariesIsCutOff() throws Exception {
        network = new Network(Map.of(
                "n1",
                List.of("KV_REGION=eu"),
                "n2",
                List.of("KV_REGION=us"),
                "n3",
                List.of("KV_REGION=ap")));
        cluster = RealCluster.start(3, 3, Network.options(), network);
        network.separate(REGIONS, ONE_WAY_MILLIS);
        Await.until(
                "the new cluster accepts a primary region",
                Tool.TIMEOUT,
                () -> kv(node(0), "rebalance", "start", "--primary-region=eu", "--output=json")
                        .contains("\"primary-region\""));
        awaitAllPrimariesInEurope();
        readsAtLevelOneStayInTheirRegion();
        assertThat(kv(node(1), "doctor")).doesNotContain("would block");
        List<RealServer> europe = cluster.all().stream()
                .filter(server -> "eu".equals(REGIONS.get(server.name())))
                .toList();
        List<RealServer> others = cluster.all().stream()
                .filter(server -> !europe.contains(server))
                .toList();

        run("the region of the primaries is cut off, 30 ms from the others", () -> {
            europe.forEach(server -> network.cut(server, others));
            Await.until(
                    "another region takes a write",
                    Tool.TIMEOUT,
                    () -> kv(node(1), "put", "after", "cut", "--output=json").contains("\"OK\""));
            assertThat(kv(node(1), "doctor"))
                    .contains("region us", "its loss would block the writes of 16399 slots");
            holdUntilDeadline();
            network.heal();
            awaitAllPrimariesInEurope();
        });
    }

    private String commandCounts(RealServer node) {
        return Tool.run(cluster.dir(), "INFO commands\n", "nc", "-N", node.host(), "" + node.port())
                .out();
    }

    private void readsAtLevelOneStayInTheirRegion() {
        String before = commandCounts(node(0))
                .lines()
                .filter(line -> line.startsWith("* get "))
                .findAny()
                .orElseThrow();
        try (RingKvClient client = RingKvClient.connect(node(1).address())) {
            byte[] key = {1};
            client.put(
                            key,
                            key,
                            WriteOptions.DEFAULT.withLevel(Level.ALL).withTimeout(Tool.TIMEOUT))
                    .join();
            assertThat(client.get(key, new ReadOptions(Level.ONE, Tool.TIMEOUT)).join())
                    .isPresent();
        }
        assertThat(commandCounts(node(0))).as("the reads of the primary").contains(before);
    }
}
