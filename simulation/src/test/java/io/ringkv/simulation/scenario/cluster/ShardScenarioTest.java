package io.ringkv.simulation.scenario.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.ViewCodec;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** Node n1 has three shards, and the others have one. Its clock is an hour ahead. */
@Tag("slow")
class ShardScenarioTest extends Scenario {
    private final SimCluster cluster = script.cluster();
    private final SimHost sharded = cluster.nodes().get(0);
    private final SimHost other = cluster.nodes().get(1);
    private final SimHost coordinator = cluster.coordinators().first();
    private final List<String> keys = script.keys("key", 20);

    @BeforeEach
    void writeAndAddShards() {
        keys.forEach(key -> script.put(other, key, key));
        restart(sharded, 3, StoreHealth.INTACT);
        awaitBalance();
    }

    @AfterEach
    void everyKeyIsThere() {
        SimHost alive = cluster.nodes().get(2);
        for (String key : keys) {
            script.waitFor("the value of " + key, () -> !script.get(alive, key).isError());
            assertThat(script.get(alive, key).block())
                    .asString(StandardCharsets.UTF_8)
                    .isEqualTo(key);
        }
    }

    private void restart(SimHost node, int shards, StoreHealth health) {
        cluster.kill(node);
        if (health == StoreHealth.EMPTY) {
            cluster.disks().wipe(node);
        }
        cluster.setShards(node, shards);
        cluster.startNode(node, health);
    }

    private void awaitBalance() {
        script.seconds(5);
        script.waitFor(
                "all slots to be where they belong",
                () -> cluster.hasNoSurplusShards()
                        && cluster.coordinators().slotsToMove() == 0
                        && cluster.replicas().firstOutOfSyncSlot() < 0);
        script.seconds(2);
    }

    private Reply operator(Verb verb, String argument) {
        return script.call(coordinator, Request.builder(verb).argument(argument).build());
    }

    private void addNode() {
        cluster.startNode(cluster.addNode(), StoreHealth.EMPTY);
        awaitBalance();
    }

    private List<MemberState> states() {
        return cluster.view().members().stream()
                .filter(member -> member.node().equals("n1"))
                .map(Member::state)
                .toList();
    }

    @Test
    void clients_and_operators_see_one_node() {
        assertThat(cluster.view().assignedSlots())
                .extracting(assigned -> assigned.assignment().primary())
                .contains("n1", "n1@1", "n1@2");
        for (SimHost server : List.of(coordinator, sharded, sharded, other)) {
            byte[] view = Objects.requireNonNull(
                    script.call(server, Request.of(Verb.GET_VIEW)).block());
            assertThat(ViewCodec.decode(view).members())
                    .extracting(Member::id)
                    .containsExactly("n1", "n2", "n3");
            assertThat(view).asString(StandardCharsets.UTF_8).doesNotContain("@");
            assertThat(script.call(server, Request.of(Verb.STATUS)).toString())
                    .contains("health=HEALTHY", "nodes=3");
            assertThat(script.call(server, Request.of(Verb.LIST_NODES)).items())
                    .hasSize(3)
                    .allMatch(node -> node.longField("slots", 0) == script.slotCount());
        }
        keys.forEach(key -> assertThat(operator(Verb.EXPLAIN, key).toString())
                .contains("IF_DIES n1 ")
                .doesNotContain("@"));
        assertThat(operator(Verb.REBALANCE, "PLAN").items()).hasSize(3);
        assertThat(operator(Verb.DRAIN, "n1@1").text()).contains("there is no node");
        assertThat(operator(Verb.DRAIN, "n2").text()).contains("2 nodes for 3 replicas");
        assertThat(operator(Verb.SET_REPLICAS, "4").text()).contains("3 are UP");
    }

    @Test
    void a_killed_process_is_one_failure() {
        assertThat(operator(Verb.SAFE_TO_STOP, "n1").field("safe")).isEqualTo("yes");
        cluster.kill(sharded);
        script.seconds(5);

        Reply status = script.call(coordinator, Request.of(Verb.STATUS));
        assertThat(status.field("unavailable")).isEqualTo("0");
        assertThat(status.items())
                .filteredOn(reason -> reason.field("node") != null)
                .hasSize(1);
        assertThat(operator(Verb.SAFE_TO_STOP, "n2").longField("slots", 0))
                .isEqualTo(script.slotCount());
    }

    @Test
    void no_shard_may_stop_while_another_node_is_down() {
        cluster.kill(other);
        script.seconds(5);

        assertThat(operator(Verb.SAFE_TO_STOP, "n1").longField("slots", 0))
                .isEqualTo(script.slotCount());
    }

    @Test
    void an_interrupted_change_of_shards_can_be_reversed_and_repeated() {
        for (int shards : new int[] {1, 3, 2, 1}) {
            restart(sharded, shards, StoreHealth.INTACT);
            script.waitFor(
                    "slots to move",
                    () -> cluster.view().assignedSlots().stream()
                            .anyMatch(each -> !each.assignment().next().isEmpty()));
            script.seconds(0.05);
        }
        awaitBalance();
        assertThat(states())
                .containsExactly(MemberState.UP, MemberState.REMOVED, MemberState.REMOVED);

        restart(sharded, 2, StoreHealth.INTACT);
        awaitBalance();
        assertThat(states()).containsExactly(MemberState.UP, MemberState.UP, MemberState.REMOVED);
    }

    @Test
    void a_node_that_has_lost_its_disk_may_return_with_fewer_shards() {
        restart(sharded, 1, StoreHealth.EMPTY);
        awaitBalance();

        assertThat(script.call(coordinator, Request.of(Verb.STATUS)).field("health"))
                .isEqualTo("HEALTHY");
    }

    @Test
    void a_node_is_drained_and_removed_with_all_its_shards_even_those_that_it_adds_meanwhile() {
        addNode();
        assertThat(operator(Verb.DRAIN, "n1").isOk()).isTrue();
        restart(sharded, 4, StoreHealth.INTACT);
        awaitBalance();
        assertThat(states()).hasSize(4).containsOnly(MemberState.DRAINING);
        assertThat(cluster.view().byNode().assignedSlots())
                .allMatch(each -> each.assignment().voter("n1") == null);

        assertThat(operator(Verb.REMOVE_NODE, "n1").isOk()).isTrue();
        script.seconds(2);
        assertThat(states()).containsOnly(MemberState.REMOVED);
    }

    @Test
    void a_forced_removal_gives_up_the_disks_of_all_shards() {
        addNode();
        cluster.kill(sharded);
        script.seconds(5);
        Request remove = Request.builder(Verb.REMOVE_NODE)
                .option(Option.FORCE, cluster.view().epoch())
                .argument("n1")
                .build();

        assertThat(script.call(coordinator, remove).isOk()).isTrue();
        script.waitFor(
                "the removal", () -> states().stream().allMatch(MemberState.REMOVED::equals));
        assertThat(cluster.shardsOf(sharded))
                .allMatch(shard ->
                        script.memberOf(shard).hasLostDisk(cluster.disks().dataId(shard)));
    }

    @Test
    void a_read_at_level_one_needs_no_other_node_whichever_shard_gets_it() {
        List.of(other, cluster.nodes().get(2), coordinator)
                .forEach(host -> script.cut(sharded, host));

        for (SimHost shard : cluster.shardsOf(sharded).subList(1, 3)) {
            for (String key : keys) {
                Request read = Request.builder(Verb.GET)
                        .option(Option.LEVEL, "one")
                        .argument(key)
                        .build();
                assertThat(script.call(shard, read).block())
                        .asString(StandardCharsets.UTF_8)
                        .isEqualTo(key);
            }
        }
        script.heal();
    }

    @Test
    void the_shards_of_a_node_do_not_outvote_the_clocks_of_the_others() {
        script.seconds(10);
        String session = script.call(
                        other, Request.builder(Verb.HELLO).argument("1").build())
                .field("session");

        assertThat(Long.parseLong(session.substring(0, session.indexOf('-'))))
                .isLessThan(script.session() + 60_000);
    }

    @Test
    void a_coordinator_is_rebuilt_from_the_views_of_all_shards() {
        cluster.coordinators().kill();
        cluster.coordinators().rebuild();

        script.waitFor("the rebuild", () -> cluster.view().members().size() == 5);
    }

    @Test
    void a_rebuild_does_not_wait_for_the_shards_of_a_node_with_a_new_disk() {
        cluster.coordinators().kill();
        restart(sharded, 3, StoreHealth.EMPTY);
        cluster.shardsOf(sharded).subList(1, 3).forEach(SimHost::pause);
        cluster.coordinators().rebuild();

        script.waitFor("the rebuild", () -> cluster.view().members().size() == 5);
        cluster.resume(sharded);
    }

    @Test
    void a_second_process_with_the_same_node_id_adds_no_shard() {
        Script.Connection second = script.connect(coordinator);
        second.send(Request.builder(Verb.HELLO)
                .option(Option.ROLE, "node")
                .option(Option.CLIENT, "ringkv/" + Formats.CURRENT)
                .argument("1")
                .build());
        second.send(Request.builder(Verb.REGISTER_NODE)
                .option(Option.INCARNATION, 7)
                .argument("n2@1")
                .argument("elsewhere")
                .argument("5000")
                .build());
        script.seconds(1);

        assertThat(second.replies.get(1).text()).contains("waits until the first shard");
        assertThat(cluster.view().member("n2@1")).isNull();
    }
}
