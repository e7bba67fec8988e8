package io.ringkv.simulation.scenario.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.model.record.Row;
import io.ringkv.model.settings.Eviction;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.config.StoreLimit;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.cluster.PageAudit;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.scenario.rules.TransactionSchedules;
import io.ringkv.simulation.settings.ClusterSettings;
import io.ringkv.simulation.settings.SimSettings;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Sequential transactions in a colocated database 0, on disks that take long to sync. */
@Tag("thorough")
class ColocatedTransactionScenarioTest {
    private static final long SYNC_NANOS = 100_000_000;

    private final Script script =
            new Script(Script.unsynced(Script.withSlots(Rules.ALL, ClusterSettings.SLOTS_MIN)));
    private final SimCluster cluster = script.cluster();
    private final TransactionSchedules schedules = new TransactionSchedules(script);
    private final SimHost manager = schedules.manager;
    private final String a = schedules.a;
    private final String b = schedules.b;
    private final RedisClient client = script.redis(schedules.nodeOfA);
    private int transfers;

    @BeforeEach
    void colocate() {
        script.colocate();
        script.seconds(1);
        for (SimHost node : cluster.nodes()) {
            cluster.disks().of(node).syncAll();
            cluster.disks().of(node).delaySyncs(SYNC_NANOS);
        }
    }

    @AfterEach
    void nothingIsLeftOver() {
        script.waitFor(
                "all intents to be resolved", () -> PageAudit.problems(cluster).isEmpty());
        assertThat(script.broken()).isEmpty();
    }

    private void runUntil(BooleanSupplier condition) {
        double deadline = script.now() + 30;
        while (!condition.getAsBoolean()) {
            assertThat(script.now()).as("virtual time").isLessThan(deadline);
            script.seconds(0.0001);
        }
    }

    /** Sends a pipeline, and returns its last reply as soon as that has arrived. */
    private String call(String... commands) {
        client.received().clear();
        List.of(commands).forEach(client::send);
        runUntil(() -> client.received().size() == commands.length);
        return client.received().get(commands.length - 1);
    }

    private void transfer() {
        transfers++;
        assertThat(call("MULTI", "DECR " + a, "INCR " + b, "EXEC")).isEqualTo(balances());
    }

    private Request batchOfBothKeys(Verb verb) {
        return Request.builder(Verb.BATCH)
                .option(Option.CROSS_SLOT)
                .parts(Stream.of(a, b)
                        .map(key -> Request.builder(verb).argument(key).build())
                        .toList())
                .build();
    }

    private String balances() {
        return List.of(-transfers, transfers).toString();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_next_manager_commits_what_was_acknowledged(boolean isGraceful) {
        transfer();
        if (isGraceful) {
            cluster.stop(manager);
        } else {
            cluster.powerCut(manager);
        }
        script.seconds(5);
        transfer();
        assertThat(call("MGET " + a + " " + b)).isEqualTo(balances());
    }

    @Test
    void a_transaction_whose_reply_is_lost_runs_once() {
        transfer();
        script.cutOneWay(manager, schedules.nodeOfA);
        RedisClient other = schedules.transfer(script.redis(schedules.nodeOfA));
        script.seconds(0.05);
        cluster.kill(manager);
        assertThat(schedules.replyOf(other)).isEqualTo(Integer.toString(++transfers));
        transfer();
    }

    @Test
    void a_watched_key_that_another_transaction_has_changed_aborts_the_transaction() {
        RedisClient watcher = script.redis(manager).send("WATCH {" + a + "}:watched");
        schedules.replyOf(watcher);
        transfer();
        call("MULTI", "SET {" + a + "}:watched 1", "GET " + b, "EXEC");
        watcher.send("MULTI").send("INCR " + b).send("EXEC");
        runUntil(() -> watcher.received().size() == 4);
        assertThat(watcher.received()).endsWith("nil");
    }

    @Test
    void a_blocked_client_gets_an_element_before_the_next_transaction() {
        String list = "{" + a + "}:list";
        RedisClient worker = script.redis(manager).send("BLPOP " + list + " 0");
        script.seconds(0.1);
        transfer();
        call("MULTI", "RPUSH " + list + " job", "GET " + b, "EXEC");
        assertThat(call("MULTI", "LPOP " + list, "EXISTS " + b, "EXEC")).isEqualTo("[nil, 1]");
        assertThat(schedules.replyOf(worker)).contains("job");
    }

    @Test
    void broadcast_tracking_reports_each_transaction() {
        RedisClient cache = script.redis(schedules.nodeOfB)
                .send("HELLO 3")
                .send("CLIENT TRACKING ON BCAST PREFIX " + b);
        script.seconds(0.5);
        IntStream.range(0, 20).forEach(i -> transfer());
        script.seconds(1);
        assertThat(cache.received())
                .filteredOn(("[invalidate, [" + b + "]]")::equals)
                .hasSize(20);
    }

    @Test
    void a_transaction_is_not_applied_once_the_majority_is_known_to_be_gone() {
        transfer();
        script.cut(manager, schedules.nodeOfA);
        script.cut(manager, schedules.nodeOfB);
        // After a failover, the node would not know what the old manager had done.
        script.cut(manager, cluster.coordinators().first());
        script.cut(schedules.nodeOfA, schedules.nodeOfB);
        script.seconds(3);
        assertThat(script.call(manager, batchOfBothKeys(Verb.DELETE)).toString())
                .contains("nothing was applied");
        script.heal();
        script.seconds(10);
        assertThat(script.redis(manager, "MGET " + a + " " + b)).isEqualTo(balances());
    }

    @ParameterizedTest
    @ValueSource(strings = {"PUBLISH news 1", "DBSIZE", "COPY $b copy DB 1", "COPY $b copy DB 15"})
    void a_transaction_that_needs_more_than_the_group_runs_once(String command) {
        script.redis(manager).send("SUBSCRIBE news");
        transfer();
        transfers++;
        assertThat(call("MULTI", "DECR " + a, "INCR " + b, command.replace("$b", b), "EXEC"))
                .matches("\\[" + -transfers + ", " + transfers + ", [12]]");
        transfer();
    }

    @Test
    void keys_expire_in_a_slot_that_transactions_keep_busy() {
        String key = "{" + b + "}:session";
        IntStream.range(0, 300).forEach(i -> call("SET {" + b + "}:" + i + " 1"));
        call("SET " + key + " 1 PX 500");
        byte[] name = key.getBytes(StandardCharsets.UTF_8);
        runUntil(() -> {
            transfer();
            byte[] row = cluster.disks().of(manager).findRow(Slots.of(name), name);
            return row == null || Row.of(row).isTombstone();
        });
    }

    @Test
    void a_batch_of_verbs_reports_the_versions_of_acknowledged_writes() {
        transfer();
        Request batch = batchOfBothKeys(Verb.GET);
        assertThat(script.call(manager, batch).items().get(1).field("v"))
                .isEqualTo(script.call(manager, batch.parts().get(1)).field("v"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void replicas_that_run_out_of_space_stop_values_but_not_deletes(boolean oneIsDown) {
        transfer();
        List.of(schedules.nodeOfA, schedules.nodeOfB)
                .forEach(node -> cluster.diskExhausted(node, true));
        if (oneIsDown) {
            cluster.kill(schedules.nodeOfB);
        }
        script.seconds(1);

        assertThat(call("MULTI", "SET " + a + " x", "GET " + b, "EXEC")).contains("OOM");
        assertThat(call("MULTI", "DEL " + a, "DEL " + b, "EXEC")).isEqualTo("[1, 1]");
    }

    @Test
    void a_value_that_is_sent_just_as_the_replicas_run_out_of_space_does_not_stop_deletes() {
        transfer();
        for (SimHost replica : List.of(schedules.nodeOfA, schedules.nodeOfB)) {
            cluster.core(replica).diskBytesLeft(1 << 20);
            cluster.core(replica).diskExhausted(true);
        }

        assertThat(call("MULTI", "SET " + a + " x", "GET " + b, "EXEC")).startsWith("[OK");
        assertThat(call("MULTI", "SET " + a + " y", "GET " + b, "EXEC")).contains("OOM");
        assertThat(call("MULTI", "DEL " + a, "GET " + b, "EXEC")).startsWith("[1");
        assertThat(call("DBSIZE")).isEqualTo("1");
    }

    @Test
    void a_transaction_waits_for_no_sync() {
        cluster.nodes().forEach(node -> cluster.disks().of(node).delaySyncs(1_000 * SYNC_NANOS));

        IntStream.range(0, 20).forEach(i -> transfer());
        assertThat(call("GET " + b)).isEqualTo("20");
    }

    @Test
    @Tag("slow")
    void keys_are_evicted_from_a_slot_that_transactions_keep_busy() {
        SimSettings settings =
                Script.unsynced(Script.withSlots(Rules.ALL, ClusterSettings.SLOTS_MIN));
        Script limited = new Script(settings.cluster(
                settings.cluster().withStoreLimit(new StoreLimit(500_000, Eviction.VOLATILE_LRU))));
        limited.colocate();
        RedisClient writer = limited.redis(limited.cluster().nodes().get(0));
        for (int i = 1; i <= 1_500; i++) {
            writer.received().clear();
            writer.send("MULTI")
                    .send("SET {" + a + "}" + i + " " + "x".repeat(1_000) + " EX 9999")
                    .send("INCR " + b)
                    .send("EXEC");
            while (writer.received().size() < 4) {
                limited.seconds(0.0001);
            }
            assertThat(writer.received()).endsWith("[OK, " + i + "]");
        }
    }

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("seeds.count", 40));
    }

    /** Each disk keeps another part of its writes, one replica lags, and nodes fail again while the slots recover. */
    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("slow")
    void power_cuts_leave_the_first_transactions_whole(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<String> accounts = script.keys("account", 12);
        cluster.nodes()
                .forEach(node ->
                        cluster.disks().of(node).delaySyncs(random.nextLong(SYNC_NANOS / 10)));
        int lagsFrom = random.nextInt(60);
        for (int i = 0, count = 1 + random.nextInt(60); i < count; i++) {
            if (i == lagsFrom) {
                cluster.kill(schedules.nodeOfB);
                cluster.startNode(schedules.nodeOfB, StoreHealth.INTACT);
            }
            call(
                    "MULTI",
                    "APPEND " + accounts.get(i % 5) + " " + i + ",",
                    "APPEND " + accounts.get(5 + i % 7) + " " + i + ",",
                    "EXEC");
        }
        script.seconds(random.nextDouble(0.05));
        cluster.nodes().forEach(cluster::powerCut);
        cluster.nodes().forEach(node -> cluster.startNode(node, StoreHealth.SUSPECT));
        for (int left = random.nextInt(4); left > 0; left--) {
            SimHost node = cluster.nodes().get(random.nextInt(3));
            long epoch = cluster.view().epoch();
            runUntil(() -> cluster.view().epoch() > epoch);
            script.seconds(random.nextDouble(0.08));
            cluster.powerCut(node);
            script.seconds(random.nextDouble(3));
            cluster.startNode(node, StoreHealth.SUSPECT);
        }
        script.seconds(20);

        List<Integer> found = Pattern.compile("\\d+")
                .matcher(script.redis(manager, "MGET " + String.join(" ", accounts)))
                .results()
                .map(number -> Integer.valueOf(number.group()))
                .sorted()
                .toList();
        assertThat(found)
                .isEqualTo(IntStream.range(0, found.size() / 2 * 2)
                        .mapToObj(i -> i / 2)
                        .toList());
    }
}
