package io.ringkv.simulation.scenario.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.settings.ClusterSettings;
import io.ringkv.simulation.settings.SimSettings;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Transactions whose slots all have the transaction manager as their primary. */
@Tag("thorough")
class LocalCommitScenarioTest {
    /** Accounts in different slots, which one script increments together. */
    private static final class Accounts {
        private static final String INCREMENT =
                "local n for _, key in ipairs(KEYS) do n = redis.call('INCR', key) end return n";

        final Script script;
        final SimCluster cluster;
        final SimHost manager;
        final List<String> keys;

        Accounts(int replicas) {
            SimSettings quiet =
                    Script.unsynced(Script.withSlots(Rules.ALL, ClusterSettings.SLOTS_MIN));
            script = new Script(quiet.cluster(quiet.cluster().sized(replicas, replicas)));
            cluster = script.cluster();
            manager = cluster.member(
                    Objects.requireNonNull(cluster.view().assignment(Slots.TRANSACTION_LOG))
                            .primary());
            keys = script.keys("account")
                    .filter(key -> script.primaryOf(key) == manager)
                    .limit(100)
                    .toList();
        }

        RedisClient increment(RedisClient client) {
            return client.send(
                    "EVAL",
                    Stream.concat(Stream.of(INCREMENT, "" + keys.size()), keys.stream())
                            .toArray(String[]::new));
        }

        void incrementAndWait() {
            RedisClient client = increment(script.redis(manager));
            script.waitFor("the reply", () -> !client.received().isEmpty());
        }

        void cutPower(List<SimHost> nodes) {
            List<StoreHealth> healths = nodes.stream().map(cluster::powerCut).toList();
            script.seconds(1);
            for (int i = 0; i < nodes.size(); i++) {
                cluster.startNode(nodes.get(i), healths.get(i));
            }
            script.waitFor(
                    "the old placement",
                    () -> cluster.nodes().stream()
                            .allMatch(node -> script.serves(node)
                                    && script.isPrimaryOfAllPreferredSlots(node)));
        }

        Set<String> values(SimHost through) {
            RedisClient client = script.redis(through);
            keys.forEach(key -> client.send("GET " + key));
            script.waitFor("the values", () -> client.received().size() == keys.size());
            return Set.copyOf(client.received());
        }

        long position(String key) {
            return cluster.core(manager).position(Slots.of(key.getBytes(StandardCharsets.UTF_8)));
        }
    }

    @Test
    void a_single_replica_stores_only_the_changes() {
        Accounts accounts = new Accounts(1);
        accounts.incrementAndWait();

        assertThat(accounts.values(accounts.manager)).containsExactly("1");
        assertThat(IntStream.range(0, Slots.ALL)
                        .mapToLong(accounts.cluster.core(accounts.manager)::position)
                        .sum())
                .isEqualTo(accounts.keys.size());
    }

    @Test
    void a_slot_that_is_only_read_gets_no_intent() {
        Accounts accounts = new Accounts(3);
        String source = accounts.keys.get(0);
        accounts.script.redis(accounts.manager, "SET " + source + " 1");
        long before = accounts.position(source);

        assertThat(accounts.script.redis(
                        accounts.manager,
                        "EVAL",
                        "return redis.call('INCRBY', KEYS[1], redis.call('GET', KEYS[2]))",
                        "2",
                        accounts.keys.get(1),
                        source))
                .isEqualTo("1");
        assertThat(accounts.position(source)).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void a_power_cut_of_all_nodes_leaves_whole_transactions(int replicas) {
        Accounts accounts = new Accounts(replicas);
        for (int round = 10; round < 25; round++) {
            RedisClient client = accounts.script.redis(accounts.manager);
            for (int i = 0; i < round; i++) {
                accounts.increment(client);
                accounts.script.seconds(0.001);
            }
            accounts.cutPower(accounts.cluster.nodes());

            assertThat(accounts.values(accounts.manager)).hasSize(1);
        }
        assertThat(accounts.values(accounts.manager)).singleElement().asString().matches("\\d+");
    }

    @Test
    void a_slot_that_moves_away_does_not_keep_half_of_a_transaction() {
        Accounts accounts = new Accounts(1);
        accounts.incrementAndWait();
        // Until a heartbeat has reported a write, the cluster is placed anew without moves.
        accounts.script.seconds(2);
        SimHost joined = accounts.cluster.addNode();
        accounts.cluster.startNode(joined, StoreHealth.EMPTY);
        accounts.script.waitFor(
                "a move",
                () -> accounts.keys.stream()
                        .anyMatch(key -> accounts.script.primaryOf(key) == joined));
        accounts.script.seconds(0.05);
        accounts.cluster.disks().of(accounts.manager).loseUnsynced();
        accounts.cutPower(List.of(accounts.manager));

        assertThat(accounts.values(joined)).containsExactly("1");
    }

    @Test
    void an_acknowledged_transaction_survives_a_power_cut_of_the_manager() {
        Accounts accounts = new Accounts(3);
        RedisClient client = accounts.increment(accounts.script.redis(accounts.manager));
        for (int i = 0; i < 100_000 && client.received().isEmpty(); i++) {
            accounts.script.seconds(0.00002);
        }
        accounts.cluster.disks().of(accounts.manager).loseUnsynced();
        accounts.cutPower(List.of(accounts.manager));

        assertThat(accounts.values(accounts.manager)).containsExactly("1");
    }
}
