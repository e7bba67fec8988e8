package io.ringkv.simulation.scenario.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.function.BooleanSupplier;

/** A slot of many chunks is transferred while a client writes to it without a pause. */
class LargeSlotScenarioTest extends Scenario {
    private static final int SLOT = Slots.of(KEY.getBytes(StandardCharsets.UTF_8));
    private static final int KEYS = 100;

    private final SimHost primary = replicas.get(0);
    private final SimHost returning = replicas.get(2);
    private final Script.Connection client = script.connect(primary);
    private int writes;

    LargeSlotScenarioTest() {
        super(RetainedReplicaScenarioTest.withSmallChunks());
    }

    private static String key(int number) {
        return "{" + KEY + "}" + number % KEYS;
    }

    @BeforeEach
    void manyKeysInOneSlot() {

        writeUntil("all keys", () -> writes == KEYS);
        script.seconds(0.1);
    }

    private void writeUntil(String what, BooleanSupplier condition) {
        for (int i = 0; !condition.getAsBoolean(); i++) {
            assertThat(i).as(what).isLessThan(3_000);
            client.send(Request.of(
                    Verb.PUT, key(writes++).getBytes(StandardCharsets.UTF_8), new byte[] {1}));
            script.seconds(0.001);
        }
    }

    private int stagedRows() {
        return script.cluster().disks().rows(returning, RowSpace.COPY).size();
    }

    /** The primary counts the replica, and needs no further transfer. */
    private void assertCatchesUp() {
        writeUntil("a staged transfer", () -> stagedRows() > 0);
        writeUntil("its installation", () -> stagedRows() == 0);
        script.cluster().kill(replicas.get(1));
        int until = writes + 300;
        writeUntil("more writes", () -> writes == until || stagedRows() > 0);

        assertThat(stagedRows()).isZero();
        assertThat(script.put(primary, KEY, "last").isOk()).isTrue();
        assertThat(script.cluster().disks().rows(returning, RowSpace.DATA))
                .isEqualTo(script.cluster().disks().rows(primary, RowSpace.DATA));
    }

    @Test
    void a_returning_replica_needs_one_transfer() {
        script.cluster().kill(returning);
        writeUntil("missed writes", () -> writes == 2 * KEYS);
        script.cluster().startNode(returning, StoreHealth.INTACT);

        assertCatchesUp();
    }

    @Test
    void a_scrub_restores_a_lost_row() {
        byte[] unwritten = ("{" + KEY + "}x").getBytes(StandardCharsets.UTF_8);
        script.call(primary, Request.of(Verb.PUT, unwritten, new byte[] {1}));
        script.seconds(0.1);
        script.cluster().disks().of(returning).loseRow(SLOT, unwritten);
        ask(Request.builder(Verb.REPAIR).argument("START"));

        assertCatchesUp();
    }
}
