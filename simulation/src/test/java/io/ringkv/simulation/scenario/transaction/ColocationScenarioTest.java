package io.ringkv.simulation.scenario.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.ColocatedSlots;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.settings.ClusterSettings;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/** A client transfers between accounts in many slots, and checks every reply, while database 0 changes its place. */
@Tag("thorough")
class ColocationScenarioTest {
    private static final int SECONDS_MAX = 30;
    private static final int PIPELINE = 4;
    private static final long SLOW_SYNC_NANOS = 1_000_000_000L;

    private final Script script =
            new Script(Script.withSlots(Rules.ALL, ClusterSettings.SLOTS_MIN));
    private final SimCluster cluster = script.cluster();
    private final SimHost preferred = manager();
    private final List<SimHost> others =
            cluster.nodes().stream().filter(node -> !node.equals(preferred)).toList();
    private final List<String> accounts = script.keys("account", 20);
    private RedisClient client = script.redis(others.get(0));
    private int transfers;

    @AfterEach
    void theTotalIsZero() {
        assertThat(accounts.stream()
                        .mapToLong(key ->
                                Long.parseLong(script.redis(others.get(0), "INCRBY " + key + " 0")))
                        .sum())
                .isZero();
        assertThat(script.broken()).isEmpty();
    }

    private SimHost manager() {
        return cluster.member(
                Objects.requireNonNull(cluster.view().primaryOf(Slots.TRANSACTION_LOG))
                        .id());
    }

    private boolean isColocated() {
        return ColocatedSlots.isComplete(cluster.view());
    }

    private boolean hasLogged(String text) {
        return script.logged().stream().anyMatch(line -> line.contains(text));
    }

    private void transferUntil(BooleanSupplier condition) {
        double deadline = script.now() + SECONDS_MAX;
        do {
            assertThat(script.now()).as("virtual time").isLessThan(deadline);
            transferSome();
        } while (!condition.getAsBoolean());
    }

    private void transferSome() {
        client.received().clear();
        List<String> expected = new ArrayList<>();
        while (expected.size() < PIPELINE) {
            transfers++;
            expected.add(Integer.toString(transfers));
            String from = accounts.get(1 + transfers % (accounts.size() - 1));
            // The second key is not declared, so only a run shows that the script spans slots.
            client.send(
                    "EVAL",
                    "redis.call('DECR', KEYS[1]) return redis.call('INCR', ARGV[1])",
                    "1",
                    from,
                    accounts.get(0));
        }
        script.waitFor("the transfers", () -> client.received().size() >= PIPELINE);
        assertThat(client.received()).isEqualTo(expected);
    }

    private void staysColocatedUntil(BooleanSupplier condition) {
        transferUntil(() -> {
            assertThat(isColocated())
                    .as("colocated in epoch %d", cluster.view().epoch())
                    .isTrue();
            return condition.getAsBoolean();
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void transfers_see_no_error_while_it_colocates_and_spreads(int shards) {
        for (SimHost node : cluster.nodes()) {
            cluster.kill(node);
            cluster.setShards(node, shards);
            cluster.startNode(node, StoreHealth.INTACT);
        }
        script.seconds(10);
        client = script.redis(others.get(0));
        assertThat(isColocated()).isFalse();

        cluster.coordinators().colocate("on");
        transferUntil(() ->
                hasLogged("is colocated on " + preferred.name() + ", because colocation is on"));
        assertThat(isColocated()).isTrue();
        cluster.coordinators().colocate("off");
        transferUntil(() -> hasLogged("is spread over the ring, because colocation is off"));

        assertThat(script.keys("key", 200).stream().map(script::primaryOf).distinct())
                .hasSize(3 * shards);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_slots_leave_their_node_together_and_stay_away_while_colocated(boolean isGraceful) {
        script.colocate();
        if (isGraceful) {
            cluster.stop(preferred);
        } else {
            cluster.kill(preferred);
        }
        staysColocatedUntil(
                () -> !preferred.running() && !manager().equals(preferred) && transfers > 50);
        cluster.startNode(preferred, StoreHealth.INTACT);
        SimHost successor = manager();
        double until = script.now() + 10;
        staysColocatedUntil(() -> script.now() > until);
        assertThat(manager()).isEqualTo(successor);

        cluster.coordinators().colocate("off");
        transferUntil(() -> manager().equals(preferred));
    }

    @Test
    void writes_that_were_sent_in_the_group_are_committed_after_it_has_ended() {
        script.colocate();
        cluster.coordinators().colocate("off");
        while (cluster.view().group().isOpen()
                || cluster.core(preferred).epoch() < cluster.view().epoch()) {
            script.seconds(0.000_1);
        }
        script.withholdViews(preferred, true);
        script.cutOneWay(cluster.coordinators().first(), preferred);
        script.waitFor("the end of the group", () -> !cluster.view().group().exists());
        others.forEach(node -> cluster.disks().of(node).delaySyncs(SLOW_SYNC_NANOS));
        List<RedisClient> writers = accounts.stream()
                .map(key -> script.redis(preferred).send("SET " + key + " 0"))
                .toList();
        script.seconds(0.01);

        script.withholdViews(preferred, false);
        script.heal();
        others.forEach(node -> cluster.disks().of(node).delaySyncs(0));
        script.seconds(1.5);

        assertThat(writers)
                .allSatisfy(writer -> assertThat(writer.received()).containsExactly("OK"));
    }

    @Test
    void it_colocates_while_the_preferred_primary_is_down() {
        cluster.kill(preferred);
        cluster.coordinators().colocate("on");
        transferUntil(this::isColocated);
    }

    private String status() {
        return script.call(cluster.coordinators().first(), Request.of(Verb.STATUS))
                .toString();
    }

    @Test
    @Tag("slow")
    void auto_follows_the_transactions_across_a_restart_of_the_coordinator() {
        cluster.coordinators().colocate("auto");
        transferUntil(this::isColocated);
        cluster.coordinators().kill();
        cluster.coordinators().start();

        script.seconds(590);
        assertThat(status()).contains("colocated on", "dominated");
        script.seconds(60);
        assertThat(status())
                .contains(
                        "is spread over the ring, because cross-slot transactions and pipelines stopped");
        assertThat(isColocated()).isFalse();
    }

    @Test
    @Tag("slow")
    void blocking_moves_in_the_consistency_group_keep_it_colocated() {
        cluster.coordinators().colocate("auto");
        transferUntil(this::isColocated);

        List<String> lists = script.keys("list", 2);
        client.send("RPUSH " + lists.get(0) + " job");
        for (int i = 0; i < 3_500; i++) {
            client.send("BRPOPLPUSH", lists.get(i % 2), lists.get(1 - i % 2), "0");
            script.seconds(0.2);
        }

        assertThat(hasLogged("and pipelines stopped")).isFalse();
    }

    @Test
    void auto_colocates_with_more_nodes_than_replicas() {
        cluster.startNode(cluster.addNode(), StoreHealth.EMPTY);
        script.seconds(20);
        cluster.coordinators().colocate("auto");

        transferUntil(() -> cluster.view().group().isOpen());

        assertThat(status()).contains("colocated on", "dominated");
    }
}
