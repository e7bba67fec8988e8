package io.ringkv.simulation.scenario.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.scenario.rules.RuleFixture;
import io.ringkv.simulation.settings.ClusterSettings;
import io.ringkv.simulation.settings.SimSettings;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * One replica was down while an operation wrote eight keys, which are too large for one chunk, and only the primary has
 * them. Whichever node dies during the slot transfer, all keys have their old values or all have their new ones.
 */
@Tag("thorough")
class RetainedReplicaScenarioTest {
    private static final String KEY = RuleFixture.KEY;
    private static final int SLOT = Slots.of(KEY.getBytes(StandardCharsets.UTF_8));
    private static final int KEYS = 8;

    private final RuleFixture fixture = new RuleFixture(withSmallChunks());
    private final Script script = fixture.script;

    static SimSettings withSmallChunks() {
        SimSettings quiet = Script.fewSlots(Rules.ALL);
        ClusterSettings defaults = quiet.cluster();
        return quiet.cluster(new ClusterSettings(
                defaults.nodes(),
                defaults.replicas(),
                defaults.durability(),
                64,
                defaults.sessionLifeNanos(),
                defaults.syncNanosMax(),
                defaults.driftPpm(),
                defaults.clockAheadMs(),
                defaults.scrubNanos(),
                defaults.coordinators(),
                defaults.leaseNanos(),
                defaults.slots(),
                defaults.storeLimit()));
    }

    private static Request putAll(String value) {
        return batch(key -> Request.builder(Verb.PUT)
                .argument(key)
                .value(value.repeat(10_000).getBytes(StandardCharsets.UTF_8)));
    }

    private static Request batch(Function<String, Request.Builder> part) {
        return Request.builder(Verb.BATCH)
                .parts(IntStream.range(0, KEYS)
                        .mapToObj(i -> part.apply("{" + KEY + "}" + i).build())
                        .toList())
                .build();
    }

    @BeforeEach
    void restartLaggingSuccessor() {
        script.cut(fixture.primary, fixture.third);
        assertThat(script.call(fixture.primary, putAll("1")).isOk()).isTrue();
        fixture.cluster().kill(fixture.successor);
        script.begin(fixture.primary, putAll("2"));
        script.seconds(0.1);
        fixture.cluster().startNode(fixture.successor, StoreHealth.INTACT);
    }

    private int stagedRows(SimHost node) {
        return fixture.cluster().disks().rows(node, RowSpace.COPY).size();
    }

    private boolean isInstalling() {
        return fixture.cluster().core(fixture.successor).syncedTerm(SLOT) == 0;
    }

    /** Polls more often than {@code waitFor}, because the awaited state lasts less than a millisecond. */
    private void until(String what, BooleanSupplier condition) {
        for (int i = 0; !condition.getAsBoolean(); i++) {
            assertThat(i).as(what).isLessThan(200_000);
            script.seconds(0.000_05);
        }
    }

    private void thePrimaryDies() {
        fixture.cluster().kill(fixture.primary);
        fixture.waitForPrimaryOtherThan(fixture.primary);
    }

    private String values() {
        Reply reply = script.call(
                script.primaryOf(KEY), batch(key -> Request.builder(Verb.GET).argument(key)));
        StringBuilder values = new StringBuilder();
        for (Item item : reply.items()) {
            byte[] block = item.block();
            values.append(block == null ? "-" : String.valueOf((char) block[0]));
        }
        return values.toString();
    }

    @AfterEach
    void noStagedRowsRemain() {
        script.heal();
        script.seconds(2);
        assertThat(script.broken()).isEmpty();
        assertThat(List.of(fixture.successor, fixture.third))
                .allMatch(node -> stagedRows(node) == 0);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 7})
    void a_partial_transfer_is_not_visible(int chunks) {
        until("some chunks to be staged", () -> stagedRows(fixture.successor) >= chunks);
        thePrimaryDies();
        assertThat(values()).isEqualTo("1".repeat(KEYS));
    }

    @Test
    void a_complete_transfer_is_visible_although_it_is_still_being_installed() {
        until("the last chunk", this::isInstalling);
        thePrimaryDies();
        assertThat(values()).isEqualTo("2".repeat(KEYS));
    }

    @Test
    void a_replica_resumes_the_installation_after_a_restart() {
        until("the last chunk", this::isInstalling);
        until(
                "half of the staged rows to be installed",
                () -> stagedRows(fixture.successor) < KEYS / 2);
        fixture.cluster().kill(fixture.successor);
        fixture.cluster().kill(fixture.primary);
        fixture.cluster().startNode(fixture.successor, StoreHealth.INTACT);
        fixture.waitForPrimaryOtherThan(fixture.primary);
        assertThat(values()).isEqualTo("2".repeat(KEYS));
    }

    @Test
    void the_replica_is_in_sync_afterwards() {
        script.waitFor("the transfer to start", () -> stagedRows(fixture.successor) > 0);
        script.waitFor(
                "equal digests",
                () -> fixture.cluster().core(fixture.successor).digest(SLOT)
                        == fixture.cluster().core(fixture.primary).digest(SLOT));
        assertThat(values()).isEqualTo("2".repeat(KEYS));
    }
}
