package io.ringkv.simulation.scenario.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Locations;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** Six nodes in three regions, with the primaries in one of them. The coordinator is in none. */
@Tag("thorough")
class RegionScenarioTest extends Scenario {
    private static final List<String> LOCATIONS =
            List.of("eu/a", "us/a", "ap/a", "eu/b", "us/b", "ap/b");

    private final SimCluster cluster = script.cluster();
    private final List<String> keys = script.keys("k", 60);

    @BeforeEach
    void spreadOverRegions() {
        for (int i = 0; i < LOCATIONS.size(); i++) {
            boolean isNew = i == cluster.nodes().size();
            SimHost node = isNew ? cluster.addNode() : cluster.nodes().get(i);
            if (!isNew) {
                cluster.kill(node);
            }
            cluster.setSite(node, new SimCluster.Site(1, LOCATIONS.get(i)));
            cluster.startNode(node, isNew ? StoreHealth.EMPTY : StoreHealth.INTACT);
            script.seconds(2);
        }
        prefer("eu");
    }

    private void prefer(String region) {
        cluster.coordinators()
                .sendAsOperator(Request.builder(Verb.REBALANCE)
                        .option(Option.PRIMARY_REGION, region)
                        .argument("START")
                        .build());
        script.seconds(3);
        awaitPrimariesIn(region);
    }

    private void awaitPrimariesIn(String region) {
        script.waitFor(
                "all primaries to be in " + region,
                () -> cluster.coordinators().slotsToMove() == 0
                        && cluster.view().assignedSlots().stream()
                                .allMatch(slots -> regionOf(cluster.member(
                                                slots.assignment().primary()))
                                        .equals(region)));
        script.seconds(1);
    }

    private String regionOf(SimHost node) {
        return Locations.regionOf(script.memberOf(node).zone());
    }

    private List<SimHost> nodesIn(String region) {
        return cluster.nodes().stream()
                .filter(node -> regionOf(node).equals(region))
                .toList();
    }

    @Test
    void losing_the_region_of_the_primaries_loses_no_acknowledged_write_and_they_return_with_it() {
        List<SimHost> europe = nodesIn("eu");
        SimHost survivor = nodesIn("us").get(0);
        // Writes are now acknowledged by as few replicas as can be.
        europe.forEach(node -> nodesIn("ap").forEach(far -> script.cut(node, far)));
        keys.forEach(
                key -> assertThat(script.put(europe.get(0), key, key).isOk()).isTrue());

        europe.forEach(cluster::powerCut);
        script.seconds(8);

        for (String key : keys) {
            assertThat(script.get(survivor, key).block())
                    .asString(StandardCharsets.UTF_8)
                    .isEqualTo(key);
            assertThat(script.put(survivor, key, "later").isOk()).isTrue();
        }
        script.heal();
        europe.forEach(node -> cluster.startNode(node, StoreHealth.SUSPECT));
        awaitPrimariesIn("eu");
        keys.forEach(key -> script.get(europe.get(0), key));
        assertThat(script.violations()).isEmpty();
    }

    @Test
    void the_operator_moves_the_primaries_to_another_region() {
        prefer("ap");
        assertThat(keys)
                .allMatch(key -> script.replicasOf(key).stream()
                                .map(this::regionOf)
                                .distinct()
                                .count()
                        == 3);
    }

    @Test
    void a_read_at_level_one_stays_in_the_region_of_its_node() {
        SimHost entry = nodesIn("us").get(0);
        keys.forEach(key -> script.put(entry, key, key));
        script.seconds(1);
        assertThat(keys).anyMatch(key -> !script.replicasOf(key).contains(entry));
        nodesIn("eu").forEach(primary -> script.cut(entry, primary));

        for (String key : keys) {
            Reply reply = script.call(
                    entry,
                    Request.builder(Verb.GET)
                            .option(Option.LEVEL, "one")
                            .option(Option.TIMEOUT, "100ms")
                            .argument(key)
                            .build());
            assertThat(reply.block())
                    .as("%s", reply)
                    .asString(StandardCharsets.UTF_8)
                    .isEqualTo(key);
        }
    }
}
