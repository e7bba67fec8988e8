package io.ringkv.simulation.scenario.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.world.SimHost;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A deleted key stays deleted, and its tombstone is eventually purged. */
@Tag("thorough")
class PurgeScenarioTest extends Scenario {
    private int rows(SimHost node) {
        return script.cluster().disks().rows(node, RowSpace.DATA).size();
    }

    private Request.Builder delete() {
        return Request.builder(Verb.DELETE).argument(KEY);
    }

    @Test
    void a_tombstone_is_purged_once_every_replica_has_it() {
        ask(put("first"));
        ask(delete());
        assertThat(replicas).allMatch(node -> rows(node) == 1);
        script.waitFor(
                "the tombstone to be purged",
                () -> replicas.stream().allMatch(node -> rows(node) == 0));
        assertThat(value()).isEqualTo("NOT_FOUND");
        assertThat(script.cluster().replicas().firstOutOfSyncSlot()).isNegative();
        ask(put("second"));
        assertThat(value()).isEqualTo("second");
    }

    @Test
    void a_tombstone_stays_while_a_replica_is_down_and_the_key_does_not_reappear() {
        ask(put("first"));
        SimHost downNode = replicas.get(2);
        script.cluster().kill(downNode);
        ask(delete());
        script.seconds(30);
        assertThat(rows(replicas.get(0))).isEqualTo(1);
        script.cluster().startNode(downNode, StoreHealth.INTACT);
        script.waitFor(
                "the tombstone to be purged",
                () -> replicas.stream().allMatch(node -> rows(node) == 0));
        assertThat(script.get(downNode, KEY).status().name()).isEqualTo("NOT_FOUND");
    }

    @Test
    void a_delete_at_level_all_is_not_purged_before_every_replica_has_it() {
        ask(put("first"));
        script.cutOneWay(replicas.get(0), replicas.get(2));
        Supplier<@Nullable Reply> deleted = script.begin(
                replicas.get(0), delete().option(Option.LEVEL, "all").build());
        script.seconds(0.01);
        String many = IntStream.range(0, 300)
                .mapToObj(i -> " {" + KEY + "}" + i)
                .collect(Collectors.joining());
        script.redis(replicas.get(0), "MSET" + many.replace(" {", " x {").substring(2) + " x");
        assertThat(script.redis(replicas.get(0), "DEL" + many)).isEqualTo("300");
        script.seconds(0.3);

        assertThat(deleted.get()).isNull();
        assertThat(script.stat(replicas.get(0), "tombstones")).isEqualTo(301);

        script.heal();
        script.waitFor("the reply", () -> deleted.get() != null);
        assertThat(Objects.requireNonNull(deleted.get()).field("acks")).isEqualTo("3/3");
        script.seconds(0.3);
        assertThat(script.stat(replicas.get(0), "tombstones")).isLessThan(150);
    }

    @Test
    void a_retried_delete_is_recognised_although_its_tombstone_could_be_purged() {
        String id = script.session() + "-a-1";
        ask(put("first"));
        assertThat(ask(delete().option(Option.REQUEST_ID, id)).field("existed")).isEqualTo("1");
        script.seconds(8);
        assertThat(ask(delete().option(Option.REQUEST_ID, id)).field("existed")).isEqualTo("1");
        script.waitFor(
                "the tombstone to be purged",
                () -> replicas.stream().allMatch(node -> rows(node) == 0));
        assertThat(ask(delete().option(Option.REQUEST_ID, id)).errorCode()).isEqualTo("TOO_OLD");
    }

    @Test
    void the_purge_watermark_survives_a_failover_and_a_full_restart() {
        ask(put("first"));
        ask(delete());
        script.waitFor(
                "the tombstone to be purged",
                () -> replicas.stream().allMatch(node -> rows(node) == 0));
        script.cluster().kill(replicas.get(0));
        script.waitFor("another primary", () -> script.primaryOf(KEY) != replicas.get(0));
        assertThat(value()).isEqualTo("NOT_FOUND");
        script.cluster().startNode(replicas.get(0), StoreHealth.INTACT);
        script.waitFor(
                "all replicas to be in sync",
                () -> script.cluster().replicas().firstOutOfSyncSlot() < 0);
        replicas.forEach(script.cluster()::kill);
        script.seconds(1);
        replicas.forEach(node -> script.cluster().startNode(node, StoreHealth.INTACT));
        script.waitFor(
                "all replicas to be in sync",
                () -> script.cluster().replicas().firstOutOfSyncSlot() < 0);
        assertThat(value()).isEqualTo("NOT_FOUND");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_watched_missing_key_aborts_its_transaction_only_if_it_was_written(boolean isWritten) {
        RedisClient client = script.redis(replicas.get(1)).send("WATCH " + KEY);
        script.seconds(0.1);
        String deleted = isWritten ? KEY : "{" + KEY + "}other";
        script.redis(replicas.get(0), "SET " + deleted + " 1");
        script.redis(replicas.get(0), "DEL " + deleted);
        script.seconds(30);
        client.send("MULTI").send("GET " + KEY).send("EXEC");
        script.seconds(0.1);

        assertThat(client.received()).last().isEqualTo(isWritten ? "nil" : "[nil]");
        script.seconds(120);
        assertThat(replicas).allMatch(node -> rows(node) == 0);
    }
}
