package io.ringkv.simulation.scenario.replication;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Status;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.settings.ClusterSettings;
import io.ringkv.simulation.settings.SimSettings;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A suspect store may have lost its newest writes. It does not count toward a quorum until a trusted store, or all
 * stores together, establish what was written.
 */
@Tag("thorough")
class PowerCutScenarioTest extends Scenario {
    PowerCutScenarioTest() {
        super(Script.unsynced(Script.fewSlots(Rules.ALL)));
    }

    private boolean acceptsWrite(String key) {
        return script.put(replicas.get(0), key, "after").status() == Status.OK;
    }

    @Test
    void after_a_total_power_cut_writes_resume_whichever_node_restarts_last() {
        List<String> keys = replicas.stream().map(script::keyOf).toList();
        for (int i = 0; i < 15; i++) {
            SimHost last = replicas.get(i % 3);
            replicas.forEach(script.cluster()::powerCut);
            script.cluster().coordinators().kill();
            script.seconds(1);
            script.cluster().coordinators().start();
            for (SimHost node : replicas) {
                if (node != last) {
                    script.cluster().startNode(node, StoreHealth.SUSPECT);
                }
            }
            script.seconds(0.04 * i);
            script.cluster().startNode(last, StoreHealth.SUSPECT);
            script.waitFor("writes to resume", () -> keys.stream().allMatch(this::acceptsWrite));
        }
    }

    @Test
    void a_trusted_store_is_awaited_although_it_has_not_reached_the_coordinator_yet() {
        SimHost trusted = replicas.get(1);
        for (int i = 0; i < 50; i++) {
            script.put(replicas.get(0), KEY, "v" + i);
        }
        script.cut(trusted, script.cluster().coordinators().first());
        List<SimHost> others = List.of(replicas.get(0), replicas.get(2));
        others.forEach(script.cluster()::powerCut);
        script.cluster().coordinators().kill();
        script.seconds(0.1);
        script.cluster().coordinators().start();
        others.forEach(node -> script.cluster().startNode(node, StoreHealth.SUSPECT));
        script.seconds(8);
        script.heal();
        script.waitFor("all nodes to serve", () -> replicas.stream().allMatch(script::serves));
        assertThat(value()).isEqualTo("v49");
    }

    /** The previous replicas had synced the data long ago, but are no longer consulted. */
    @Test
    void moved_data_survives_a_power_cut_of_all_its_new_replicas() {
        SimSettings quiet = Script.unsynced(SimSettings.quiet(7, Rules.ALL));
        Script moved =
                new Script(quiet.cluster(quiet.cluster().withSlots(ClusterSettings.SLOTS_MIN)));
        SimCluster cluster = moved.cluster();
        List<SimHost> old = List.copyOf(cluster.nodes());
        List<String> keys = IntStream.range(0, 5_000)
                .mapToObj(i -> "k" + i)
                .filter(key ->
                        cluster.coordinators().slots().contains(Slots.of(key.getBytes(UTF_8))))
                .toList();
        keys.forEach(key -> assertThat(moved.put(old.get(0), key, key).isOk()).isTrue());
        old.forEach(node -> cluster.disks().of(node).syncAll());

        List<SimHost> joined = List.of(cluster.addNode(), cluster.addNode(), cluster.addNode());
        joined.forEach(node -> cluster.startNode(node, StoreHealth.EMPTY));
        List<String> movedKeys = new ArrayList<>();
        moved.waitFor("a key whose replicas are all new nodes", () -> {
            keys.stream()
                    .filter(key -> joined.containsAll(moved.replicasOf(key)))
                    .forEach(movedKeys::add);
            return !movedKeys.isEmpty();
        });
        // Until the new term is active, the previous replicas are consulted as well.
        moved.seconds(1);
        joined.forEach(node -> cluster.disks().of(node).loseUnsynced());
        List<StoreHealth> healths = joined.stream().map(cluster::powerCut).toList();
        moved.seconds(1);
        for (int i = 0; i < joined.size(); i++) {
            cluster.startNode(joined.get(i), healths.get(i));
        }
        moved.waitFor("all nodes to serve", () -> cluster.nodes().stream().allMatch(moved::serves));
        for (String key : movedKeys) {
            assertThat(moved.get(joined.get(0), key).status()).as(key).isEqualTo(Status.VALUE);
        }
        assertThat(moved.violations()).isEmpty();
    }

    /** Returns a key whose replica set is these nodes, in any order. */
    private static String keyOn(Script script, List<SimHost> nodes) {
        return IntStream.range(0, 100_000)
                .mapToObj(i -> "k" + i)
                .filter(key -> script.cluster()
                        .coordinators()
                        .slots()
                        .contains(Slots.of(key.getBytes(UTF_8))))
                .filter(key -> script.replicasOf(key).containsAll(nodes))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Two stores stay suspect, because some slots wait for a fourth node that is down. In all other slots they are in
     * sync again, and count like any store: for writes, for reads, and when the primary is lost with its disk.
     */
    @Test
    void a_suspect_store_counts_in_each_slot_in_which_it_is_in_sync_again() {
        SimSettings quiet = Script.unsynced(SimSettings.quiet(7, Rules.ALL));
        Script four =
                new Script(quiet.cluster(quiet.cluster().withSlots(ClusterSettings.SLOTS_MIN)));
        SimCluster cluster = four.cluster();
        SimHost downNode = cluster.addNode();
        cluster.startNode(downNode, StoreHealth.EMPTY);
        SimHost primary = cluster.nodes().get(0);
        List<SimHost> suspect = List.of(cluster.nodes().get(1), cluster.nodes().get(2));
        List<SimHost> waiting = List.of(suspect.get(0), suspect.get(1), downNode);
        List<SimHost> served = List.of(primary, suspect.get(0), suspect.get(1));
        four.waitFor(
                "the fourth node to have its share",
                () -> cluster.view().assignedSlots().stream()
                        .allMatch(assigned -> assigned.assignment().next().isEmpty()
                                && assigned.assignment().voters().size() == 3
                                && cluster.core(downNode).epoch()
                                        == cluster.view().epoch()));
        four.seconds(2);
        String key = keyOn(four, served);
        String stuck = keyOn(four, waiting);

        cluster.kill(downNode);
        suspect.forEach(cluster::powerCut);
        four.seconds(1);
        suspect.forEach(node -> cluster.startNode(node, StoreHealth.SUSPECT));
        four.seconds(5);
        assertThat(cluster.core(suspect.get(0)).suspectSlotCount()).isPositive();
        assertThat(four.get(primary, stuck).isError()).isTrue();

        assertThat(four.put(primary, key, "kept").status()).isEqualTo(Status.OK);
        assertThat(four.get(primary, key).status()).isEqualTo(Status.VALUE);
        cluster.kill(primary);
        four.seconds(5);
        assertThat(four.get(suspect.get(0), key).block()).isEqualTo("kept".getBytes(UTF_8));
        assertThat(four.violations()).isEmpty();
    }

    @Test
    void a_store_is_suspect_again_after_its_next_power_cut() {
        replicas.forEach(script.cluster()::powerCut);
        script.seconds(1);
        replicas.forEach(node -> script.cluster().startNode(node, StoreHealth.SUSPECT));
        script.waitFor("all nodes to serve", () -> replicas.stream().allMatch(script::serves));
        for (int i = 0; i < 50; i++) {
            assertThat(script.put(replicas.get(0), KEY, "v" + i).status()).isEqualTo(Status.OK);
        }
        SimHost cut = replicas.get(1);
        script.cluster().powerCut(cut);
        List<SimHost> others = List.of(replicas.get(0), replicas.get(2));
        others.forEach(script.cluster()::kill);
        script.seconds(10);
        script.cluster().startNode(cut, StoreHealth.SUSPECT);
        script.seconds(10);
        assertThat(script.cluster().core(cut).suspectSlotCount()).isEqualTo(script.slotCount());
        others.forEach(node -> script.cluster().startNode(node, StoreHealth.INTACT));
        script.waitFor("all nodes to serve", () -> replicas.stream().allMatch(script::serves));
        assertThat(value()).isEqualTo("v49");
    }
}
