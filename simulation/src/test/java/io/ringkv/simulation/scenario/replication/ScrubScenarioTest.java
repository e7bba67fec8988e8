package io.ringkv.simulation.scenario.replication;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.hashing.Slots;
import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.world.SimDisk;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

/** Disks that silently lose or corrupt rows: a scrub detects that, and repairs them from an intact replica. */
@Tag("thorough")
class ScrubScenarioTest extends Scenario {
    private static final int SLOT = Slots.of(KEY.getBytes(UTF_8));

    private Reply repair(SimHost node, String subcommand) {
        return script.call(
                node, Request.builder(Verb.REPAIR).argument(subcommand).build());
    }

    private Reply scrub(SimHost node) {
        assertThat(repair(node, "START").isOk()).isTrue();
        script.waitFor(
                "the scrub to finish",
                () -> "idle".equals(repair(node, "STATUS").field("state")));
        return repair(node, "STATUS");
    }

    private static long slots(Reply scrub) {
        return scrub.longField("slots", -1) + scrub.longField("databases", -1);
    }

    private void assertScrubRepairs(SimHost node, long repaired) {
        Reply scrub = scrub(node);
        long comparisons = 2 * slots(scrub);
        assertThat(scrub.longField("checked", -1)).isEqualTo(scrub.longField("slots", -2));
        assertThat(scrub.longField("repaired", -1)).isEqualTo(repaired);
        assertThat(scrub.longField("match", -1)).isEqualTo(comparisons - repaired);
        assertThat(scrub.longField("not-comparable", -1)).isZero();
    }

    private Map<String, String> rows(SimHost node) {
        return script.cluster().disks().rows(node, RowSpace.DATA);
    }

    private void awaitEqualReplicas() {
        script.waitFor(
                "all replicas to have equal rows",
                () -> script.cluster().replicas().firstOutOfSyncSlot() < 0
                        && rows(replicas.get(1)).equals(rows(replicas.get(0)))
                        && rows(replicas.get(2)).equals(rows(replicas.get(0))));
    }

    @Test
    void intact_data_matches_at_every_replica() {
        script.keys("key", 100).forEach(key -> script.put(replicas.get(0), key, "v" + key));
        awaitEqualReplicas();
        replicas.forEach(node -> assertScrubRepairs(node, 0));
    }

    @Test
    void a_row_lost_at_a_replica_is_restored_during_writes() {
        script.put(replicas.get(0), KEY, "first");
        awaitEqualReplicas();
        SimHost damaged = replicas.get(1);
        script.cluster().disks().of(damaged).loseRow(SLOT, KEY.getBytes(UTF_8));
        assertThat(script.cluster().replicas().firstOutOfSyncSlot())
                .as("the digests do not show the lost row")
                .isNegative();
        repair(replicas.get(0), "START");
        List<String> others = script.keys("key", 100);
        for (int i = 0; i < others.size(); i++) {
            assertThat(script.put(replicas.get(i % 3), others.get(i), "v" + i).isOk())
                    .isTrue();
        }
        script.waitFor(
                "the scrub to finish",
                () -> "idle".equals(repair(replicas.get(0), "STATUS").field("state")));
        assertThat(repair(replicas.get(0), "STATUS").longField("repaired", -1)).isEqualTo(1);
        awaitEqualReplicas();
        assertScrubRepairs(replicas.get(0), 0);
        script.cluster().kill(replicas.get(0));
        script.cluster().kill(replicas.get(2));
        script.seconds(1);
        script.cluster().startNode(replicas.get(0), StoreHealth.INTACT);
        assertThat(value()).isEqualTo("first");
    }

    /** No saved state shows the loss, and the node would have spread it as the next primary. */
    @Test
    void a_row_lost_while_its_node_was_down_is_restored_after_the_restart() {
        putTwoRowsEverywhere();
        SimHost damaged = replicas.get(1);
        script.cluster().kill(damaged);
        script.cluster().disks().of(damaged).loseRow(SLOT, KEY.getBytes(UTF_8));
        script.cluster().startNode(damaged, StoreHealth.INTACT);
        awaitEqualReplicas();
        assertThat(rows(damaged)).hasSize(2);
    }

    /**
     * The damaged node is primary again, at the same log position as the others. It must fetch the missing row from
     * them, not delete it there.
     */
    @Test
    void a_row_lost_while_all_nodes_were_down_is_restored_even_on_the_primary() {
        putTwoRowsEverywhere();
        for (SimHost damaged : replicas) {
            replicas.forEach(script.cluster()::kill);
            script.cluster().disks().of(damaged).loseRow(SLOT, KEY.getBytes(UTF_8));
            replicas.forEach(node -> script.cluster().startNode(node, StoreHealth.INTACT));
            script.waitFor("all nodes to serve", () -> replicas.stream().allMatch(script::serves));
            assertThat(value()).isEqualTo("first");
            awaitEqualReplicas();
            assertThat(rows(damaged)).hasSize(2);
        }
    }

    /**
     * The replicas, the damaged one first, promise the term before the primary can. The primary must still use its own
     * data.
     */
    @Test
    void a_row_that_vanished_at_a_replica_is_not_dropped_though_the_primary_starts_later() {
        putTwoRowsEverywhere();
        SimHost damaged = replicas.get(2);
        replicas.forEach(script.cluster()::kill);
        script.cluster().disks().of(damaged).loseRow(SLOT, KEY.getBytes(UTF_8));
        replicas.subList(1, 3)
                .forEach(node -> script.cluster().startNode(node, StoreHealth.INTACT));
        script.seconds(0.6);
        script.cluster().startNode(replicas.get(0), StoreHealth.INTACT);
        script.waitFor("all nodes to serve", () -> replicas.stream().allMatch(script::serves));
        assertThat(value()).isEqualTo("first");
        awaitEqualReplicas();
        assertThat(rows(damaged)).hasSize(2);
    }

    @Test
    void a_flipped_bit_at_a_replica_is_repaired() {
        script.put(replicas.get(0), KEY, "first");
        awaitEqualReplicas();
        for (int bit : new int[] {3, 8 * 16, 8 * 20}) {
            script.cluster().disks().of(replicas.get(2)).flipBit(SLOT, KEY.getBytes(UTF_8), bit);
            assertThat(rows(replicas.get(2))).isNotEqualTo(rows(replicas.get(0)));
            assertScrubRepairs(replicas.get(0), 1);
            awaitEqualReplicas();
        }
    }

    /** The replicas are intact and the corruption does not spread to them. The primary restarts as a suspect store. */
    @Test
    void a_primary_that_lost_a_row_exits_and_gets_it_back_from_the_others() {
        script.put(replicas.get(0), KEY, "first");
        awaitEqualReplicas();
        SimHost damaged = replicas.get(0);
        script.cluster().disks().of(damaged).loseRow(SLOT, KEY.getBytes(UTF_8));
        repair(damaged, "START");
        script.waitFor("the damaged node to exit", () -> !damaged.running());
        script.waitFor("another primary", () -> script.primaryOf(KEY) != damaged);
        script.waitFor("term recovery to finish", () -> script.serves(replicas.get(1)));
        assertThat(value()).isEqualTo("first");
        script.cluster().startNode(damaged, StoreHealth.INTACT);
        assertThat(script.cluster().core(damaged).suspectSlotCount()).isPositive();
        awaitEqualReplicas();
        assertThat(value()).isEqualTo("first");
        assertThat(script.cluster().core(damaged).suspectSlotCount()).isZero();
    }

    /** The primary cannot query the partitioned replica, but still compares the other one. */
    @Test
    void a_replica_that_is_cut_off_is_not_comparable_and_never_a_match() {
        script.put(replicas.get(0), KEY, "first");
        awaitEqualReplicas();
        script.cut(replicas.get(0), replicas.get(2));
        assertThat(script.put(replicas.get(0), KEY, "second").status()).isEqualTo(Status.OK);
        script.seconds(3);
        Reply scrub = scrub(replicas.get(0));
        assertThat(scrub.longField("match", -1)).isEqualTo(slots(scrub));
        assertThat(scrub.longField("not-comparable", -1)).isEqualTo(slots(scrub));
        script.heal();
        awaitEqualReplicas();
        assertScrubRepairs(replicas.get(0), 0);
    }

    /** The successor is one write behind, and fetches from a disk that has silently lost another row. */
    @Test
    void term_recovery_keeps_a_row_that_its_source_has_lost() {
        String sameSlotKey = "{" + KEY + "}b";
        assertThat(Slots.of(sameSlotKey.getBytes(UTF_8))).isEqualTo(SLOT);
        script.put(replicas.get(0), KEY, "first");
        awaitEqualReplicas();
        SimHost successor = replicas.get(1);
        SimHost source = replicas.get(2);
        script.cluster().disks().of(source).loseRow(SLOT, KEY.getBytes(UTF_8));
        script.cut(replicas.get(0), successor);
        assertThat(script.put(replicas.get(0), sameSlotKey, "b").isOk()).isTrue();
        script.cluster().kill(replicas.get(0));
        script.heal();
        script.waitFor(
                "the successor to serve",
                () -> script.primaryOf(KEY) == successor && script.serves(successor));
        assertThat(value()).isEqualTo("first");
    }

    /** Both replicas are at the same log position, and each has a stale row of a different key. */
    @Test
    void term_recovery_keeps_the_newer_row_of_two_disks_that_contradict_each_other() {
        String sameSlotKey = "{" + KEY + "}b";
        List<SimHost> survivors = replicas.subList(1, 3);
        List<String> keys = List.of(KEY, sameSlotKey);
        keys.forEach(key -> script.put(replicas.get(0), key, "first"));
        awaitEqualReplicas();
        List<byte[]> older = keys.stream()
                .map(key -> script.cluster()
                        .disks()
                        .of(survivors.get(0))
                        .row(SLOT, key.getBytes(UTF_8)))
                .toList();
        keys.forEach(key -> script.put(replicas.get(0), key, "second"));
        script.put(replicas.get(0), "{" + KEY + "}c", "the newest row of both");
        awaitEqualReplicas();
        replicas.forEach(script.cluster()::kill);
        for (int i = 0; i < 2; i++) {
            SimDisk disk = script.cluster().disks().of(survivors.get(i));
            disk.revertRow(SLOT, keys.get(i).getBytes(UTF_8), older.get(i));
        }
        survivors.forEach(node -> script.cluster().startNode(node, StoreHealth.INTACT));
        script.waitFor("the survivors to serve", () -> survivors.stream().allMatch(script::serves));
        for (String key : keys) {
            assertThat(script.get(survivors.get(0), key).block())
                    .isEqualTo("second".getBytes(UTF_8));
        }
        script.waitFor(
                "the survivors to have equal rows",
                () -> rows(survivors.get(0)).equals(rows(survivors.get(1))));
        script.cluster().startNode(replicas.get(0), StoreHealth.INTACT);
        awaitEqualReplicas();
    }

    @Test
    void a_primary_whose_slot_transfers_mismatch_verifies_its_own_rows() {
        script.put(replicas.get(0), KEY, "first");
        awaitEqualReplicas();
        SimHost damaged = replicas.get(0);
        script.cluster().disks().of(damaged).loseRow(SLOT, KEY.getBytes(UTF_8));
        SimHost wiped = replicas.get(2);
        script.cluster().kill(wiped);
        script.cluster().disks().wipe(wiped);
        script.cluster().startNode(wiped, StoreHealth.EMPTY);
        script.waitFor("the damaged node to exit", () -> !damaged.running());
        script.cluster().startNode(damaged, StoreHealth.INTACT);
        script.seconds(70);
        assertThat(value()).isEqualTo("first");
    }

    /** With two replicas no majority can outvote the damaged disk, so its suspect store is accepted. */
    @Test
    void a_disk_that_was_found_damaged_does_not_overwrite_the_intact_one() {
        Request two = Request.builder(Verb.SET_REPLICAS).argument("2").build();
        assertThat(script.call(script.cluster().coordinators().first(), two).isOk())
                .isTrue();
        script.waitFor("two replicas", () -> script.replicasOf(KEY).size() == 2);
        script.waitFor(
                "the moves to end", () -> script.cluster().coordinators().slotsToMove() == 0);
        script.seconds(3);
        SimHost damaged = script.replicasOf(KEY).get(0);
        SimHost intact = script.replicasOf(KEY).get(1);
        script.put(damaged, KEY, "first");
        script.put(damaged, "{" + KEY + "}b", "b");
        script.waitFor(
                "the writes to reach both replicas", () -> rows(intact).equals(rows(damaged)));
        script.cluster().disks().of(damaged).loseRow(SLOT, KEY.getBytes(UTF_8));
        repair(damaged, "START");
        script.waitFor("the damaged node to exit", () -> !damaged.running());
        script.cluster().startNode(damaged, StoreHealth.INTACT);
        script.seconds(70);
        byte[] block = script.get(intact, KEY).block();
        assertThat(block).isNotNull();
        assertThat(new String(block, UTF_8)).isEqualTo("first");
    }

    private void putTwoRowsEverywhere() {
        script.put(replicas.get(0), KEY, "first");
        script.put(replicas.get(0), "{" + KEY + "}b", "b");
        awaitEqualReplicas();
    }
}
