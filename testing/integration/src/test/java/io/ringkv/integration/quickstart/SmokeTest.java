package io.ringkv.integration.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.Tool;
import io.ringkv.integration.harness.Writers;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

import redis.clients.jedis.Jedis;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The packaged product from end to end: four processes started by bin/kv, each kind of client, and a killed node. */
@Tag("smoke")
@DisabledOnOs(
        value = OS.WINDOWS,
        disabledReason = "the tests start servers by the shell script bin/kv")
class SmokeTest {
    private static final int KEYS = 200;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Test
    void no_acknowledged_write_is_lost_with_a_killed_node() throws IOException {
        try (RealCluster cluster = RealCluster.start(3);
                Writers writers = new Writers(cluster.nodes(), 4, KEYS)) {
            kv(cluster, "put", "greeting", "hello");
            RealServer primary = cluster.primaryOf("greeting");
            writers.awaitMore(KEYS, TIMEOUT);

            primary.kill9();
            writers.awaitMore(KEYS, TIMEOUT);
            assertThat(kv(cluster, "--command", "get greeting").out()).contains("hello");

            primary.start();
            cluster.awaitHealthy();
            writers.awaitMore(KEYS, TIMEOUT);
            writers.close();
            assertThat(writers.check()).isEqualTo(KEYS);
            try (Jedis jedis =
                    new Jedis(primary.host(), primary.port(), (int) TIMEOUT.toMillis())) {
                assertThat(jedis.get("greeting")).isEqualTo("hello");
            }
        }
    }

    private static Tool.Result kv(RealCluster cluster, String... words) {
        String server = "127.0.0.1:" + cluster.coordinator().port();
        List<String> command =
                new ArrayList<>(List.of(Tool.KV, "--server=" + server, "--timeout=1m"));
        command.addAll(List.of(words));
        Tool.Result result = Tool.run(cluster.dir(), "", TIMEOUT, command);
        assertThat(result.exitCode()).as(result.err()).isZero();
        return result;
    }
}
