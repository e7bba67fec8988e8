package io.ringkv.simulation.scenario.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.config.Rules;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.scenario.rules.TransactionSchedules;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A search follows direct references between cached pages, and must still see each change. */
@Tag("thorough")
class HotPagesScenarioTest {
    private static final String READ_WRITE_READ =
            "return {redis.call('hget', KEYS[1], 7), redis.call('hincrby', KEYS[1], 7, 1), redis.call('hget', KEYS[1], 7)}";

    private final Script script = new Script(Rules.ALL);
    private final TransactionSchedules cluster = new TransactionSchedules(script);
    private final String hash = cluster.a;

    HotPagesScenarioTest() {
        script.redis(
                cluster.nodeOfA,
                "HSET " + hash
                        + IntStream.range(0, 1_000)
                                .mapToObj(i -> " " + i + " 0")
                                .collect(Collectors.joining()));
        assertThat(field()).isEqualTo("0");
    }

    private String field() {
        return script.redis(cluster.nodeOfA, "HGET " + hash + " 7");
    }

    @Test
    void a_read_sees_a_change_that_leaves_the_parent_as_it_was() {
        script.redis(cluster.nodeOfA, "HSET " + hash + " 7 1");

        assertThat(field()).isEqualTo("1");
    }

    @Test
    void a_script_sees_its_own_change() {
        assertThat(script.redis(cluster.nodeOfA, "EVAL", READ_WRITE_READ, "1", hash))
                .isEqualTo("[0, 1, 1]");
    }

    @Test
    void a_command_sees_its_own_change() {
        assertThat(script.redis(cluster.nodeOfA, "HDEL " + hash + " 7 7")).isEqualTo("1");
        assertThat(script.redis(cluster.nodeOfA, "HSET " + hash + " 8 1 8 0")).isEqualTo("0");
        assertThat(script.redis(cluster.nodeOfA, "HGET " + hash + " 8")).isEqualTo("0");
    }

    @Test
    void a_transaction_sees_the_earlier_ones_of_its_batch() {
        RedisClient client = script.redis(cluster.nodeOfA);
        IntStream.range(0, 4)
                .forEach(i -> client.send("EVAL", READ_WRITE_READ, "2", hash, cluster.b));
        script.waitFor("the replies", () -> client.received().size() == 4);

        assertThat(client.received())
                .containsExactly("[0, 1, 1]", "[1, 2, 2]", "[2, 3, 3]", "[3, 4, 4]");
    }
}
