package io.ringkv.simulation.scenario.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/** A caching client learns of each change to what it has read. */
class TrackingScenarioTest extends Scenario {
    private static final String INVALIDATION = "[invalidate, [" + KEY + "]]";

    private final SimHost primary = replicas.get(0);

    private RedisClient cache(SimHost node, String options) {
        RedisClient cache = script.redis(node).send("HELLO 3").send("CLIENT TRACKING " + options);
        script.seconds(0.1);
        cache.received().clear();
        return cache;
    }

    private List<String> receivedBy(RedisClient client) {
        script.seconds(0.2);
        return client.received();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void a_blocking_read_tracks_its_key_whenever_the_next_write_comes(int node) {
        RedisClient cache = cache(replicas.get(node), "ON");
        RedisClient writer = script.redis(primary);
        for (int round = 0; round < 40; round++) {
            cache.received().clear();
            cache.send("XREAD BLOCK 0 STREAMS " + KEY + " $");
            script.seconds(0.1);
            writer.send("XADD " + KEY + " * first 1");
            script.seconds(round * 0.0002);
            writer.send("XADD " + KEY + " * second 1");

            assertThat(receivedBy(cache)).anyMatch(reply -> reply.contains("first"));
            assertThat(cache.received())
                    .last()
                    .matches(last -> last.equals(INVALIDATION) || last.contains("second"));
            writer.send("DEL " + KEY);
            assertThat(receivedBy(cache)).last().isEqualTo(INVALIDATION);
        }
    }

    @Test
    void a_blocking_read_in_a_transaction_tracks_its_key() {
        RedisClient cache = cache(replicas.get(1), "ON");
        cache.send("MULTI").send("XREAD BLOCK 0 STREAMS " + KEY + " 0").send("EXEC");
        script.seconds(0.1);
        script.redis(primary, "XADD " + KEY + " * a 1");

        assertThat(receivedBy(cache)).last().isEqualTo(INVALIDATION);
    }

    @Test
    void a_blocking_read_without_opting_in_tracks_nothing() {
        RedisClient cache = cache(replicas.get(1), "ON OPTIN");
        cache.send("XREAD BLOCK 0 STREAMS " + KEY + " 0");
        script.redis(primary, "XADD " + KEY + " * a 1");
        script.redis(primary, "DEL " + KEY);

        assertThat(receivedBy(cache)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, false", "0, true"})
    void a_flush_in_a_script_sends_the_null_invalidation(int database, boolean inTransaction) {
        RedisClient cache = cache(replicas.get(1), "ON");
        RedisClient writer = script.redis(replicas.get(2)).send("SELECT " + database);
        writer.send(inTransaction ? "MULTI" : "PING")
                .send("EVAL redis.call('flushdb') 1 " + KEY)
                .send(inTransaction ? "EXEC" : "PING");
        script.seconds(1);

        assertThat(cache.received()).containsExactly("[invalidate, nil]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ON", "ON BCAST"})
    void an_invalidation_precedes_the_reply_to_a_later_ping(String options) {
        SimHost distant = replicas.get(2);
        RedisClient cache = cache(distant, options).send("GET " + KEY);
        script.seconds(0.1);
        script.cutOneWay(primary, distant);
        script.redis(primary, "SET " + KEY + " 1");
        cache.send("PING");
        script.seconds(0.05);
        script.heal();
        script.seconds(1);

        assertThat(cache.received()).containsExactly("nil", INVALIDATION, "PONG");
    }
}
