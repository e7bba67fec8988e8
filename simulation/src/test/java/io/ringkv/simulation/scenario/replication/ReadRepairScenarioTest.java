package io.ringkv.simulation.scenario.replication;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.hashing.Slots;
import io.ringkv.node.port.RowSpace;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.Map;

/** Disks that silently lose or corrupt rows: a read at level {@code all} detects that long before a scrub would. */
class ReadRepairScenarioTest extends Scenario {
    private static final byte[] KEY_BYTES = KEY.getBytes(UTF_8);
    private static final int SLOT = Slots.of(KEY_BYTES);

    private final SimHost primary = replicas.get(0);
    private final SimHost replica = replicas.get(2);

    @BeforeEach
    void theKeyIsEverywhere() {
        script.put(primary, KEY, "first");
        script.waitFor(
                "the write to reach all replicas",
                () -> matchesPrimary(replicas.get(1)) && matchesPrimary(replica));
    }

    private void read(SimHost node, Verb verb, String level) {
        Reply reply = script.call(
                node,
                Request.builder(verb).option(Option.LEVEL, level).argument(KEY).build());
        assertThat(reply.status()).isEqualTo(verb == Verb.GET ? Status.VALUE : Status.OK);
    }

    private Map<String, String> rows(SimHost node) {
        return script.cluster().disks().rows(node, RowSpace.DATA);
    }

    private boolean matchesPrimary(SimHost node) {
        return rows(node).equals(rows(primary));
    }

    private void assertCounted(int match, int repaired, int notComparable) {
        Request status = Request.builder(Verb.REPAIR).argument("STATUS").build();
        Reply reply = script.call(primary, status);
        assertThat(reply.longField("read-match", -1)).isEqualTo(match);
        assertThat(reply.longField("read-repaired", -1)).isEqualTo(repaired);
        assertThat(reply.longField("read-not-comparable", -1)).isEqualTo(notComparable);
    }

    @Test
    void intact_data_matches_at_every_replica() {
        read(replicas.get(1), Verb.GET, "all");
        script.seconds(1);
        assertCounted(2, 0, 0);
    }

    @Test
    void a_flipped_bit_at_a_replica_is_repaired_within_a_second() {
        script.cluster().disks().of(replica).flipBit(SLOT, KEY_BYTES, 8 * 20);
        read(replicas.get(1), Verb.GET, "all");
        script.seconds(1);
        assertThat(matchesPrimary(replica)).isTrue();
        script.seconds(1);
        assertCounted(1, 1, 0);
    }

    @Test
    void a_row_lost_at_a_replica_is_restored_during_writes() {
        script.cluster().disks().of(replica).loseRow(SLOT, KEY_BYTES);
        read(replica, Verb.EXISTS, "all");
        for (int i = 0; i < 50; i++) {
            script.put(replicas.get(i % 3), "{" + KEY + "}:" + i, "v" + i);
        }
        script.waitFor("the row to be restored", () -> matchesPrimary(replica));
        script.cluster().kill(primary);
        script.cluster().kill(replicas.get(1));
        assertThat(rows(replica)).hasSize(51);
    }

    @Test
    void a_quorum_read_reads_only_the_primarys_disk() {
        script.cluster().disks().of(replica).flipBit(SLOT, KEY_BYTES, 8 * 20);
        read(replicas.get(1), Verb.GET, "quorum");
        script.get(replicas.get(1), KEY);
        script.seconds(10);
        assertThat(matchesPrimary(replica)).isFalse();
        assertCounted(0, 0, 0);
    }

    @Test
    void a_second_read_detects_damage_since_the_first() {
        for (int round = 1; round <= 2; round++) {
            script.cluster().disks().of(replica).loseRow(SLOT, KEY_BYTES);
            read(primary, Verb.GET, "all");
            script.seconds(0.2);
        }
        script.seconds(2);
        assertThat(matchesPrimary(replica)).isTrue();
        assertCounted(2, 2, 0);
    }

    @Test
    void a_replica_that_is_cut_off_is_not_comparable_and_never_a_match() {
        script.cut(primary, replica);
        script.seconds(3);
        read(replicas.get(1), Verb.GET, "all");
        script.seconds(7);
        assertCounted(1, 0, 1);
        script.heal();
    }

    /** The replicas are intact, and the corruption does not spread to them. */
    @Test
    void a_primary_that_lost_a_row_exits_and_others_serve() {
        script.cluster().disks().of(primary).loseRow(SLOT, KEY_BYTES);
        script.begin(
                primary,
                Request.builder(Verb.GET)
                        .option(Option.LEVEL, "all")
                        .argument(KEY)
                        .build());
        script.waitFor("the damaged primary to exit", () -> !primary.running());
        script.waitFor("another primary", () -> script.primaryOf(KEY) != primary);
        script.waitFor("term recovery to finish", () -> script.serves(replicas.get(1)));
        assertThat(value()).isEqualTo("first");
    }
}
