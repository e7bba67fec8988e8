package io.ringkv.simulation.scenario.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.config.Rules;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.settings.ClusterSettings;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/** Blocking commands on several slots of the consistency group. The keys $a, $b and $c are in different slots. */
class GroupBlockingScenarioTest extends Scenario {
    private final List<String> keys = script.keys("key", 3);
    private final SimHost primary;
    private final SimHost other;

    GroupBlockingScenarioTest() {
        super(Script.withSlots(Rules.ALL, ClusterSettings.SLOTS_MIN));
        script.colocate();
        primary = script.primaryOf(KEY);
        other = script.replicasOf(KEY).get(1);
    }

    private String withKeys(String text) {
        return text.replace("$a", keys.get(0))
                .replace("$b", keys.get(1))
                .replace("$c", keys.get(2));
    }

    private RedisClient block(String command) {
        RedisClient client = script.redis(other).send(withKeys(command));
        script.seconds(0.1);
        return client;
    }

    private String run(String command) {
        return script.redis(other, withKeys(command));
    }

    private void assertReceives(RedisClient client, String reply) {
        script.waitFor("the reply", () -> !client.received().isEmpty());
        assertThat(client.received()).containsExactly(withKeys(reply));
    }

    @Test
    void each_command_that_finds_data_is_one_request_and_no_transaction() {
        run("RPUSH $c 1 2");
        run("XGROUP CREATE {$a}x g 0 MKSTREAM");
        run("XGROUP CREATE {$b}x g 0 MKSTREAM");
        run("XADD {$b}x 1 f v");
        long forwarded = script.stat(other, "forwarded");

        assertReceives(block("BRPOP $a $b $c 0"), "[$c, 2]");
        assertReceives(block("BRPOPLPUSH $c $a 0"), "1");
        assertReceives(
                block("XREAD BLOCK 0 STREAMS {$a}x {$b}x 0 0"), "[[{$b}x, [[1-0, [f, v]]]]]");
        assertReceives(
                block("XREADGROUP GROUP g c BLOCK 0 STREAMS {$a}x {$b}x > >"),
                "[[{$b}x, [[1-0, [f, v]]]]]");

        assertThat(script.stat(other, "forwarded") - forwarded).isEqualTo(4);
        assertThat(script.stat(primary, "transactions")).isZero();
    }

    @Test
    void clients_are_served_oldest_first_and_leave_all_queues() {
        RedisClient first = block("BLPOP $a $c 0");
        RedisClient second = block("BLPOP $c 0");
        RedisClient third = block("BLPOP $b $c 1");

        run("RPUSH $c 1");
        assertReceives(first, "[$c, 1]");
        run("RPUSH $c 2");
        assertReceives(second, "[$c, 2]");

        assertReceives(third, "nil");
        script.seconds(0.1);
        assertThat(script.stat(primary, "blocking-keys")).isZero();
    }

    @Test
    void a_wait_outlasts_the_group() {
        RedisClient first = block("BLPOP $a $b 0");
        RedisClient second = block("BLPOP $c $b 0");
        RedisClient reader = block("XREAD BLOCK 0 STREAMS {$a}x {$b}x $ $");
        script.cluster().coordinators().colocate("off");
        script.waitFor(
                "the end of the group", () -> !script.cluster().view().group().exists());
        script.seconds(5);

        run("RPUSH $b 1");
        run("XADD {$b}x 1 f v");

        assertReceives(first, "[$b, 1]");
        assertReceives(reader, "[[{$b}x, [[1-0, [f, v]]]]]");
        assertThat(second.received()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"BLPOP $a $b $c 0", "BLMOVE $c $b LEFT LEFT 0"})
    void a_pop_follows_a_long_script_in_another_of_its_slots(String pop) {
        run("RPUSH $c low");
        RedisClient producer = script.redis(other)
                .send(
                        "EVAL",
                        "for i = 1, 600000 do end return redis.call('RPUSH', KEYS[1], 'high')",
                        "1",
                        keys.get(1));
        script.seconds(0.01);

        assertReceives(block(pop), pop.startsWith("BLPOP") ? "[$b, high]" : "low");
        assertReceives(producer, "1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"BLPOP $a $b 0", "BLMOVE $b $a LEFT LEFT 0"})
    void a_pop_whose_primary_dies_before_it_replies_takes_one_element(String pop) {
        run("RPUSH $b 1 2");
        RedisClient client = script.redis(other).send(withKeys(pop));

        script.killAfter(primary, request -> request.verb() == Verb.REPLICATE);

        assertReceives(client, pop.startsWith("BLPOP") ? "[$b, 1]" : "1");
        assertThat(run("LRANGE $b 0 -1")).isEqualTo("[2]");
    }
}
