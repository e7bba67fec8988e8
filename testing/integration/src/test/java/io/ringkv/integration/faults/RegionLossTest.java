package io.ringkv.integration.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.client.Level;
import io.ringkv.client.ReadOptions;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.WriteOptions;
import io.ringkv.hashing.Slots;
import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;
import io.ringkv.protocol.Reply;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Three regions with a round trip of 30 ms between them, each with a node and a coordinator. */
class RegionLossTest extends FaultTestBase {
    private static final int ONE_WAY_MILLIS = 15;
    private static final Map<String, String> REGIONS =
            Map.of("n1", "eu", "c1", "eu", "n2", "us", "c2", "us", "n3", "ap", "c3", "ap");

    private String kv(RealServer server, String... words) {
        List<String> command = new ArrayList<>(List.of("--timeout=10s"));
        command.addAll(List.of(words));
        Tool.Result result =
                Tool.kv(cluster.dir(), server.address(), "", command.toArray(String[]::new));
        return result.out() + result.err();
    }

    private static Reply call(RealServer server, String line) throws IOException {
        try (Wire wire = server.wire(Tool.TIMEOUT)) {
            return wire.call(line);
        }
    }

    private void awaitAllPrimariesInEurope() {
        Await.until(
                "all primaries are in eu",
                Tool.TIMEOUT,
                () -> call(node(1), "LIST_NODES").items().get(0).longField("primaries", 0)
                        == Slots.ALL);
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

        assertThat(kv(node(0), "rebalance", "start", "--primary-region=eu", "--output=json"))
                .contains("\"primary-region\"");
        awaitAllPrimariesInEurope();
        readsAtLevelOneStayInTheirRegion();
        awaitDoctor("region eu.*would leave every slot a majority");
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
                    () -> call(node(1), "PUT after cut").isOk());
            awaitDoctor("region us.*its loss would block the writes of 16399 slots");
            holdUntilDeadline();
            network.heal();
            awaitAllPrimariesInEurope();
        });
    }

    private void awaitDoctor(String finding) {
        Await.until(
                "kv doctor reports " + finding,
                Tool.TIMEOUT,
                () -> Pattern.compile(finding).matcher(kv(node(1), "doctor")).find());
    }

    private long readsInEurope() throws IOException {
        return call(node(0), "INFO commands").items().stream()
                .filter(item -> item.word(0).equals("get"))
                .findAny()
                .orElseThrow()
                .longField("calls", 0);
    }

    private void readsAtLevelOneStayInTheirRegion() throws IOException {
        try (RingKvClient client = RingKvClient.connect(node(1).address())) {
            byte[] key = {1};
            client.put(
                            key,
                            key,
                            WriteOptions.DEFAULT.withLevel(Level.ALL).withTimeout(Tool.TIMEOUT))
                    .join();
            long before = readsInEurope();
            for (Level level : List.of(Level.ONE, Level.QUORUM)) {
                assertThat(client.get(key, new ReadOptions(level, Tool.TIMEOUT)).join())
                        .isPresent();
            }
            assertThat(readsInEurope() - before)
                    .as("only the linearizable read reaches eu")
                    .isEqualTo(1);
        }
    }
}
