package io.ringkv.simulation.scenario.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.config.Rules;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.ConsistencyGroup;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.settings.ClusterSettings;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The consistency group on three of four nodes, while they fail and are replaced. */
@Tag("thorough")
class GroupFailoverScenarioTest {
    private static final Set<Verb> RECOVERY_VERBS =
            EnumSet.of(Verb.SYNC_SLOT, Verb.SYNC_GROUP, Verb.FETCH_SLOT);

    private final Script script =
            new Script(Script.unsynced(Script.withSlots(Rules.ALL, ClusterSettings.SLOTS_MIN))
                    .sized(4, 3));
    private final SimCluster cluster = script.cluster();
    private final List<String> keys = script.keys("key", 12);
    private final List<SimHost> replicas;
    private final SimHost primary;
    private final SimHost outside;

    /** The client of each transaction, by number. */
    private final List<RedisClient> senders = new ArrayList<>();

    GroupFailoverScenarioTest() {
        script.colocate();
        replicas = script.replicasOf(keys.get(0));
        primary = replicas.get(0);
        outside = cluster.nodes().stream()
                .filter(node -> !replicas.contains(node))
                .findFirst()
                .orElseThrow();
    }

    /** Appends the transaction's number to two keys. The reply is that number. */
    private void sendTransaction(RedisClient client) {
        int number = senders.size();
        senders.add(client);
        client.send(
                "EVAL",
                "for i = 1, 2 do redis.call('append', KEYS[i], ARGV[1] .. ',') end return ARGV[1]",
                "2",
                keys.get(number % 5),
                keys.get(5 + number % 7),
                Integer.toString(number));
    }

    private void assertAtomic(boolean keepsAcknowledged) {
        String values = script.redis(outside, "MGET " + String.join(" ", keys));
        assertThat(values).startsWith("[");
        List<String> found = Pattern.compile("\\d+")
                .matcher(values)
                .results()
                .map(MatchResult::group)
                .toList();
        for (int i = 0; i < senders.size(); i++) {
            String number = Integer.toString(i);
            boolean mustExist = keepsAcknowledged && senders.get(i).received().contains(number);
            assertThat(Collections.frequency(found, number))
                    .as("keys with transaction " + i)
                    .isIn(2, mustExist ? 2 : 0);
        }
        assertThat(script.broken()).isEmpty();
        assertThat(cluster.replicas().differingSlot()).isNegative();
    }

    @Test
    void the_next_primary_has_the_replies_to_the_reads_before_a_write() {
        script.cutOneWay(primary, outside);
        RedisClient client =
                script.redis(outside).send("GET " + keys.get(0)).send("INCR " + keys.get(1));
        script.seconds(0.1);
        script.redis(primary, "COPY " + keys.get(1) + " " + keys.get(0));

        cluster.kill(primary);

        script.waitFor("the replies", () -> client.received().size() == 2);
        assertThat(client.received()).containsExactly("nil", "1");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void a_large_transaction_is_applied_once_however_many_followers_have_its_one_phase_commit(
            int followers) {
        RedisClient client = script.redis(outside).send("MULTI");
        // In the simulator, the rows of these few keys exceed a turn.
        keys.forEach(key -> IntStream.range(0, 400).forEach(i -> client.send("INCR " + key)));
        script.waitFor("the queued commands", () -> client.received().size() > 400 * keys.size());
        replicas.subList(1 + followers, 3).forEach(node -> script.cutOneWay(primary, node));
        replicas.subList(1, 3).forEach(node -> script.cutOneWay(node, primary));
        client.send("EXEC");
        script.seconds(0.3);

        // With two phases, the keys would wait for a majority.
        assertThat(script.stat(primary, "keys")).isEqualTo(keys.size());
        cluster.kill(primary);
        script.seconds(5);

        assertThat(client.received()).last().asString().endsWith("399, 400]");
        assertThat(script.redis(outside, "MGET " + String.join(" ", keys)))
                .isEqualTo(Collections.nCopies(keys.size(), 400).toString());
    }

    @Test
    void a_deposed_primary_retries_the_pipelines_of_its_own_clients() {
        script.cut(primary, cluster.coordinators().first());
        script.seconds(1);
        cluster.nodes().forEach(node -> script.cut(primary, node));
        RedisClient client = script.redis(primary);
        IntStream.range(0, 3).forEach(i -> sendTransaction(client));

        script.waitFor("a failover", () -> script.primaryOf(keys.get(0)) != primary);
        script.heal();

        script.seconds(3);
        assertThat(client.received()).containsExactly("0", "1", "2");
        assertAtomic(true);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void the_group_stays_open_while_a_replica_is_replaced(int index) {
        ConsistencyGroup group = cluster.view().group();
        RedisClient client = script.redis(outside);
        sendTransaction(client);
        script.seconds(1);

        script.call(
                cluster.coordinators().first(),
                Request.builder(Verb.DRAIN).argument(replicas.get(index).name()).build());
        script.waitFor("the move", () -> {
            sendTransaction(client);
            assertThat(cluster.view().group()).isEqualTo(group);
            return script.replicasOf(keys.get(0)).contains(outside);
        });

        script.seconds(3);
        assertThat(client.received())
                .isEqualTo(IntStream.range(0, senders.size())
                        .mapToObj(Integer::toString)
                        .toList());
        assertAtomic(true);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void a_replica_that_has_lagged_needs_no_slot_transfer_in_a_failover(int lagging) {
        SimHost ahead = replicas.get(3 - lagging);
        long lookups = script.stat(ahead, "log-tail-lookups");
        script.cutOneWay(primary, replicas.get(lagging));
        RedisClient client = script.redis(outside);
        IntStream.range(0, 3).forEach(i -> sendTransaction(client));
        script.seconds(0.1);

        cluster.kill(primary);
        script.seconds(5);

        assertThat(client.received()).containsExactly("0", "1", "2");
        assertAtomic(true);
        assertThat(script.stat(ahead, "log-tail-lookups")).isEqualTo(lookups);
    }

    @Test
    void a_partial_replica_makes_it_unsafe_to_stop_another() {
        becomePartial(replicas.get(1));

        assertThat(script.call(
                                cluster.coordinators().first(),
                                Request.builder(Verb.SAFE_TO_STOP)
                                        .argument(primary.name())
                                        .build())
                        .longField("slots", 0))
                .isEqualTo(cluster.view().groupSlots().size());
    }

    @Test
    void without_the_last_complete_disk_the_acknowledged_writes_are_recovered_slot_by_slot() {
        script.cut(primary, replicas.get(2));
        sendTransaction(script.redis(primary));
        becomePartial(replicas.get(1));
        cluster.kill(primary);
        cluster.diskExhausted(replicas.get(1), false);
        script.seconds(5);
        assertThat(script.logged()).anyMatch(line -> line.contains("waits for another replica"));
        assertThat(status().field("health")).isEqualTo("UNAVAILABLE");
        assertThat(status().items().toString()).contains("waits for its old primary");

        script.heal();
        cluster.disks().wipe(primary);
        cluster.startNode(primary, StoreHealth.EMPTY);
        script.seconds(10);

        assertThat(senders.get(0).received()).startsWith("0");
        assertThat(status().field("health")).isEqualTo("HEALTHY");
        assertAtomic(true);
    }

    @Test
    void a_restarted_replica_is_neither_healthy_nor_ready_until_it_has_caught_up() {
        SimHost restarted = replicas.get(1);
        cluster.kill(restarted);
        sendTransaction(script.redis(primary));
        script.seconds(1);
        // A catch-up begins with a sync of the primary.
        cluster.disks().of(primary).delaySyncs(4_000_000_000L);
        sendTransaction(script.redis(primary));
        cluster.startNode(restarted, StoreHealth.INTACT);
        script.seconds(1.5);

        assertThat(status().items().toString()).contains("database 0 is catching up");
        assertThat(script.call(restarted, Request.of(Verb.STATS)).field("phase"))
                .isEqualTo("SYNCING");

        cluster.disks().of(primary).delaySyncs(0);
        script.seconds(10);
        assertThat(status().field("health")).isEqualTo("HEALTHY");
        assertThat(script.call(restarted, Request.of(Verb.STATS)).field("phase"))
                .isEqualTo("SERVING");
    }

    private Reply status() {
        return script.call(cluster.coordinators().first(), Request.of(Verb.STATUS));
    }

    /** The replica refuses a value, and then takes a delete in another slot. */
    private void becomePartial(SimHost replica) {
        List<String> others = script.keys("other", 2);
        script.redis(primary, "SET " + others.get(1) + " x");
        cluster.diskExhausted(replica, true);
        script.redis(primary).send("SET " + others.get(0) + " x");
        script.seconds(0.1);
        script.redis(primary).send("DEL " + others.get(1));
        script.seconds(0.7);
    }

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("seeds.count", 60));
    }

    /** Ordinary seeds rarely end a node within the few milliseconds of a catch-up. Here most faults do. */
    @ParameterizedTest
    @MethodSource("seeds")
    @Tag("slow")
    void nodes_that_fail_during_recoveries_tear_no_transaction(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        boolean cutsPower = seed % 2 == 1;
        Map<SimHost, StoreHealth> down = new LinkedHashMap<>();
        for (int round = 0; round < 12; round++) {
            SimHost current = script.primaryOf(keys.get(0));
            if (random.nextInt(8) == 0) {
                cluster.coordinators().colocate(cluster.view().group().isOpen() ? "off" : "on");
            }
            for (SimHost node : replicas) {
                cluster.disks().of(node).delaySyncs(random.nextLong(20_000_000));
                if (node.running()) {
                    script.silenceAfter(
                            node,
                            sent -> RECOVERY_VERBS.contains(sent.verb())
                                    && random.nextInt(12) == 0);
                }
            }
            RedisClient client = script.redis(current);
            for (int step = 0; step < 20; step++) {
                sendTransaction(client);
                script.seconds(0.002);
                if (random.nextInt(15) == 0) {
                    script.cutOneWay(current, replicas.get(random.nextInt(3)));
                }
            }
            boolean endsPrimary = random.nextInt(3) == 0;
            for (int step = 0; step < 500; step++) {
                for (SimHost node : replicas) {
                    if (node.running()
                            && (script.isSilenced(node)
                                    || step == 0 && endsPrimary && node == current)) {
                        script.seconds(0.002);
                        down.put(node, end(node, cutsPower));
                    } else if (!node.running() && random.nextInt(200) == 0) {
                        cluster.startNode(node, Objects.requireNonNull(down.remove(node)));
                    }
                }
                if (step == 250) {
                    script.heal();
                }
                script.seconds(0.01);
            }
        }
        replicas.stream()
                .filter(SimHost::running)
                .forEach(node -> down.put(node, end(node, cutsPower)));
        down.forEach(cluster::startNode);
        script.seconds(25);

        assertAtomic(!cutsPower);
        assertThat(script.logged()).noneMatch(line -> line.contains("recovered separately"));
    }

    private StoreHealth end(SimHost node, boolean cutsPower) {
        if (cutsPower) {
            return cluster.powerCut(node);
        }
        cluster.kill(node);
        return StoreHealth.INTACT;
    }
}
