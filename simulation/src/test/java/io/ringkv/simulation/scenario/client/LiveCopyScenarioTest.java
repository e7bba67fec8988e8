package io.ringkv.simulation.scenario.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.request.CopyStep;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.client.SimLiveCopy;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A Redis that follows the cluster through a node that is not the primary of the keys. It never needs a second snapshot. */
@Tag("thorough")
class LiveCopyScenarioTest extends Scenario {
    private static final String TAG = "{" + KEY + "}";
    private static final String HASH = TAG + "hash";
    private static final String LIST = TAG + "list";

    private final SimHost primary = replicas.get(0);
    private final SimHost relay = replicas.get(2);

    private SimLiveCopy follow() {
        SimLiveCopy copy = script.liveCopy(relay);
        assertConverges(copy);
        return copy;
    }

    private void assertConverges(SimLiveCopy copy) {
        copy.compare();
        script.waitFor("the copy to equal the cluster", copy::matchesCluster);
        assertThat(copy.snapshots()).isOne();
    }

    private static String words(String format, int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(i -> " " + format.replace("#", "" + i))
                .collect(Collectors.joining());
    }

    private void fillCollections() {
        assertThat(script.redis(relay, "HSET " + HASH + words("field# value", 0, 3_000)))
                .isEqualTo("3000");
        assertThat(script.redis(relay, "RPUSH " + LIST + words("element#", 0, 3_000)))
                .isEqualTo("3000");
    }

    private void changeCollections(int step) {
        script.redis(relay, "HSET " + HASH + " field" + step + " other");
        script.redis(relay, "LMOVE " + LIST + " " + LIST + " LEFT RIGHT");
    }

    @Test
    void only_the_changes_of_a_large_collection_are_sent() {
        fillCollections();
        SimLiveCopy copy = follow();

        for (int i = 0; i < 10; i++) {
            changeCollections(i);
            script.seconds(0.2);
        }

        assertConverges(copy);
        assertThat(copy.bytes()).isLessThan(10_000);
    }

    @Test
    void a_primary_keeps_sending_only_changes_when_a_replica_is_replaced_in_its_slots() {
        fillCollections();
        SimLiveCopy copy = follow();
        long epoch = script.cluster().view().epoch();

        copy.pause(true);
        changeCollections(1);
        script.cluster().kill(replicas.get(1));
        script.waitFor(
                "a new view",
                () -> script.cluster().view().epoch() > epoch && script.serves(primary));
        changeCollections(2);
        copy.pause(false);

        assertConverges(copy);
        assertThat(copy.bytes()).isLessThan(10_000);
    }

    @Test
    void a_slow_copy_learns_of_deletes_whose_tombstones_are_gone() {
        fillCollections();
        script.redis(relay, "MSET" + words(TAG + "# x", 0, 400));
        SimLiveCopy copy = follow();

        copy.pause(true);
        script.seconds(2);
        // After a flush, the primary has no list of the deleted keys either.
        script.redis(relay, "FLUSHALL");
        script.redis(relay, "MSET" + words(TAG + "# new", 390, 410));
        script.waitFor(
                "the purge",
                () -> script.stat(primary, "flushed-keys") == 0
                        && script.stat(primary, "tombstones") < 200);
        copy.pause(false);

        assertConverges(copy);
    }

    @Test
    void the_next_primary_continues_the_copy_with_the_deletes_that_it_has_missed() {
        fillCollections();
        script.redis(relay, "MSET" + words(TAG + "# x", 0, 20));
        SimLiveCopy copy = follow();

        copy.pause(true);
        script.seconds(2);
        script.redis(relay, "DEL" + words(TAG + "#", 0, 10));
        changeCollections(1);
        script.seconds(20);
        script.cluster().kill(primary);
        script.waitFor("another primary", () -> script.primaryOf(KEY) != primary);
        changeCollections(2);
        copy.pause(false);

        assertConverges(copy);
    }

    @Test
    void an_index_is_created_in_database_0_whichever_was_written_last() {
        SimLiveCopy copy = follow();

        assertThat(script.call(relay, put("x").option(Option.DB, 3).build()).isOk())
                .isTrue();
        assertConverges(copy);
        assertThat(script.redis(relay, "FT.CREATE docs SCHEMA color TAG")).isEqualTo("OK");
        script.seconds(1);

        assertConverges(copy);
    }

    @Test
    void the_copy_never_shows_half_of_a_transaction() {
        SimLiveCopy copy = follow();

        // More than one reply of the primary holds.
        String value = "v".repeat(20_000);
        script.redis(relay, "MSET" + words(TAG + "# " + value, 0, 40));

        Set<Long> counts = new TreeSet<>();
        copy.afterEachReply(() -> counts.add(
                IntStream.range(0, 40).filter(i -> copy.get(TAG + i) != null).count()));
        assertConverges(copy);
        assertThat(counts).contains(40L).isSubsetOf(0L, 40L);
    }

    /** Returns the pairs of values that the copy shows for these keys, whenever they differ. */
    private Set<String> watchForDifferences(SimLiveCopy copy, String one, String other) {
        Set<String> differences = new TreeSet<>();
        copy.afterEachReply(() -> {
            if (!Objects.equals(copy.get(one), copy.get(other))) {
                differences.add(copy.get(one) + " and " + copy.get(other));
            }
        });
        return differences;
    }

    @Test
    void the_copy_never_shows_half_of_a_transaction_on_two_primaries() {
        String one = script.keyOf(primary);
        String other = script.keyOf(replicas.get(1));
        SimLiveCopy copy = follow();
        Set<String> differences = watchForDifferences(copy, one, other);

        for (int i = 0; i < 300; i++) {
            assertThat(script.redis(relay, "MSET " + one + " " + i + " " + other + " " + i))
                    .isEqualTo("OK");
        }

        assertThat(copy.get(one)).as("the copy advances during the writes").isNotNull();
        assertConverges(copy);
        assertThat(differences).isEmpty();
    }

    @Test
    void the_copy_discards_a_round_whose_primary_fails_halfway() {
        String one = script.keyOf(relay);
        String other = script.keyOf(primary);
        SimLiveCopy copy = follow();
        Set<String> differences = watchForDifferences(copy, one, other);
        copy.pause(true);
        script.seconds(2);
        script.redis(relay, "MSET" + words(TAG + "# " + "v".repeat(20_000), 0, 40));
        script.redis(relay, "MSET" + words(TAG + "# " + "v".repeat(20_000), 40, 80));
        script.redis(relay, "MSET " + one + " new " + other + " new");
        long before = copy.bytes();

        copy.pause(false);
        for (int i = 0; i < 100_000 && copy.bytes() < before + 100_000; i++) {
            script.seconds(0.00005);
        }
        assertThat(copy.bytes()).isGreaterThan(before);
        assertThat(copy.get(one)).isNull();
        script.cluster().kill(primary);

        assertConverges(copy);
        assertThat(differences).isEmpty();
    }

    @Test
    void a_copy_continues_after_moves_that_it_has_missed() {
        SimLiveCopy copy = script.liveCopy(primary);
        script.waitFor("the snapshot", () -> copy.snapshots() == 1);
        copy.pause(true);
        script.seconds(2);

        script.colocate();
        script.keys("key", 20).forEach(key -> script.put(primary, key, "moved"));
        copy.pause(false);

        copy.compare();
        script.waitFor("the copy to equal the cluster", copy::matchesCluster);
        assertThat(copy.snapshots()).isOne();
    }

    /** The term in between may have begun without writes that the copy has, and no node knows where it began. */
    @Test
    void without_syncs_a_copy_that_has_missed_a_whole_term_loads_a_new_snapshot() {
        Script unsynced = new Script(Script.unsynced(Script.fewSlots(Rules.ALL)));
        SimHost first = unsynced.primaryOf(KEY);
        SimHost other = unsynced.replicasOf(KEY).get(2);
        unsynced.put(first, KEY, "first");
        SimLiveCopy copy = unsynced.liveCopy(other);
        copy.compare();
        unsynced.waitFor("the snapshot", copy::matchesCluster);
        copy.pause(true);
        unsynced.seconds(2);

        unsynced.cluster().kill(first);
        unsynced.waitFor("another primary", () -> unsynced.primaryOf(KEY) != first);
        assertThat(unsynced.redis(other, "SET " + KEY + " second")).isEqualTo("OK");
        unsynced.cluster().startNode(first, StoreHealth.INTACT);
        unsynced.waitFor(
                "the first primary",
                () -> unsynced.primaryOf(KEY) == first && unsynced.serves(first));
        copy.pause(false);

        copy.compare();
        unsynced.waitFor("the copy to equal the cluster", copy::matchesCluster);
        assertThat(copy.snapshots()).isEqualTo(2);
        assertThat(unsynced.broken()).isEmpty();
    }

    @Test
    void a_write_that_a_failover_rolls_back_never_reaches_the_copy() {
        ask(put("committed"));
        SimLiveCopy copy = script.liveCopy(primary);
        assertConverges(copy);
        long before = copy.bytes();

        script.cut(primary, replicas.get(1));
        script.cut(primary, relay);
        script.putAndForget(primary, KEY, "lost");
        script.seconds(2);

        assertThat(copy.bytes()).isEqualTo(before);
    }

    @Test
    void abandoned_snapshots_do_not_displace_a_backup_that_is_being_read() {
        Request begin = Request.builder(Verb.BACKUP).argument("BEGIN").build();
        Request read = Request.builder(Verb.BACKUP)
                .argument("READ")
                .argument(String.valueOf(script.call(relay, begin).field("backup")))
                .build();

        for (int i = 0; i < 6; i++) {
            assertThat(script.call(primary, read).isOk()).isTrue();
            assertThat(script.call(relay, begin).isOk()).isTrue();
        }
    }

    @Test
    void clients_cannot_send_the_requests_of_nodes() {
        Request round = CopyStep.ROUND.request("id").option(Option.FORWARDED).build();

        assertThat(script.call(primary, round).isError(ErrorCode.NOT_AUTHORIZED))
                .isTrue();
    }
}
