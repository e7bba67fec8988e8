package io.ringkv.simulation.scenario.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.Rules;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Objects;

/** A cross-slot transaction at level {@code all}, while database 0 is spread. */
class LevelAllScenarioTest {
    private final Script script = new Script(Rules.ALL);
    private final SimCluster cluster = script.cluster();
    private final SimHost manager =
            cluster.member(Objects.requireNonNull(cluster.view().primaryOf(Slots.TRANSACTION_LOG))
                    .id());
    private final List<SimHost> others =
            cluster.nodes().stream().filter(node -> node != manager).toList();
    private final List<String> keys = List.of(script.keyOf(manager), script.keyOf(others.get(0)));
    private final SimHost replica = others.get(1);
    private final Request batch = Request.builder(Verb.BATCH)
            .option(Option.CROSS_SLOT)
            .option(Option.LEVEL, "all")
            .parts(keys.stream()
                    .map(key -> Request.of(Verb.PUT, key.getBytes(UTF_8), new byte[1]))
                    .toList())
            .build();

    @Test
    void the_reply_follows_the_last_replica() {
        assertThat(script.call(manager, batch).field("acks")).isEqualTo("3/3");

        assertThat(keys)
                .map(key -> key.getBytes(UTF_8))
                .allMatch(key -> cluster.disks().of(replica).findRow(Slots.of(key), key) != null);
    }

    @Test
    void each_transaction_waits_for_a_lagging_replica_until_its_own_timeout() {
        cluster.diskExhausted(replica, true);
        Script.Connection patient = script.connect(manager);
        patient.send(batch);

        assertThat(script.call(
                                manager,
                                batch.toBuilder()
                                        .option(Option.TIMEOUT, "300ms")
                                        .build())
                        .toString())
                .contains("TIMEOUT", "has committed");
        assertThat(patient.replies).isEmpty();

        cluster.diskExhausted(replica, false);
        script.waitFor("the reply", () -> !patient.replies.isEmpty());
        assertThat(patient.replies.get(0).field("acks")).isEqualTo("3/3");
    }

    @Test
    void nothing_is_applied_while_a_node_is_down() {
        cluster.kill(replica);
        script.seconds(3);

        assertThat(script.call(manager, batch).toString()).contains("needs every node");
        assertThat(script.get(manager, keys.get(0)).status()).isEqualTo(Status.NOT_FOUND);
    }

    @Test
    void it_succeeds_while_the_replica_sets_differ_in_size() {
        Script growing = new Script(Script.fewSlots(Rules.ALL).sized(3, 2));
        List<SimHost> nodes = growing.cluster().nodes();

        // This holds up the moves of its slots.
        growing.cut(nodes.get(2), growing.cluster().coordinators().first());
        growing.call(
                growing.cluster().coordinators().first(),
                Request.builder(Verb.SET_REPLICAS).argument("3").build());
        growing.waitFor(
                "the first move",
                () -> growing.cluster().view().assignedSlots().stream()
                        .anyMatch(slots -> slots.assignment().voters().size() == 3));
        growing.seconds(0.1);

        assertThat(growing.call(nodes.get(0), batch).field("acks")).isEqualTo("2/2");
    }
}
