package io.ringkv.simulation.scenario.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.model.settings.CrossSlot;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

@Tag("thorough")
class BlockingScenarioTest extends Scenario {
    private RedisClient block(int replica, String command) {
        RedisClient client = script.redis(replicas.get(replica)).send(command);
        script.seconds(0.1);
        return client;
    }

    private String run(String command, String... more) {
        String reply = script.redis(script.primaryOf(KEY), command, more);
        script.seconds(0.1);
        return reply;
    }

    @Test
    void waiters_on_all_nodes_are_served_oldest_first_also_after_a_handoff() {
        List<RedisClient> waiters = Stream.of(2, 1, 2, 1)
                .map(replica -> block(replica, "BLPOP " + KEY + " 0"))
                .toList();
        run("RPUSH " + KEY + " 0");
        script.cluster().stop(replicas.get(0));
        script.seconds(3);
        for (int i = 1; i < waiters.size(); i++) {
            assertThat(waiters.get(i).received()).isEmpty();
            run("RPUSH " + KEY + " " + i);
        }
        for (int i = 0; i < waiters.size(); i++) {
            assertThat(waiters.get(i).received()).containsExactly("[" + KEY + ", " + i + "]");
        }
    }

    @Test
    void waits_for_several_slots_take_each_element_in_order_while_transactions_push() {
        script.set(CrossSlot.RELAXED);
        String empty = script.keyOf(replicas.get(1));
        String counter = script.keyOf(replicas.get(2));
        RedisClient producer = script.redis(replicas.get(0));
        RedisClient consumer = script.redis(replicas.get(2));
        for (int i = 0; i < 100; i++) {
            producer.send(
                    "EVAL",
                    "return redis.call('LPUSH', KEYS[1], redis.call('INCR', KEYS[2]))",
                    "2",
                    KEY,
                    counter);
            consumer.send("BRPOP " + empty + " " + KEY + " 0");
            script.seconds(0.003);
        }
        script.waitFor("all elements", () -> consumer.received().size() == 100);
        assertThat(consumer.received())
                .isEqualTo(IntStream.rangeClosed(1, 100)
                        .mapToObj(i -> "[" + KEY + ", " + i + "]")
                        .toList());
    }

    @Test
    void a_wait_for_several_slots_takes_one_element_and_times_out_otherwise() {
        String other = script.keyOf(replicas.get(1));
        RedisClient waiter = block(2, "BRPOP " + other + " " + KEY + " 0")
                .send("BRPOP " + other + " " + KEY + " 0")
                .send("BZPOPMIN " + other + " " + KEY + " 0.5")
                .send("PING");
        script.redis(replicas.get(0)).send("RPUSH " + KEY + " a").send("RPUSH " + other + " b");
        script.seconds(0.4);
        assertThat(waiter.received())
                .containsExactlyInAnyOrder("[" + KEY + ", a]", "[" + other + ", b]");
        script.seconds(0.4);
        assertThat(waiter.received()).endsWith("nil", "PONG");
    }

    @Test
    void a_claiming_reader_is_woken_when_a_pending_entry_has_become_idle() {
        run("XGROUP CREATE " + KEY + " g $ MKSTREAM");
        run("XADD " + KEY + " 1 f v");
        run("XREADGROUP GROUP g first STREAMS " + KEY + " >");
        RedisClient claimer =
                block(1, "XREADGROUP GROUP g second CLAIM 1000 BLOCK 0 STREAMS " + KEY + " >");
        script.seconds(0.5);
        assertThat(claimer.received()).isEmpty();
        script.seconds(0.6);
        assertThat(claimer.received()).singleElement().asString().contains("[1-0, [f, v], 1");
    }

    @Test
    void a_script_wakes_every_reader_of_a_stream_and_one_consumer_of_a_group() {
        run("XGROUP CREATE " + KEY + " workers $ MKSTREAM");
        String streams = "BLOCK 0 STREAMS " + KEY + " " + script.keyOf(replicas.get(1)) + " $ $";
        List<RedisClient> served = List.of(
                block(1, "XREAD " + streams),
                block(2, "XREAD " + streams),
                block(1, "XREADGROUP GROUP workers a BLOCK 0 STREAMS " + KEY + " >"));
        RedisClient second = block(0, "XREADGROUP GROUP workers b BLOCK 0 STREAMS " + KEY + " >");
        run("EVAL", "return redis.call('XADD', KEYS[1], '1-1', 'f', 'v')", "1", KEY);
        assertThat(served)
                .allSatisfy(client -> assertThat(client.received())
                        .containsExactly("[[" + KEY + ", [[1-1, [f, v]]]]]"));
        assertThat(second.received()).isEmpty();
        run("DEL " + KEY);
        assertThat(second.received()).singleElement().asString().startsWith("NOGROUP");
    }

    @Test
    void the_waiters_of_a_frozen_node_pass_their_turn_on() {
        block(2, "BLPOP " + KEY + " 0");
        block(2, "BLPOP " + KEY + " 0");
        RedisClient younger = block(1, "BLPOP " + KEY + " 0");
        script.cluster().pause(replicas.get(2));
        run("RPUSH " + KEY + " job");
        script.seconds(0.6);
        assertThat(younger.received()).containsExactly("[" + KEY + ", job]");
    }

    @Test
    void a_job_above_the_limit_of_stored_replies_is_delivered_and_its_request_id_is_released() {
        String job = "j".repeat(100_000);
        for (int i = 0; i < 5; i++) {
            run("RPUSH " + KEY + " " + job);
            assertThat(block(1, "BLPOP " + KEY + " 0").received())
                    .containsExactly("[" + KEY + ", " + job + "]");
        }
        assertThat(script.cluster()
                        .core(replicas.get(0))
                        .requestIds(Slots.of(KEY.getBytes(StandardCharsets.UTF_8))))
                .isLessThanOrEqualTo(2);
    }

    @Test
    void a_pop_with_a_short_timeout_outlasts_an_outage_as_other_requests_do() {
        script.redis(replicas.get(1), "RPUSH " + KEY + " job");
        script.cut(replicas.get(0), replicas.get(1));
        script.cut(replicas.get(0), replicas.get(2));
        script.cluster().coordinators().kill();
        script.seconds(3);
        RedisClient waiter = block(1, "BLPOP " + KEY + " 1");
        script.seconds(2);
        script.heal();
        script.seconds(3);

        assertThat(waiter.received()).containsExactly("[" + KEY + ", job]");
    }

    @Test
    void a_wait_ends_with_an_error_when_its_slot_has_no_majority() {
        RedisClient waiter = block(0, "BLPOP " + KEY + " 0");
        script.cluster().kill(replicas.get(1));
        script.cluster().kill(replicas.get(2));
        script.seconds(36);
        assertThat(waiter.received()).singleElement().asString().startsWith("CLUSTERDOWN");
    }

    @Test
    void a_transaction_in_database_1_is_applied_once_and_answered_although_its_primary_dies() {
        String name = script.cluster().view().assignment(Slots.ofDatabase(1)).primary();
        List<SimHost> others =
                replicas.stream().filter(node -> !node.name().equals(name)).toList();
        SimHost primary = replicas.stream()
                .filter(node -> node.name().equals(name))
                .findAny()
                .orElseThrow();
        script.cutOneWay(primary, others.get(0));
        RedisClient worker = script.redis(others.get(0))
                .send("SELECT 1")
                .send("MULTI")
                .send("INCR done")
                .send("EXEC");
        script.seconds(0.2);
        script.cluster().kill(primary);
        script.heal();
        script.seconds(5);
        worker.send("GET done");
        script.seconds(0.2);
        assertThat(worker.received()).containsExactly("OK", "OK", "QUEUED", "[1]", "1");
    }

    @Test
    void a_wait_that_would_take_too_much_memory_is_refused() {
        String keys =
                IntStream.range(0, 500).mapToObj(i -> "k" + i + " ").collect(Collectors.joining());
        assertThat(run("XREAD " + "COUNT 1 ".repeat(20_000) + "BLOCK 0 STREAMS " + keys
                        + "$ ".repeat(500)))
                .startsWith("TRYAGAIN");
    }

    @Test
    void an_element_stays_in_its_list_while_the_node_has_no_memory_for_replies() {
        SimHost node = replicas.get(1);
        RedisClient consumer = script.redis(node).send("BLPOP " + KEY + " 0");
        script.seconds(0.1);
        MemoryBudget budget = script.cluster().memory(node);
        Reservation unread = budget.openAccount().reservation(Purpose.OUTPUT);
        unread.add(budget.limitAlone(Purpose.OUTPUT) + 1);
        script.redis(replicas.get(0), "RPUSH " + KEY + " job");
        script.seconds(1);
        assertThat(script.redis(replicas.get(0), "LLEN " + KEY)).isEqualTo("1");

        unread.releaseAll();
        script.seconds(1);
        assertThat(consumer.received()).containsExactly("[" + KEY + ", job]");
    }

    /** {@code SeedCoverageTest} counts only the scenarios that have its tag. */
    @Tag("slow")
    @Test
    void with_relaxed_a_pop_takes_an_old_element_although_transactions_push_behind_it() {
        script.set(CrossSlot.RELAXED);
        int jobs = 10;
        List<SimHost> nodes = script.cluster().nodes();
        SimHost workerNode = nodes.get(0);
        String urgent = script.keyOf(workerNode);
        String queue = script.keyOf(nodes.get(1));
        String pushes = script.keyOf(nodes.get(2));
        RedisClient producer = script.redis(nodes.get(2));
        for (int i = 0; i < jobs; i++) {
            producer.send("RPUSH " + queue + " old" + i);
        }
        long forwardedBefore = script.stat(workerNode, "forwarded");

        for (int i = 0; i < jobs; i++) {
            producer.send("MULTI")
                    .send("RPUSH " + queue + " new")
                    .send("INCR " + pushes)
                    .send("EXEC");
            script.seconds(0.1);

            assertThat(script.redis(workerNode, "BLPOP " + urgent + " " + queue + " 0"))
                    .isEqualTo("[" + queue + ", old" + i + "]");
        }

        // A conflict would make each pop repeat its round.
        assertThat(script.stat(workerNode, "forwarded") - forwardedBefore).isLessThan(jobs * 3 / 2);
    }
}
