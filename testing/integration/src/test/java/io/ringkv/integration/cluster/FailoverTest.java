package io.ringkv.integration.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;
import io.ringkv.integration.harness.Wire;
import io.ringkv.integration.harness.Writers;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Status;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Every role is killed or paused while clients write. The cluster recovers without an operator. */
@Tag("process")
@Tag("machine")
class FailoverTest {
    private static final int KEYS = 1_000;

    private static RealCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        cluster = RealCluster.start(3);
        // Long pipelines would colocate database 0, after which only one node leads keys.
        cluster.setColocation("off");
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    @BeforeEach
    void restoreCluster() {
        cluster.restore();
    }

    @Test
    void acknowledgedWritesSurviveAKillOfEachRole() throws IOException {
        try (Writers writers = new Writers(cluster.nodes(), 4, KEYS)) {
            writers.awaitMore(KEYS);
            for (RealServer victim :
                    List.of(cluster.coordinator(), cluster.nodes().get(2))) {
                victim.kill9();
                writers.awaitMore(300);
                victim.start();
                cluster.awaitHealthy();
                writers.awaitMore(300);
            }
            writers.close();

            assertThat(writers.check()).isEqualTo(KEYS);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRedisClientOfAnotherNodeSeesEveryPipelinedWriteAppliedOnce(boolean isKilled)
            throws IOException {
        RealServer victim = cluster.nodes().get(1);
        List<String> keys = cluster.keysOf(victim, 50).stream()
                .map(key -> "{" + key + "}" + isKilled)
                .toList();
        String round = keys.stream()
                .map(key -> RespWire.command(List.of("INCR", key))
                        + RespWire.command(List.of("GET", key)))
                .collect(Collectors.joining());
        try (RespWire wire = new RespWire(cluster.nodes().get(0).port())) {
            wire.send(round.repeat(4));
            int roundsLeft = 20;
            for (int count = 1; roundsLeft > 0; count++) {
                wire.send(round);
                if (count == 20 && isKilled) {
                    victim.kill9();
                } else if (count == 20) {
                    victim.expectFailure();
                    victim.process().destroy();
                }
                for (String key : keys) {
                    assertThat(wire.readReply()).as(key).isEqualTo(":" + count + "\r\n");
                    assertThat(wire.readReply()).as(key).endsWith("\n" + count + "\r\n");
                }
                roundsLeft -= victim.isRunning() ? 0 : 1;
            }
        }
    }

    @Test
    void everyAcknowledgedWriteIsThereRightAfterAllProcessesAreKilled() throws IOException {
        Writers writers = new Writers(cluster.nodes(), 4, 400);
        writers.awaitMore(1_000);
        try (RespWire wire = new RespWire(cluster.nodes().get(0).port())) {
            String library = "#!lua name=l\nredis.register_function('f', function() return 7 end)";
            assertThat(wire.call("FUNCTION", "LOAD", library)).isEqualTo("$1\r\nl\r\n");
        }
        cluster.killAll();
        writers.close();
        cluster.startAll();
        cluster.awaitHealthy();
        assertThat(writers.check()).isEqualTo(400);
        for (RealServer node : cluster.nodes()) {
            try (RespWire wire = new RespWire(node.port())) {
                assertThat(wire.call("FCALL", "f", "0")).isEqualTo(":7\r\n");
            }
        }
    }

    @Test
    void writesContinueAfterAPrimaryIsKilled() throws IOException {
        RealServer victim = cluster.nodes().get(0);
        try (WriteGaps gaps = new WriteGaps(cluster.keysOf(victim, 4), cluster.others(victim))) {
            gaps.awaitMore(50);
            gaps.reset();
            victim.kill9();
            gaps.awaitMore(100);
            System.out.println("longest write gap after kill -9 of a primary: "
                    + gaps.longest().toMillis() + " ms");
        }
    }

    @Test
    void writesContinueAfterAPrimaryIsPaused() throws IOException {
        RealServer victim = cluster.nodes().get(1);
        try (WriteGaps gaps = new WriteGaps(cluster.keysOf(victim, 4), cluster.others(victim))) {
            gaps.awaitMore(50);
            gaps.reset();
            victim.pause();
            gaps.awaitMore(100);
            System.out.println("longest write gap after SIGSTOP of a primary: "
                    + gaps.longest().toMillis() + " ms");
        }
    }

    @Test
    void aResumedPrimaryServesNoStaleValue() throws IOException {
        RealServer paused = cluster.nodes().get(2);
        List<String> keys = cluster.keysOf(paused, 20);
        try (Wire before = paused.wire()) {
            for (String key : keys) {
                assertThat(before.call("PUT " + key + " old").isOk()).isTrue();
            }
            paused.pause();
            for (String key : keys) {
                Await.until("a new value of " + key, Duration.ofSeconds(20), () -> {
                    try (Wire wire = cluster.others(paused).get(0).wire()) {
                        return wire.call("PUT " + key + " new").isOk();
                    }
                });
            }
            // These requests wait in the paused node's socket, so they are the first input that it
            // reads.
            for (String key : keys) {
                before.send("GET " + key + "\n");
            }
            paused.resume();
            List<String> seen = new ArrayList<>();
            for (String key : keys) {
                seen.add(valueOrError(before.reply()));
            }
            try (Wire after = paused.wire()) {
                for (String key : keys) {
                    seen.add(valueOrError(after.call("GET " + key)));
                }
            }
            assertThat(seen).allMatch(one -> one.equals("new") || one.startsWith("ERR"));
        }
    }

    private static String valueOrError(Reply reply) {
        return reply.status() == Status.VALUE
                ? new String(reply.block(), StandardCharsets.UTF_8)
                : reply.toString();
    }

    @Test
    void dataIsServedWithoutACoordinatorWhichReturnsWithTheSameState() throws IOException {

        Reply before = cluster.status();
        List<String> terms = terms();
        cluster.coordinator().kill9();
        for (RealServer node : cluster.nodes()) {
            try (Wire wire = node.wire()) {
                for (int i = 0; i < 50; i++) {
                    String key = "alone:" + node.name() + ":" + i;
                    assertThat(wire.call("PUT " + key + " x").toString()).startsWith("OK");
                    assertThat(wire.call("GET " + key).toString()).startsWith("VALUE");
                }
            }
        }
        cluster.coordinator().start();
        cluster.awaitHealthy();
        Reply after = cluster.status();
        assertThat(after.field("cluster")).isEqualTo(before.field("cluster"));
        assertThat(after.longField("epoch", -1))
                .isGreaterThanOrEqualTo(before.longField("epoch", 0));
        assertThat(terms()).isEqualTo(terms);
    }

    private static List<String> terms() throws IOException {
        List<String> terms = new ArrayList<>();
        try (Wire wire = cluster.coordinator().wire()) {
            for (int i = 0; i < 50; i++) {
                Reply reply = wire.call("EXPLAIN term:" + i);
                terms.add(reply.field("slot") + " " + reply.field("term"));
            }
        }
        return terms;
    }
}
