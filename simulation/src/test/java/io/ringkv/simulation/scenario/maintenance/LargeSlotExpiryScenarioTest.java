package io.ringkv.simulation.scenario.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Keys that expire in a slot which is too large to be scanned every few seconds, so that they are found in the schedule. */
@Tag("thorough")
class LargeSlotExpiryScenarioTest extends Scenario {
    private static final String TAG = "{" + KEY + "}";
    private static final int LASTING = 21_000;

    private String run(String command) {
        return script.redis(replicas.get(2), command);
    }

    private long expiring() {
        return Long.parseLong(run("DBSIZE")) - LASTING;
    }

    @BeforeEach
    void fillAndLetTheSlotBeScanned() {
        for (int from = 0; from < LASTING; from += 500) {
            run(IntStream.range(from, from + 500)
                    .mapToObj(i -> TAG + i + " v")
                    .collect(Collectors.joining(" ", "MSET ", "")));
        }
        run("SET " + TAG + "first v PX 100");
        run("SET " + TAG + "scanned v EX 200");
        script.waitFor("the first scan", () -> expiring() == 1);
    }

    @Test
    void keys_are_deleted_on_time_whatever_has_happened_to_their_expiry() {
        run("EXPIRE " + TAG + "scanned 3");
        run("SET " + TAG + "counter 1 EX 3");
        run("INCR " + TAG + "counter");
        run("SET " + TAG + "extended v EX 1");
        run("EXPIRE " + TAG + "extended 8");
        run("SET " + TAG + "persisted v EX 1");
        run("PERSIST " + TAG + "persisted");
        run("SET " + TAG + "old v EX 3");
        run("RENAME " + TAG + "old " + TAG + "renamed");
        assertThat(expiring()).isEqualTo(5);

        script.seconds(3.3);
        assertThat(expiring()).isEqualTo(2);
        script.seconds(5);
        assertThat(expiring()).isOne();
    }

    @Test
    void a_key_that_was_scheduled_before_a_client_wanted_events_is_published_on_time() {
        run("SET " + TAG + "early v EX 5");
        double expiry = script.now() + 5;
        run("CONFIG SET notify-keyspace-events Ex");
        RedisClient subscriber =
                script.redis(replicas.get(1)).send("SUBSCRIBE __keyevent@0__:expired");

        script.seconds(expiry + 0.2 - script.now());

        assertThat(subscriber.received()).last().asString().contains("early");
    }

    @Test
    void a_primary_that_returns_finds_the_keys_that_another_one_has_written() {
        SimHost first = replicas.get(0);
        replicas.subList(1, 3).forEach(other -> script.cut(first, other));
        script.cluster()
                .coordinators()
                .all()
                .forEach(coordinator -> script.cut(first, coordinator));
        script.waitFor("the failover", () -> !script.primaryOf(KEY).equals(first));
        run("DEL " + TAG + "scanned");
        run("SET " + TAG + "meanwhile v EX 40");

        script.heal();
        script.waitFor("the old primary", () -> script.primaryOf(KEY).equals(first));
        assertThat(expiring()).isOne();

        script.seconds(50);
        assertThat(expiring()).isZero();
    }
}
