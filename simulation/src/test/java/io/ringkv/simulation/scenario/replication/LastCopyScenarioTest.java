package io.ringkv.simulation.scenario.replication;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.settings.SimSettings;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

/** No intact copy of a row is dropped in favor of a disk that may lack it. */
class LastCopyScenarioTest {
    private static final String KEY = Scenario.KEY;
    private static final byte[] KEY_BYTES = KEY.getBytes(UTF_8);
    private static final int SLOT = Slots.of(KEY_BYTES);

    private static boolean hasRow(Script script, SimHost node) {
        return script.cluster().disks().of(node).findRow(SLOT, KEY_BYTES) != null;
    }

    @Test
    void the_only_remaining_replica_syncs_before_the_others_drop_their_rows() {
        Script script = new Script(Script.unsynced(Script.fewSlots(Rules.ALL)));
        List<SimHost> replicas = script.replicasOf(KEY);
        SimHost remaining = replicas.get(0);
        script.cluster().disks().of(remaining).delaySyncs(4_000_000_000L);
        assertThat(script.put(remaining, KEY, "first").isOk()).isTrue();
        script.waitFor(
                "all replicas", () -> replicas.stream().allMatch(node -> hasRow(script, node)));
        Request one = Request.builder(Verb.SET_REPLICAS).argument("1").build();
        assertThat(script.call(script.cluster().coordinators().first(), one).isOk())
                .isTrue();
        script.waitFor(
                "the others to drop the row",
                () -> replicas.stream().filter(node -> hasRow(script, node)).count() == 1);

        script.cluster().disks().of(remaining).loseUnsynced();
        script.cluster().powerCut(remaining);

        assertThat(hasRow(script, remaining)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_row_survives_a_recovery_from_a_disk_that_lost_it_while_its_node_was_down(
            boolean successorHasIt) {
        // With an even seed the store saves the digests of its slots, as the default store does.
        SimSettings quiet = SimSettings.quiet(2, Rules.ALL);
        Script script = new Script(quiet.cluster(Script.fewSlots(Rules.ALL).cluster()));
        List<SimHost> replicas = script.replicasOf(KEY);
        SimHost primary = replicas.get(0);
        SimHost successor = replicas.get(1);
        SimHost source = replicas.get(2);
        if (successorHasIt) {
            assertThat(script.put(primary, KEY, "first").isOk()).isTrue();
            script.waitFor("the successor to have it", () -> hasRow(script, successor));
        }
        script.cut(primary, successor);
        if (!successorHasIt) {
            assertThat(script.put(primary, KEY, "first").isOk()).isTrue();
        }
        assertThat(script.put(primary, "{" + KEY + "}b", "b").isOk()).isTrue();
        script.cluster().kill(source);
        script.cluster().kill(primary);
        script.heal();
        script.cluster().disks().of(source).loseRow(SLOT, KEY_BYTES);
        script.waitFor("the failover", () -> script.primaryOf(KEY) == successor);

        script.cluster().startNode(source, StoreHealth.INTACT);
        script.seconds(10);
        assertThat(script.get(successor, KEY).status()).isNotEqualTo(Status.NOT_FOUND);
        for (SimHost node : replicas) {
            if (!node.running()) {
                script.cluster().startNode(node, StoreHealth.INTACT);
            }
        }
        script.seconds(10);

        assertThat(script.get(successor, KEY).block()).isEqualTo("first".getBytes(UTF_8));
        assertThat(script.get(successor, "{" + KEY + "}b").block()).isEqualTo("b".getBytes(UTF_8));
    }
}
