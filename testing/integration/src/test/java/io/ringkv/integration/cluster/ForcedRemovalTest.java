package io.ringkv.integration.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Wire;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Two of five nodes are lost permanently, with three replicas of each key. An operator removes them by force. */
@Tag("process")
@Tag("full")
class ForcedRemovalTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int KEYS = 300;

    private RealCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = RealCluster.embedded(5, "n4", "n5");
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    private Tool.Result remove(String... words) {
        List<String> command = new ArrayList<>(List.of("remove"));
        command.addAll(List.of(words));
        String server = "127.0.0.1:" + cluster.coordinator().port();
        return Tool.kv(cluster.dir(), server, "", command.toArray(String[]::new));
    }

    private boolean isDown(RealServer node) throws IOException {
        return RealCluster.status(cluster.coordinator()).items().stream()
                .anyMatch(item -> node.name().equals(item.field("node"))
                        && item.line().text().startsWith("is DOWN"));
    }

    @Test
    void slotsThatLostTheirMajorityContinueWithTheRemainingReplica() throws IOException {
        try (Wire wire = cluster.nodes().get(0).wire()) {
            for (int i = 0; i < KEYS; i++) {
                assertThat(wire.call("PUT key" + i + " value" + i).isOk()).isTrue();
            }
        }
        RealServer first = cluster.nodes().get(3);
        RealServer second = cluster.nodes().get(4);
        first.kill9();
        second.kill9();
        Tool.delete(cluster.dir().resolve(first.name()));
        Tool.delete(cluster.dir().resolve(second.name()));
        Await.until("both are DOWN", TIMEOUT, () -> isDown(first) && isDown(second));

        Tool.Result waitsForTheOther = remove(first.name(), "--force");
        assertThat(waitsForTheOther.exitCode()).as(waitsForTheOther.err()).isZero();
        assertThat(waitsForTheOther.out())
                .contains("slots are blocked until other nodes that are down come back");
        Tool.Result unconfirmed = remove(second.name(), "--force", "--no-wait");
        assertThat(unconfirmed.exitCode()).isEqualTo(2);
        assertThat(unconfirmed.err()).contains("have lost a majority", "confirm with");
        String slots = unconfirmed.err().replaceAll("(?s).*--losing (\\d+).*", "$1");
        assertThat(remove(second.name(), "--force", "--losing=1").exitCode()).isEqualTo(2);
        Tool.Result plan = remove(second.name(), "--force", "--plan", "--output=json");
        assertThat(plan.out()).contains("\"at-risk\":" + slots);

        Tool.Result confirmed = remove(second.name(), "--force", "--losing=" + slots);
        assertThat(confirmed.exitCode()).as(confirmed.err()).isZero();
        assertThat(confirmed.out()).contains("REMOVED");
        assertThat(RealCluster.status(cluster.coordinator()).items().toString())
                .contains("may be lost");
        try (Wire wire = cluster.nodes().get(0).wire()) {
            for (int i = 0; i < KEYS; i++) {
                assertThat(wire.call("GET key" + i).block()).asString().isEqualTo("value" + i);
            }
        }
    }
}
