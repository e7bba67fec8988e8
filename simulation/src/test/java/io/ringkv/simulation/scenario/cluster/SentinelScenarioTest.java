package io.ringkv.simulation.scenario.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.port.StoreHealth;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;

/** Which node the Sentinels name, and what the Redis clients of a node see when it fails. */
@Tag("thorough")
class SentinelScenarioTest extends Scenario {

    private final SimCluster cluster = script.cluster();
    private final SimHost named = replicas.get(0);
    private final SimHost next = replicas.get(1);

    @BeforeEach
    void restartWithSentinelPorts() {
        cluster.setSentinelPort(26_379);
        for (SimHost node : replicas) {
            cluster.kill(node);
            cluster.startNode(node, StoreHealth.INTACT);
            script.seconds(5);
        }
        assertAllName(named, replicas);
    }

    private String namedBy(SimHost node) {
        return cluster.disks().of(node).newestView().sentinels().get(0).node();
    }

    private void assertAllName(SimHost expected, List<SimHost> nodes) {
        assertThat(nodes).extracting(this::namedBy).containsOnly(expected.name());
    }

    @Test
    void a_killed_node_loses_the_name_for_good() {
        cluster.kill(named);
        script.seconds(1);
        assertAllName(next, replicas.subList(1, 3));
        cluster.startNode(named, StoreHealth.INTACT);
        script.seconds(10);
        assertAllName(next, replicas);
        assertThat(cluster.view().sentinels()).hasSize(3);
    }

    @Test
    void a_node_whose_disk_hangs_loses_the_name() {
        cluster.hang(named);
        script.seconds(5);
        assertAllName(next, replicas.subList(1, 3));
    }

    @Test
    void a_stopping_node_moves_the_name_before_it_closes_its_clients_without_an_error() {
        RedisClient blocked = script.redis(named).send("BLPOP " + script.keyOf(next) + " 0");
        RedisClient busy = script.redis(named);
        script.seconds(0.1);
        cluster.stop(named);
        script.waitFor("the close", () -> busy.send("INCR " + KEY).received().contains("closed"));
        assertThat(namedBy(named)).isEqualTo(next.name());

        script.seconds(2);
        assertThat(blocked.received()).containsExactly("closed");
        List<String> replies = busy.received().subList(0, busy.received().size() - 1);
        assertThat(replies)
                .hasSize(Integer.parseInt(script.redis(next, "GET " + KEY)))
                .allMatch(reply -> reply.matches("[0-9]+"));
    }

    @Test
    void an_isolated_node_closes_its_clients_before_their_requests_time_out() {
        RedisClient stale = script.redis(named).send("READONLY");
        RedisClient elsewhere = script.redis(next);
        replicas.subList(1, 3).forEach(other -> script.cut(named, other));
        RedisClient waiting = script.redis(named).send("GET " + KEY);
        script.seconds(6);
        assertThat(waiting.received()).containsExactly("closed");
        assertAllName(next, replicas);

        RedisClient late = script.redis(named).send("GET " + KEY);
        RedisClient lateStale = script.redis(named).send("READONLY");
        script.seconds(1);
        assertThat(late.received()).containsExactly("closed");
        assertThat(lateStale.received()).containsExactly("OK");
        assertThat(stale.received()).containsExactly("OK");
        assertThat(elsewhere.received()).isEmpty();
    }

    @Test
    void without_a_coordinator_and_one_node_the_others_keep_their_clients() {
        RedisClient client = script.redis(named);
        cluster.coordinators()
                .all()
                .forEach(coordinator -> replicas.forEach(node -> script.cut(node, coordinator)));
        cluster.kill(next);
        script.seconds(20);
        assertThat(client.received()).isEmpty();
        assertThat(namedBy(named)).isEqualTo(named.name());
    }
}
