package io.ringkv.simulation.scenario.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * The sender of a slot transfer loses its disk halfway, and the receiver is the most up-to-date replica left. Only a
 * slot that is too large for one chunk can get into that state, so rule G3, which makes smaller transfers atomic, is
 * disabled.
 */
class PartialTransferScenarioTest extends Scenario {
    PartialTransferScenarioTest() {
        super(Rules.without(Rule.G3));
    }

    /** A key that only the last chunk contains. */
    private static final String LAST = "{" + KEY + "}z";

    /** A key in the first chunk. */
    private static final String EARLY = "{" + KEY + "}0";

    private static Request.Builder put(String key, String value) {
        return Request.builder(Verb.PUT)
                .argument(key)
                .value(value.getBytes(StandardCharsets.UTF_8));
    }

    private String row(SimHost node, String key) {
        String hex = HexFormat.of().formatHex(key.getBytes(StandardCharsets.UTF_8));
        return script.cluster().disks().rows(node, RowSpace.DATA).entrySet().stream()
                .filter(row -> row.getKey().endsWith(" " + hex))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("");
    }

    /** Polls more often than {@code waitFor}, because the awaited state lasts less than a millisecond. */
    private void until(String what, BooleanSupplier condition) {
        for (int i = 0; !condition.getAsBoolean(); i++) {
            assertThat(i).as(what).isLessThan(200_000);
            script.seconds(0.0001);
        }
    }

    private Request withId(Request.Builder request, int number) {
        return request.option(Option.REQUEST_ID, script.session() + "-a-" + number)
                .build();
    }

    /**
     * The follower is unreachable while many keys are written, followed by {@code others}. It then restarts and
     * receives the first chunk.
     */
    private void startTransferAfterMissedWrites(
            SimHost follower, Script.Connection client, Request... others) {
        script.seconds(0.05);
        script.cut(replicas.get(0), follower);
        for (int i = 10; i < 70; i++) {
            client.send(put("{" + KEY + "}" + i, "x".repeat(1_000)).build());
        }
        for (Request other : others) {
            client.send(other);
        }
        script.seconds(0.02);
        script.cluster().kill(follower);
        script.heal();
        script.cluster().startNode(follower, StoreHealth.INTACT);
        until("the first chunk", () -> !row(follower, "{" + KEY + "}10").isEmpty());
    }

    /** The primary loses its disk, and the follower is the most up-to-date replica left. */
    private void failOverDuringTransfer(SimHost follower, SimHost third) {
        SimHost primary = replicas.get(0);
        assertThat(row(follower, "{" + KEY + "}69"))
                .as("the transfer is incomplete")
                .isEmpty();
        script.cluster().kill(primary);
        script.cluster().disks().wipe(primary);
        script.cluster().startNode(primary, StoreHealth.EMPTY);
        script.cluster().startNode(third, StoreHealth.INTACT);
        script.waitFor(
                "a new primary to serve",
                () -> script.primaryOf(LAST) != primary && script.serves(script.primaryOf(LAST)));
    }

    @Test
    void a_retry_is_recognised_although_its_key_was_written_between_two_chunks() {
        SimHost follower = replicas.get(1);
        SimHost third = replicas.get(2);
        script.cluster().kill(third);
        script.seconds(1);
        Request first = withId(put(LAST, "first"), 1);
        Reply applied = script.call(replicas.get(0), first);
        assertThat(applied.isOk()).isTrue();
        Script.Connection client = script.connect(replicas.get(0));
        startTransferAfterMissedWrites(follower, client, put(LAST, "second").build());
        client.send(put(LAST, "third").build());
        script.seconds(0.0005);
        failOverDuringTransfer(follower, third);
        Reply again = script.call(script.primaryOf(LAST), first);
        assertThat(again.field("v")).isEqualTo(applied.field("v"));
    }

    /** The transferred row is from the second write, and the first write's request id is in a separate row. */
    @Test
    void a_write_that_was_overwritten_before_the_transfer_is_not_applied_again() {
        SimHost follower = replicas.get(1);
        SimHost third = replicas.get(2);
        script.cluster().kill(third);
        script.seconds(1);
        // The follower must be ahead of the third node. Otherwise recovery would prefer the third,
        // which has no partial transfer.
        assertThat(script.put(replicas.get(0), LAST, "before").isOk()).isTrue();
        Request first = withId(put(EARLY, "first"), 1);
        startTransferAfterMissedWrites(
                follower,
                script.connect(replicas.get(0)),
                first,
                put(EARLY, "second").build());
        failOverDuringTransfer(follower, third);
        assertThat(script.call(script.primaryOf(LAST), first).isOk()).isTrue();
        Reply value = script.call(
                script.primaryOf(LAST),
                Request.builder(Verb.GET).argument(EARLY).build());
        assertThat(value.block()).asString(StandardCharsets.UTF_8).isEqualTo("second");
    }
}
