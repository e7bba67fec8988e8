package io.ringkv.simulation.scenario.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.model.record.PageKeys;
import io.ringkv.node.core.StoredStates;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.port.KeyCursor;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.cluster.PageAudit;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.scenario.rules.TransactionSchedules;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

@Tag("thorough")
class FlushScenarioTest {
    private static final int KEYS = 2_000;
    private static final String FILL = "for i = 1, " + KEYS
            + " do redis.call('set', KEYS[1] .. i, i) end for i = 1, 100 do redis.call('rpush', KEYS[1], i) end return 1";

    private final Script script = new Script(Script.unsynced(Script.fewSlots(Rules.ALL)));
    private final SimCluster cluster = script.cluster();
    private final String tag = "{" + script.keyOf(cluster.nodes().get(0)) + "}";

    /** The collector reaches the keys with this prefix last. */
    private final String last = tag + 99;

    private int database;
    private SimHost primary = cluster.nodes().get(0);
    private SimHost other = cluster.nodes().get(1);

    private void fill(int number) {
        database = number;
        int slot = Slots.of(database, tag.getBytes(StandardCharsets.UTF_8));
        primary = cluster.member(
                Objects.requireNonNull(cluster.view().assignment(slot)).primary());
        other = cluster.nodes().get((cluster.nodes().indexOf(primary) + 1) % 3);
        assertThat(replies(connect(other).send("EVAL", FILL, "1", tag), 1)).containsExactly("1");
        script.seconds(2);
    }

    private RedisClient connect(SimHost node) {
        return script.redis(node).send("SELECT " + database);
    }

    private List<String> replies(RedisClient client, int count) {
        script.waitFor("the replies", () -> client.received().size() > count);
        return client.received().subList(1, client.received().size());
    }

    private List<String> run(SimHost node, String... commands) {
        RedisClient client = connect(node);
        List.of(commands).forEach(client::send);
        return replies(client, commands.length);
    }

    private long storedKeys(SimHost node) {
        long keys = 0;
        try (KeyCursor listed =
                cluster.disks().of(node).store().scanKeyList(database, null, false)) {
            while (listed.next()) {
                keys++;
            }
        }
        return keys;
    }

    private void awaitOnlyStored(long keys) {
        script.waitFor(
                "the rows and pages to be freed",
                () -> cluster.replicas().firstOutOfSyncSlot() < 0
                        && cluster.nodes().stream().allMatch(node -> storedKeys(node) == keys)
                        && PageAudit.problems(cluster).isEmpty());
        cluster.nodes()
                .forEach(node ->
                        StoredStates.requireMatchesRows(cluster.disks().of(node).store()));
        assertThat(run(other, "DBSIZE")).containsExactly(Long.toString(keys));
        assertThat(script.violations()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 15})
    void keys_are_gone_before_their_rows_are(int number) {
        fill(number);
        String elsewhere = script.keyOf(cluster.nodes().get(2));
        assertThat(run(
                        other,
                        "FLUSHALL",
                        "DBSIZE",
                        "GET " + last,
                        "INCR " + last + 1,
                        "MSETNX " + last + "2 v " + elsewhere + " v",
                        "DBSIZE"))
                .containsExactly("OK", "0", "nil", "1", "1", "3");
        assertThat(storedKeys(primary)).isGreaterThan(3);
        assertThat(run(other, "EVAL return#redis.call('keys','*') 1 " + tag, "KEYS {*"))
                .containsExactly("3", List.of(last + 1, last + 2).toString());
        awaitOnlyStored(3);
    }

    @Test
    @Tag("slow")
    void only_new_keys_are_listed_while_the_flushed_ones_are_stored() {
        fill(1);
        assertThat(run(other, "FLUSHDB", "MSET b 1 a 1 c 1", "DEL b c", "RANDOMKEY", "KEYS *"))
                .containsExactly("OK", "OK", "2", "a", "[a]");
        assertThat(storedKeys(primary)).isGreaterThan(1);
        awaitOnlyStored(1);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.0005, 0.002, 0.01, 0.05})
    @Tag("slow")
    void a_flush_completes_through_a_failover(double seconds) {
        fill(1);
        RedisClient client = connect(other).send("FLUSHDB");
        script.seconds(seconds);
        cluster.kill(primary);
        assertThat(replies(client, 1)).containsExactly("OK");
        assertThat(run(other, "INCR " + last)).containsExactly("1");
        cluster.startNode(primary, StoreHealth.INTACT);
        awaitOnlyStored(1);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.002, 0.05, 0.5, 1.5})
    @Tag("slow")
    void a_power_cut_leaves_all_keys_or_none(double seconds) {
        fill(1);
        connect(other).send("FLUSHDB");
        script.seconds(seconds);
        cluster.nodes().forEach(cluster::powerCut);
        cluster.nodes().forEach(node -> cluster.startNode(node, StoreHealth.SUSPECT));
        script.seconds(10);
        awaitOnlyStored(run(other, "EXISTS " + last).contains("1") ? KEYS + 1 : 0);
    }

    @Test
    void a_flush_that_reached_no_replica_is_undone() {
        fill(1);
        cluster.nodes().stream()
                .filter(node -> !node.equals(primary))
                .forEach(node -> script.cut(primary, node));
        connect(primary).send("FLUSHDB");
        script.waitFor("the first deletes", () -> storedKeys(primary) < KEYS);
        cluster.kill(primary);
        script.seconds(10);
        script.heal();
        cluster.startNode(primary, StoreHealth.INTACT);
        awaitOnlyStored(KEYS + 1);
    }

    @Test
    void a_flush_aborts_a_transaction_that_watches_an_existing_key() {
        fill(1);
        assertThat(run(
                        other,
                        "WATCH " + last,
                        "FLUSHDB",
                        "MULTI",
                        "SET a 1",
                        "EXEC",
                        "WATCH " + last + 1,
                        "MULTI",
                        "SET a 1",
                        "EXEC"))
                .containsExactly("OK", "OK", "OK", "QUEUED", "nil", "OK", "OK", "QUEUED", "[OK]");
    }

    @Test
    void caches_and_blocked_readers_are_told_once_and_no_key_expires() {
        fill(1);
        run(other, "CONFIG SET notify-keyspace-events Ex", "XGROUP CREATE stream g $ MKSTREAM");
        RedisClient reader = connect(other).send("XREADGROUP GROUP g c BLOCK 0 STREAMS stream >");
        RedisClient cache =
                connect(other).send("HELLO 3").send("CLIENT TRACKING ON").send("GET " + last);
        RedisClient broadcast =
                connect(other).send("HELLO 3").send("CLIENT TRACKING ON BCAST PREFIX " + tag);
        RedisClient events = connect(other).send("PSUBSCRIBE *");
        script.seconds(1);
        run(other, "FLUSHDB", "GET " + last, "DEL " + last + "1 " + last + 2);
        awaitOnlyStored(0);
        assertThat(replies(reader, 1).get(0)).containsAnyOf("UNBLOCKED", "NOGROUP");
        assertThat(replies(cache, 5).subList(2, 5))
                .containsExactlyInAnyOrder(
                        "99", "[invalidate, [" + last + "]]", "[invalidate, nil]");
        assertThat(replies(broadcast, 3)).endsWith("OK", "[invalidate, nil]");
        assertThat(replies(events, 1)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "0, FLUSHALL",
        "0, FLUSHDB",
        "1, FLUSHDB",
        "1, MULTI;FLUSHDB;EXEC",
        "0, MULTI;FLUSHALL;EXEC"
    })
    void a_tracking_client_of_any_node_is_told_of_a_flush_although_it_has_read_nothing(
            int number, String commands) {
        database = number;
        List<RedisClient> caches = cluster.nodes().stream()
                .map(node -> connect(node).send("HELLO 3").send("CLIENT TRACKING ON"))
                .toList();
        script.seconds(1);

        run(other, commands.split(";", -1));
        script.seconds(1);

        caches.forEach(cache -> assertThat(replies(cache, 3)).endsWith("OK", "[invalidate, nil]"));
    }

    @Test
    void full_disks_can_be_flushed() {
        fill(0);
        cluster.nodes().forEach(node -> cluster.diskFull(node, true));
        assertThat(run(other, "FLUSHDB")).containsExactly("OK");
        awaitOnlyStored(0);
    }

    /** Writes one key for each primary of database 0, and one in database 1. */
    private void fillEveryPrimary() {
        cluster.nodes().forEach(node -> run(other, "SET " + script.keyOf(node) + " v"));
        assertThat(run(other, "DBSIZE", "SELECT 1", "SET a v")).containsExactly("3", "OK", "OK");
        script.seconds(1);
        cluster.nodes().forEach(node -> cluster.disks().of(node).syncAll());
    }

    private String sizesOfBothDatabases() {
        return String.join(" ", run(other, "DBSIZE", "SELECT 1", "DBSIZE"));
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0",
        "1, 0",
        "2, 0",
        "0, 0.008",
        "1, 0.008",
        "2, 0.008",
        "0, 0.03",
        "1, 0.03",
        "2, 0.03"
    })
    @Tag("slow")
    void flushall_is_atomic_if_the_nodes_lose_power_one_after_another(int first, double seconds) {
        fillEveryPrimary();
        connect(other).send("FLUSHALL");
        script.waitFor(
                "the first intent",
                () -> cluster.disks().of(other).findRow(0, PageKeys.intent(0)) != null);
        script.seconds(seconds);
        cluster.powerCut(cluster.nodes().get(first));
        script.seconds(0.05);
        cluster.nodes().stream().filter(SimHost::running).forEach(cluster::powerCut);
        cluster.nodes().forEach(node -> cluster.startNode(node, StoreHealth.SUSPECT));
        script.seconds(10);

        assertThat(sizesOfBothDatabases()).isIn("3 OK 1", "0 OK 0");
        assertThat(script.violations()).isEmpty();
    }

    @Test
    void flushall_is_atomic_if_its_node_reaches_only_some_primaries_and_dies() {
        fillEveryPrimary();
        script.cut(other, primary);
        connect(other).send("FLUSHALL");
        script.seconds(0.1);
        cluster.kill(other);
        script.seconds(5);
        script.heal();
        cluster.startNode(other, StoreHealth.INTACT);
        script.seconds(10);

        assertThat(sizesOfBothDatabases()).isIn("3 OK 1", "0 OK 0");
    }

    @Test
    void a_flush_ends_although_writers_keep_reaching_empty_slots() {
        Iterator<String> keys = script.keys("new").iterator();
        RedisClient client = connect(other).send("FLUSHDB");
        int writers = 0;
        while (client.received().size() < 2) {
            assertThat(++writers).as("writers").isLessThan(script.slotCount());
            connect(primary).send("SET " + keys.next() + " v");
            script.seconds(0.001);
        }
        assertThat(replies(client, 1)).containsExactly("OK");
    }

    @Test
    void a_flush_that_cannot_reach_a_primary_in_time_deletes_nothing() {
        fillEveryPrimary();
        TransactionSchedules nodes = new TransactionSchedules(script);
        cluster.hang(nodes.nodeOfA);
        Reply reply = script.call(
                nodes.manager,
                Request.builder(Verb.DELETE_ALL).option(Option.TIMEOUT, "100ms").build());
        cluster.resume(nodes.nodeOfA);
        script.seconds(5);
        assertThat(reply.toString()).contains("nothing was");
        assertThat(sizesOfBothDatabases()).isEqualTo("3 OK 1");
    }

    @Test
    void the_marks_of_many_slots_wait_for_the_replicas_and_survive_a_failover() {
        SimHost manager = new TransactionSchedules(script).manager;
        script.colocate();
        script.redis(manager, "MSET " + String.join(" v ", script.keys("many", 500)) + " v");
        RedisClient client = script.redis(manager).send("FLUSHDB");
        for (int i = 0; i < 100_000 && client.received().isEmpty(); i++) {
            script.seconds(0.0001);
        }
        assertThat(client.received()).containsExactly("OK");
        cluster.nodes().stream()
                .filter(node -> !node.equals(manager))
                .forEach(node -> script.cut(manager, node));
        script.seconds(0.1);
        assertThat(script.call(manager, Request.of(Verb.STATS)).items())
                .filteredOn(item -> item.word(0).equals("slots-locked"))
                .singleElement()
                .matches(item -> !item.word(1).equals("0"));
        cluster.kill(manager);
        script.heal();
        cluster.startNode(manager, StoreHealth.INTACT);
        script.seconds(10);
        awaitOnlyStored(0);
    }

    @Test
    void flushdb_leaves_the_other_databases() {
        fillEveryPrimary();
        assertThat(run(other, "FLUSHDB")).containsExactly("OK");
        assertThat(sizesOfBothDatabases()).isEqualTo("0 OK 1");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 15})
    void a_transaction_flushes_without_reading_the_keys_and_keeps_its_later_writes(int number) {
        fill(number);
        assertThat(run(
                        other,
                        "MULTI",
                        "RPUSH " + tag + " early",
                        "SET " + tag + "new early",
                        "FLUSHDB",
                        "INCR " + last,
                        "RPUSH " + tag + " late",
                        "DBSIZE",
                        "KEYS *",
                        "EXEC",
                        "GET " + last))
                .endsWith("[101, OK, OK, 1, 1, 2, " + List.of(tag, last) + "]", "1");
        assertThat(storedKeys(primary)).isGreaterThan(2);
        awaitOnlyStored(2);
    }

    @Test
    void a_script_sees_no_key_that_another_client_writes_after_its_flush() {
        String key = script.keyOf(primary);
        // Each listing of another database takes a round trip.
        String slowScript =
                "redis.call('flushdb') for i = 1, 50 do redis.call('select', 1 + i % 2) redis.call('keys', '*') end"
                        + " redis.call('select', 0) return redis.call('exists', ARGV[1])";
        RedisClient client = connect(other).send("EVAL", slowScript, "1", script.keyOf(other), key);
        script.seconds(0.07);
        assertThat(run(primary, "SET " + key + " v")).containsExactly("OK");
        assertThat(client.received()).hasSize(1);

        assertThat(replies(client, 1)).containsExactly("0");
    }

    @Test
    void many_clients_can_count_at_once() {
        fill(0);
        List<RedisClient> clients =
                Stream.generate(() -> connect(other)).limit(20).toList();
        clients.forEach(client -> Collections.nCopies(32, "DBSIZE").forEach(client::send));
        clients.forEach(
                client -> assertThat(replies(client, 32)).containsOnly(Integer.toString(KEYS + 1)));
    }
}
