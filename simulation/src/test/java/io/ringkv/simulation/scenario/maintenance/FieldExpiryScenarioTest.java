package io.ringkv.simulation.scenario.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Scenario;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.stream.Collectors;
import java.util.stream.IntStream;

@Tag("thorough")
class FieldExpiryScenarioTest extends Scenario {
    private String run(String command, String... more) {
        return script.redis(replicas.get(2), command, more);
    }

    private void fill(int fields, int ttlMs) {
        run("HSET " + KEY + " lasting v");
        String pairs = IntStream.range(0, fields)
                .mapToObj(i -> " " + i + " v")
                .collect(Collectors.joining());
        assertThat(run("HSETEX " + KEY + " PX " + ttlMs + " FIELDS " + fields + pairs))
                .isEqualTo("1");
    }

    private long storedRows() {
        return script.cluster().disks().rows(replicas.get(2), RowSpace.DATA).size();
    }

    @Test
    void the_next_primary_removes_expired_fields_without_any_request() {
        fill(1_000, 8_000);
        long before = storedRows();
        script.cluster().kill(replicas.get(0));
        script.seconds(3);
        assertThat(run("HLEN " + KEY)).isEqualTo("1001");
        script.cluster().startNode(replicas.get(0), StoreHealth.INTACT);
        script.waitFor("the pages to be freed", () -> storedRows() < before / 10);
        assertThat(run("HGETALL " + KEY)).isEqualTo("[lasting, v]");
    }

    @Test
    void subscribers_learn_of_expired_fields_and_of_the_end_of_the_key() {
        run("CONFIG SET notify-keyspace-events Kgh");
        run("HSETEX " + KEY + " PX 1000 FIELDS 1 early v");
        run("HSETEX " + KEY + " PX 2000 FIELDS 1 late v");
        RedisClient subscriber =
                script.redis(replicas.get(1)).send("SUBSCRIBE __keyspace@0__:" + KEY);
        script.seconds(3);
        assertThat(subscriber.received().stream()
                        .skip(1)
                        .map(message -> message.replaceAll(".* |]", "")))
                .containsExactly("hexpired", "hexpired", "del");
    }

    @Test
    void documents_and_filters_are_on_every_replica_after_a_failover() {
        String filter = "{" + KEY + "}filter";
        run("JSON.SET " + KEY + " $ {\"list\":[]}");
        run("EVAL", "for i = 1, 2000 do redis.call('BF.ADD', KEYS[1], i) end", "1", filter);
        String count = run("BF.CARD " + filter);
        run("JSON.ARRAPPEND " + KEY + " $.list 1");
        script.cluster().powerCut(replicas.get(0));
        script.seconds(3);
        assertThat(run("JSON.ARRAPPEND " + KEY + " $.list 2")).isEqualTo("[2]");
        script.cluster().startNode(replicas.get(0), StoreHealth.INTACT);
        script.waitFor(
                "all replicas to be in sync",
                () -> script.cluster().replicas().firstOutOfSyncSlot() < 0);
        assertThat(run("BF.MEXISTS " + filter + " 1 2000")).isEqualTo("[1, 1]");
        assertThat(run("BF.CARD " + filter)).isEqualTo(count);
    }
}
