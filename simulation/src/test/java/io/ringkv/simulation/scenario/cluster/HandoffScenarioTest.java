package io.ringkv.simulation.scenario.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.world.SimHost;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** A node hands off its primary roles and gets them back, and no request fails. */
@Tag("thorough")
class HandoffScenarioTest extends Scenario {
    /** An interval so short that each put starts before the previous one has its reply. */
    private static final double OVERLAPPING_INTERVAL = 0.0005;

    /** Sends puts through the nodes round-robin, this many seconds apart. */
    private List<Reply> putsWhile(
            BooleanSupplier condition, double seconds, SimHost... entryNodes) {
        List<Supplier<Reply>> puts = new ArrayList<>();
        while (condition.getAsBoolean()) {
            SimHost node = entryNodes[puts.size() % entryNodes.length];
            puts.add(script.begin(node, put("v" + puts.size()).build()));
            script.seconds(seconds);
        }
        script.waitFor("all replies", () -> puts.stream().allMatch(put -> put.get() != null));
        return puts.stream().map(Supplier::get).toList();
    }

    @Test
    void a_stopping_node_hands_off_and_no_request_fails() {
        SimHost stopping = replicas.get(0);
        script.cluster().stop(stopping);
        List<Reply> puts = putsWhile(
                stopping::running, OVERLAPPING_INTERVAL, replicas.get(1), replicas.get(2));
        assertThat(puts).hasSizeGreaterThan(20).allMatch(Reply::isOk);
        assertThat(script.primaryOf(KEY)).isNotEqualTo(stopping);
    }

    @Test
    void a_write_at_level_all_waits_for_the_last_replica_of_a_new_term() {
        SimHost preferred = replicas.get(0);
        script.cluster().kill(preferred);
        script.waitFor("a failover", () -> script.primaryOf(KEY) != preferred);
        script.cluster().startNode(preferred, StoreHealth.INTACT);
        for (double end = script.now() + 30;
                script.primaryOf(KEY) != preferred && script.now() < end; ) {
            script.seconds(OVERLAPPING_INTERVAL);
        }
        assertThat(script.primaryOf(KEY)).isEqualTo(preferred);
        script.cut(preferred, replicas.get(2));

        Supplier<Reply> write =
                script.begin(preferred, put("first").option(Option.LEVEL, "all").build());
        script.seconds(0.2);
        script.heal();
        script.waitFor("the reply", () -> write.get() != null);

        assertThat(write.get().field("acks")).as("%s", write.get()).isEqualTo("3/3");
    }

    @Test
    void requests_of_one_connection_take_effect_in_order_during_a_handoff() {
        SimHost stopping = replicas.get(0);
        List<Script.Connection> connections =
                replicas.stream().map(script::connect).toList();
        script.cluster().stop(stopping);
        int sent = 0;
        while (stopping.running()) {
            String value = "v" + sent++;
            for (Script.Connection connection : connections) {
                String key = "{" + KEY + "}" + connections.indexOf(connection);
                connection.send(Request.builder(Verb.PUT)
                        .argument(key)
                        .value(value.getBytes(StandardCharsets.UTF_8))
                        .build());
                connection.send(Request.builder(Verb.GET).argument(key).build());
            }
            script.seconds(0.0005);
        }
        int requests = 2 * sent;
        for (Script.Connection other : connections.subList(1, 3)) {
            script.waitFor("all replies", () -> other.replies.size() == requests);
            for (int i = 0; i < sent; i++) {
                assertThat(other.replies.get(2 * i)).matches(Reply::isOk);
                assertThat(other.replies.get(2 * i + 1).block())
                        .asString(StandardCharsets.UTF_8)
                        .isEqualTo("v" + i);
            }
        }
    }

    @Test
    void the_last_node_stops_although_it_cannot_hand_off() {
        replicas.subList(1, 3).forEach(script.cluster()::kill);
        script.cluster().coordinators().kill();
        script.cluster().stop(replicas.get(0));
        script.waitFor("the last node to exit", () -> !replicas.get(0).running());
    }

    @Test
    void primary_roles_return_to_a_restarted_node_and_no_request_fails() {
        SimHost restarted = replicas.get(0);
        script.cluster().kill(restarted);
        script.waitFor("another primary", () -> script.primaryOf(KEY) != restarted);
        script.cluster().startNode(restarted, StoreHealth.INTACT);
        List<Reply> puts = putsWhile(
                () -> script.primaryOf(KEY) != restarted || !script.serves(restarted),
                0.011,
                replicas.get(1),
                replicas.get(2));
        assertThat(puts).hasSizeGreaterThan(20).allMatch(Reply::isOk);
    }

    @Test
    void reads_of_other_slots_are_not_delayed_by_a_handoff() {
        SimHost restarted = replicas.get(0);
        SimHost survivor = replicas.get(1);
        String key = script.keyOf(survivor);
        script.cluster().kill(restarted);
        script.waitFor("another primary", () -> script.primaryOf(KEY) != restarted);
        script.cluster().startNode(restarted, StoreHealth.INTACT);
        double longest = 0;
        while (script.primaryOf(KEY) != restarted || !script.serves(restarted)) {
            double startedAt = script.now();
            assertThat(script.get(survivor, key).status()).isEqualTo(Status.NOT_FOUND);
            longest = Math.max(longest, script.now() - startedAt);
        }
        assertThat(longest).isLessThan(0.1);
    }

    @Test
    void primaries_move_away_from_a_disk_that_hangs_though_the_node_lives() {
        SimHost hanging = replicas.get(0);
        script.put(hanging, KEY, "first");
        script.cluster().hang(hanging);
        script.waitFor("another primary", () -> script.primaryOf(KEY) != hanging);
        assertThat(script.put(replicas.get(1), KEY, "second").isOk()).isTrue();
        assertThat(value()).isEqualTo("second");
        script.seconds(10);
        assertThat(script.cluster().view().member(hanging.name()).state())
                .isEqualTo(MemberState.UP);
        script.cluster().resume(hanging);
        script.waitFor("the preferred primary", () -> script.primaryOf(KEY) == hanging);
        assertThat(script.get(hanging, KEY).block())
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("second");
        assertThat(script.violations()).isEmpty();
    }

    @Test
    void nodes_that_stall_together_keep_their_connections() {
        script.put(replicas.get(0), KEY, "first");
        long epoch = script.cluster().view().epoch();
        replicas.forEach(script.cluster()::hang);
        Supplier<@Nullable Reply> forwarded = script.begin(
                replicas.get(1),
                Request.builder(Verb.PUT).argument(KEY).value(new byte[1]).build());
        script.seconds(2.5);
        script.cluster().resume(replicas.get(1));
        script.seconds(0.2);
        replicas.forEach(script.cluster()::resume);
        script.seconds(5);

        assertThat(forwarded.get()).isNotNull().matches(Reply::isOk);
        assertThat(script.cluster().view().epoch()).isEqualTo(epoch);
    }

    @Test
    void a_stall_shorter_than_the_node_timeout_causes_no_failover() {
        SimHost slow = replicas.get(0);
        script.put(slow, KEY, "first");
        long epoch = script.cluster().view().epoch();
        script.cluster().hang(slow);
        script.seconds(2);
        script.cluster().resume(slow);
        script.seconds(5);
        assertThat(script.cluster().view().epoch()).isEqualTo(epoch);
        assertThat(value()).isEqualTo("first");
    }

    @Test
    void primaries_move_away_from_a_full_disk_and_return_when_it_has_space() {
        SimHost full = replicas.get(0);
        script.cluster().core(full).diskFull(true);
        script.waitFor("another primary", () -> script.primaryOf(KEY) != full);
        assertThat(ask(put("first")).status()).isEqualTo(Status.OK);
        script.cluster().core(full).diskFull(false);
        script.waitFor("the preferred primary", () -> script.primaryOf(KEY) == full);
        assertThat(value()).isEqualTo("first");
    }

    @Test
    void a_rejected_handoff_leaves_the_primary_unchanged() {
        replicas.subList(1, 3).forEach(node -> script.cluster().core(node).diskFull(true));
        script.seconds(1);
        script.cluster().core(replicas.get(0)).diskFull(true);
        script.seconds(5);
        assertThat(script.primaryOf(KEY)).isEqualTo(replicas.get(0));
        replicas.forEach(node -> script.cluster().core(node).diskFull(false));
        script.waitFor("puts to be accepted again", () -> ask(put("first")).isOk());
    }
}
