package io.ringkv.simulation.scenario.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.config.Rules;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.scenario.rules.TransactionSchedules;
import io.ringkv.simulation.settings.ClusterSettings;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.stream.IntStream;

/** On a healthy cluster, cross-slot transactions wait for their turn, and take time in proportion to their work. */
@Tag("thorough")
class BusyTransactionScenarioTest {
    /** Too long for the event loop. */
    private static final String LOOP = "for i = 1, 100000 do end ";

    private final Script script =
            new Script(Script.withSlots(Rules.ALL, ClusterSettings.SLOTS_MIN));
    private final TransactionSchedules cluster = new TransactionSchedules(script);
    private final SimHost manager = cluster.manager;
    private final String a = cluster.a;
    private final String b = cluster.b;

    @AfterEach
    void noInvariantIsBroken() {
        assertThat(script.broken()).isEmpty();
    }

    private static List<String> numbers(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(Integer::toString).toList();
    }

    private RedisClient keepBusy(RedisClient client, String key) {
        for (int i = 0; i < 200; i++) {
            client.send("EVAL", LOOP + "return 1", "1", key);
        }
        return client;
    }

    @Test
    void a_transaction_gets_its_turn_in_slots_that_long_scripts_keep_busy() {
        List<RedisClient> readers = List.of(
                keepBusy(script.redis(manager), a),
                keepBusy(script.redis(manager), b),
                keepBusy(script.redis(manager).send("SELECT 15"), "beside the log"));
        script.seconds(0.1);

        assertThat(cluster.replyOf(cluster.transfer(script.redis(manager)))).isEqualTo("1");
        assertThat(readers).allSatisfy(reader -> assertThat(reader.received()).hasSizeLessThan(50));
    }

    @Test
    void other_transactions_pass_one_that_waits_for_a_busy_slot() {
        script.redis(manager).send("EVAL", LOOP.repeat(6), "1", b);
        script.seconds(0.01);
        RedisClient waiting = cluster.transfer(script.redis(manager));

        assertThat(script.redis(manager, "MSETNX " + a + " 1 " + script.keyOf(manager) + " 1"))
                .isEqualTo("1");
        assertThat(waiting.received()).isEmpty();
        assertThat(cluster.replyOf(waiting)).isEqualTo("1");
    }

    @Test
    @Tag("slow")
    void a_script_that_discovers_8000_keys_one_by_one_is_suspended_for_each() {
        String prefix = "{" + b + "}";
        for (int from = 1; from <= 8_000; from += 1_000) {
            script.redis(
                    manager,
                    "EVAL",
                    "for i = ARGV[1], ARGV[1] + 999 do redis.call('SET', KEYS[1] .. i, i + 1) end",
                    "1",
                    prefix,
                    "" + from);
        }
        String follow =
                "local n = 1 for i = 1, 8000 do n = redis.call('GET', KEYS[2] .. n) + 0 end return n";

        assertThat(script.redis(manager, "EVAL", follow, "2", a, prefix)).isEqualTo("8001");
    }

    @Test
    void a_suspended_script_starts_again_when_a_primary_dies() {
        String count =
                "for i = 1, 300 do redis.call('INCR', KEYS[2] .. i) end return redis.call('INCR', KEYS[2] .. 1)";
        RedisClient client =
                script.redis(manager).send("EVAL", LOOP + count, "2", a, "{" + b + "}");
        script.seconds(0.1);
        script.cluster().kill(cluster.nodeOfB);

        assertThat(cluster.replyOf(client)).isEqualTo("2");
    }

    @Test
    void a_transaction_reads_thousands_of_pages() {
        for (int i = 0; i < 20; i++) {
            script.redis(manager, "RPUSH " + b, numbers(1_000).toArray(String[]::new));
        }

        assertThat(script.redis(
                        manager, "EVAL", "return #redis.call('LRANGE', KEYS[2], 0, -1)", "2", a, b))
                .isEqualTo("20000");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "1"})
    void a_burst_waits_for_longer_than_the_timeout(String declaredKeys) {
        String increment = "local n = redis.call('INCR', KEYS[2] or ARGV[1]) " + LOOP + "return n";
        RedisClient client = script.redis(cluster.nodeOfB);
        for (int i = 0; i < 50; i++) {
            client.send("EVAL", increment, declaredKeys, a, b);
        }
        script.seconds(6);
        assertThat(client.received()).hasSizeLessThan(50);
        script.waitFor("the replies", () -> client.received().size() == 50);

        assertThat(client.received()).isEqualTo(numbers(50));
    }

    @Test
    @Tag("slow")
    void an_endless_script_is_stopped_although_it_keeps_fetching() {
        String endless =
                "for i = 1, 1e9 do redis.call('GET', KEYS[2] .. i) for j = 1, 20 do redis.call('KEYS', 'z*') end end";
        RedisClient client = script.redis(manager).send("EVAL", endless, "2", a, "{" + b + "}");
        script.seconds(63);

        assertThat(client.received()).singleElement().asString().contains("did not finish in time");
    }

    @Test
    void a_transaction_commits_on_disks_that_sync_slowly() {
        script.cluster()
                .nodes()
                .forEach(node -> script.cluster().disks().of(node).delaySyncs(700_000_000));

        assertThat(cluster.replyOf(cluster.transfer(script.redis(manager)))).isEqualTo("1");
    }

    /** Each script learns its key from the one before, so a batch completes a few, and passes the rest to the next. */
    @Test
    void a_pipeline_does_not_time_out_while_it_makes_progress() {
        String prefix = "{" + b + "}";
        script.redis(
                manager,
                "EVAL",
                "for i = 0, 149 do redis.call('SET', KEYS[1] .. i, i + 1) end",
                "1",
                prefix);
        script.cluster()
                .nodes()
                .forEach(node -> script.cluster().disks().of(node).delaySyncs(200_000_000));
        String step = "local n = redis.call('GET', KEYS[2] .. (redis.call('GET', KEYS[1]) or 0))"
                + " redis.call('SET', KEYS[1], n or 'none') return n";
        RedisClient client = script.redis(manager);
        for (int i = 0; i < 150; i++) {
            client.send("EVAL", step, "2", "{" + a + "}position", prefix);
        }

        script.seconds(6);
        script.waitFor("the replies", () -> client.received().size() == 150);

        assertThat(client.received()).isEqualTo(numbers(150));
    }

    /** The node is starved of CPU: it replies to everything, but each time after more than a second. */
    @Test
    void a_transaction_waits_for_a_slow_primary() {
        String chain = "local n = 0 for i = 1, 5 do n = redis.call('INCR', KEYS[2] .. n) + i end"
                + " return redis.call('INCR', KEYS[1])";
        RedisClient client = script.redis(manager).send("EVAL", chain, "2", a, "{" + b + "}");
        for (int i = 0; i < 30 && client.received().isEmpty(); i++) {
            script.cluster().pause(cluster.nodeOfB);
            script.seconds(1.2);
            script.cluster().resume(cluster.nodeOfB);
            script.seconds(0.0001);
        }

        assertThat(client.received()).containsExactly("1");
    }

    @Test
    void a_transaction_that_has_run_for_longer_than_its_timeout_survives_a_failover() {
        String slow =
                "for i = 1, 2500 do redis.call('KEYS', 'z*') end return redis.call('INCR', KEYS[2])";
        RedisClient client = script.redis(cluster.nodeOfA).send("EVAL", slow, "2", a, b);
        script.seconds(6);
        assertThat(client.received()).isEmpty();

        script.cluster().kill(manager);

        assertThat(cluster.replyOf(client)).isEqualTo("1");
    }

    @Test
    void so_do_requests_that_have_waited_that_long_behind_the_scripts_of_their_slot() {
        RedisClient client = script.redis(cluster.nodeOfA);
        for (int i = 0; i < 100; i++) {
            client.send("EVAL", LOOP + "return redis.call('INCR', KEYS[1])", "1", b);
        }
        script.seconds(6);
        assertThat(client.received()).hasSizeLessThan(100);

        script.cluster().kill(cluster.nodeOfB);
        script.waitFor("the replies", () -> client.received().size() == 100);

        assertThat(client.received()).isEqualTo(numbers(100));
    }

    @Test
    void a_transaction_that_has_waited_for_a_failover_gets_a_new_timeout_for_its_decision() {
        script.cluster().kill(cluster.nodeOfB);
        RedisClient client = cluster.transfer(script.redis(manager));
        script.cluster().disks().of(cluster.nodeOfA).delaySyncs(3_000_000_000L);

        assertThat(cluster.replyOf(client)).isEqualTo("1");
    }

    @Test
    void a_transaction_whose_slot_has_returned_during_a_long_batch_is_tried_again() {
        String local = script.keyOf(manager);
        script.cluster().coordinators().kill();
        script.cut(manager, cluster.nodeOfB);
        script.seconds(3);
        RedisClient client = cluster.transfer(script.redis(manager));
        script.seconds(3);
        String slow = LOOP.repeat(8) + "for i = 1, 1000 do redis.call('KEYS', 'z*') end";
        RedisClient other = script.redis(manager).send("EVAL", slow, "2", a, local);
        script.seconds(0.1);

        script.heal();
        script.seconds(2.1);

        assertThat(other.received()).isEmpty();
        assertThat(cluster.replyOf(client)).isEqualTo("1");
    }

    @Test
    void requests_wait_for_a_transaction_that_runs_for_longer_than_their_timeout() {
        String slow =
                "redis.call('INCR', KEYS[2]) for i = 1, 2500 do redis.call('KEYS', 'z*') end return 0";
        RedisClient client = script.redis(cluster.nodeOfA).send("EVAL", slow, "2", a, b);
        script.seconds(0.5);
        client.send("EVAL", "return redis.call('INCR', KEYS[1])", "2", a, b);
        RedisClient reader = script.redis(cluster.nodeOfA).send("GET " + b);

        script.seconds(6);
        assertThat(client.received()).isEmpty();
        script.waitFor("the replies", () -> client.received().size() == 2);

        assertThat(client.received()).containsExactly("0", "1");
        assertThat(reader.received()).containsExactly("1");
    }
}
