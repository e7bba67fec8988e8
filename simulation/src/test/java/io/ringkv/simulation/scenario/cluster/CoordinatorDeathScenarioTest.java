package io.ringkv.simulation.scenario.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.View;
import io.ringkv.simulation.Convergence;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.cluster.SimCoordinators;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.settings.ClusterSettings;
import io.ringkv.simulation.settings.SimSettings;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.SimLog;
import io.ringkv.simulation.world.World;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A change that moves data takes many log entries, and the coordinator may crash after any of them. Each crash point
 * gets its own run.
 */
@Tag("thorough")
class CoordinatorDeathScenarioTest {
    private static final SimSettings FOUR_NODES = fourNodes();
    private static final long MS = 1_000_000L;

    private static SimSettings fourNodes() {
        SimSettings settings = SimSettings.quiet(7, Rules.ALL).sized(4, 3);
        return settings.cluster(settings.cluster().withSlots(ClusterSettings.SLOTS_MIN));
    }

    enum Change {
        A_NODE_JOINS(
                cluster -> cluster.startNode(cluster.addNode(), StoreHealth.EMPTY),
                view -> holdsSlots("n5", view)),
        A_NODE_IS_DRAINED(operatorRequest(Verb.DRAIN, "n1"), view -> !holdsSlots("n1", view)),
        A_NODE_IS_REMOVED(operatorRequest(Verb.REMOVE_NODE, "n1"), view -> !holdsSlots("n1", view)),
        A_DISK_IS_REPLACED(
                cluster -> {
                    SimHost node = cluster.nodes().get(0);
                    cluster.kill(node);
                    cluster.disks().wipe(node);
                    cluster.startNode(node, StoreHealth.EMPTY);
                },
                view -> holdsSlots("n1", view)),
        REPLICAS_ARE_INCREASED(
                operatorRequest(Verb.SET_REPLICAS, "4"), view -> hasReplicaCount(view, 4)),
        REPLICAS_ARE_DECREASED(
                operatorRequest(Verb.SET_REPLICAS, "2"), view -> hasReplicaCount(view, 2));

        private final Consumer<SimCluster> begin;
        private final Predicate<View> isComplete;

        Change(Consumer<SimCluster> begin, Predicate<View> isComplete) {
            this.begin = begin;
            this.isComplete = isComplete;
        }

        private static Consumer<SimCluster> operatorRequest(Verb verb, String argument) {
            Request request = Request.builder(verb).argument(argument).build();
            return cluster -> cluster.coordinators().send(cluster.coordinators().first(), request);
        }

        private static boolean hasReplicaCount(View view, int count) {
            return view.assignedSlots().stream()
                    .allMatch(assigned -> assigned.assignment().voters().size() == count);
        }

        private static boolean holdsSlots(String node, View view) {
            return view.assignedSlots().stream()
                    .anyMatch(assigned -> assigned.assignment().voter(node) != null);
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void a_change_completes_after_a_coordinator_crash_at_any_of_its_entries(Change change) {
        int entries = runChange(change, 0, false);
        assertThat(entries).isGreaterThan(10);
        for (int crashAfterEntry = 1; crashAfterEntry <= entries; crashAfterEntry++) {
            assertThat(runChange(change, crashAfterEntry, false))
                    .isGreaterThanOrEqualTo(crashAfterEntry);
            assertThat(runChange(change, crashAfterEntry, true))
                    .isGreaterThanOrEqualTo(crashAfterEntry);
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_change_completes_after_a_coordinator_crash_in_its_middle(Change change) {
        assertThat(runChange(change, 7, change.ordinal() % 2 == 0)).isGreaterThan(7);
    }

    /**
     * Makes the change, and returns how many log entries it took.
     *
     * @param crashAfterEntry the number of the entry after which the coordinator crashes; 0 for no crash
     * @param seesCommit whether the coordinator still learns that this entry is committed, and notifies others
     */
    private static int runChange(Change change, int crashAfterEntry, boolean seesCommit) {
        Script script = new Script(FOUR_NODES);
        SimCluster cluster = script.cluster();
        SimCoordinators coordinators = cluster.coordinators();
        List<String> keys = IntStream.range(0, 5_000)
                .mapToObj(i -> "k" + i)
                .filter(key -> coordinators.slots().contains(Slots.of(key.getBytes(UTF_8))))
                .toList();
        SimHost entryNode = cluster.nodes().get(1);
        keys.forEach(key -> assertThat(script.put(entryNode, key, key).isOk()).isTrue());

        SimLog log = coordinators.log();
        World world = entryNode.world();
        int before = log.size();
        Runnable crash = () -> {
            coordinators.kill();
            world.after(100 * MS, coordinators::start);
        };
        log.whenCommitted(size -> {
            if (size == before + crashAfterEntry && seesCommit) {
                world.after(MS, crash);
            } else if (size == before + crashAfterEntry) {
                crash.run();
            }
        });
        change.begin.accept(cluster);
        Convergence convergence = new Convergence(FOUR_NODES, cluster);
        BooleanSupplier converged =
                () -> change.isComplete.test(cluster.view()) && convergence.reached();
        String what = change + " with a coordinator crash after entry " + crashAfterEntry;
        script.waitFor(what, converged);
        // The last entries are only cleanup, and the coordinator may crash after these as well.
        script.seconds(1);
        script.waitFor(what, converged);
        convergence.requireEqualBytes();
        for (String key : keys) {
            assertThat(script.get(entryNode, key).status()).isEqualTo(Status.VALUE);
        }
        assertThat(script.violations()).isEmpty();
        return log.size() - before;
    }
}
