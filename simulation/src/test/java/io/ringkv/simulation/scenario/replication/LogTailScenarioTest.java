package io.ringkv.simulation.scenario.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.port.RowSpace;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The work of catching up depends on what a replica has missed, and not on the size of the slot (rule B1). */
@Tag("thorough")
class LogTailScenarioTest extends Scenario {
    private static final int KEYS = 2_000;
    private static final int FEW_ROWS = KEYS / 4;
    private static final String VALUE = "v".repeat(100);
    private static final long SLOT_BYTES = (long) KEYS * VALUE.length();

    private final SimHost first = replicas.get(0);
    private final SimHost second = replicas.get(1);
    private final SimHost third = replicas.get(2);

    private static String key(Object name) {
        return "{" + KEY + "}" + name;
    }

    private static Request putOf(String key) {
        return Request.of(
                Verb.PUT,
                key.getBytes(StandardCharsets.UTF_8),
                VALUE.getBytes(StandardCharsets.UTF_8));
    }

    @BeforeEach
    void manyKeysInOneSlot() {

        write(KEYS, i -> putOf(key(i)));
        awaitSync();
    }

    private void write(int count, IntFunction<Request> requests) {
        Script.Connection client = script.connect(script.primaryOf(KEY));
        for (int i = 0; i < count; i++) {
            client.send(requests.apply(i));
            script.seconds(0.0002);
        }
        script.waitFor("the replies", () -> client.replies.size() == count);
        assertThat(client.replies).allMatch(Reply::isOk);
    }

    private void writeSome(int count) {
        write(count, i -> putOf(key(i * 61)));
    }

    /** The tail has 512 KiB. */
    private void overflowTail() {
        write(600, i -> putOf(key("x".repeat(1_000))));
    }

    private void awaitSync() {
        script.waitFor(
                "all replicas to be in sync",
                () -> script.cluster().replicas().firstOutOfSyncSlot() < 0);
    }

    private void failOver(SimHost primary) {
        script.cluster().kill(primary);
        awaitSuccessorOf(primary);
    }

    private void awaitSuccessorOf(SimHost primary) {
        script.waitFor(
                "a new primary to serve",
                () -> script.primaryOf(KEY) != primary && script.serves(script.primaryOf(KEY)));
    }

    private void restart(SimHost node) {
        script.heal();
        script.cluster().startNode(node, StoreHealth.INTACT);
        awaitSync();
    }

    private long rowsRead(Runnable action, SimHost... nodes) {
        LongSupplier total = () -> Stream.of(nodes)
                .mapToLong(node -> script.cluster().disks().of(node).rowsRead())
                .sum();
        long before = total.getAsLong();
        action.run();
        return total.getAsLong() - before;
    }

    private void assertSameRows(SimHost one, SimHost other) {
        for (RowSpace space : List.of(RowSpace.DATA, RowSpace.REQUEST, RowSpace.TOMBSTONE)) {
            assertThat(script.cluster().disks().rows(one, space))
                    .isEqualTo(script.cluster().disks().rows(other, space));
        }
        assertThat(script.stat(one, "memory-scans") + script.stat(other, "memory-scans"))
                .isZero();
    }

    /** The primary overwrites, deletes and creates keys, and no replica hears of it. */
    private void writeUnreplicated() {
        script.cut(first, second);
        script.cut(first, third);
        Script.Connection client = script.connect(first);
        for (int i = 0; i < 20; i++) {
            client.send(putOf(key(i * 97)));
        }
        client.send(Request.builder(Verb.DELETE).argument(key(5)).build());
        Stream.of("!first", "5 between", "~last").forEach(name -> client.send(putOf(key(name))));
        script.seconds(0.02);
        // Its node would otherwise retry them.
        client.close();
    }

    /** A chunk has 16 keys. */
    @ParameterizedTest
    @CsvSource({"1, 5", "2, 5", "1, 50", "2, 50"})
    void a_failover_reads_only_what_a_replica_has_missed(int behind, int missed) {
        script.cut(first, replicas.get(behind));
        writeSome(missed);
        assertThat(rowsRead(() -> failOver(first), second, third))
                .isBetween((long) missed, (long) FEW_ROWS);
        assertThat(script.primaryOf(KEY)).isSameAs(second);
        assertSameRows(second, third);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void a_failover_scans_if_the_tail_is_too_short(int behind) {
        script.cut(first, replicas.get(behind));
        writeSome(5);
        overflowTail();
        assertThat(rowsRead(() -> failOver(first), second, third))
                .isBetween((long) KEYS, 2L * KEYS);
        assertThat(script.stat(replicas.get(3 - behind), "log-tail-misses")).isOne();
        assertSameRows(second, third);
    }

    @Test
    void a_failover_reads_only_the_changed_pages_of_a_collection() {
        for (int from = 0; from < KEYS; from += 100) {
            String[] members = IntStream.range(from, from + 100)
                    .mapToObj(i -> i + VALUE)
                    .toArray(String[]::new);
            assertThat(script.redis(first, "SADD " + key("set"), members)).contains("100");
        }
        script.cut(first, third);
        script.redis(first, "SADD " + key("set") + " new");
        assertThat(rowsRead(() -> failOver(first), second, third)).isBetween(2L, (long) FEW_ROWS);
        assertSameRows(second, third);
    }

    @Test
    void a_failover_skips_the_request_ids_of_other_keys() {
        long session = script.session();
        write(
                KEYS / 2,
                i -> Request.builder(Verb.PUT)
                        .argument(key(i))
                        .value(new byte[1])
                        .option(Option.REQUEST_ID, session + "-a-" + (i + 1))
                        .build());
        write(KEYS / 2, i -> putOf(key(i)));
        assertThat(script.cluster().disks().rows(first, RowSpace.REQUEST)).hasSize(KEYS / 2);
        script.cut(first, third);
        writeSome(3);
        assertThat(rowsRead(() -> failOver(first), second, third)).isLessThan(FEW_ROWS);
        assertSameRows(second, third);
    }

    @Test
    void keys_that_are_written_during_a_transfer_are_part_of_it() {
        script.cluster().kill(third);
        writeSome(100);
        script.cluster().startNode(third, StoreHealth.INTACT);
        long read = rowsRead(() -> write(10_000, i -> putOf(key(i % 20 == 0 ? i : 0))), third);
        assertThat(script.stat(first, "copies-sent")).isOne();
        assertThat(script.stat(first, "log-tail-misses")).isZero();
        assertThat(read).isLessThan(KEYS);
        assertSameRows(first, third);
    }

    @Test
    void an_isolated_primary_drops_its_unreplicated_writes_without_a_scan() {
        writeUnreplicated();
        script.cluster()
                .coordinators()
                .all()
                .forEach(coordinator -> script.cut(first, coordinator));
        awaitSuccessorOf(first);
        writeSome(5);
        script.heal();
        assertThat(rowsRead(this::awaitSync, first, second, third)).isLessThan(FEW_ROWS);
        assertThat(script.stat(first, "leftovers-dropped")).isEqualTo(3);
        assertSameRows(first, third);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_killed_primary_drops_its_unreplicated_writes_without_a_full_sync(boolean overflows) {
        writeUnreplicated();
        failOver(first);
        writeSome(5);
        if (overflows) {
            overflowTail();
        }
        assertThat(rowsRead(() -> restart(first), second) > FEW_ROWS).isEqualTo(overflows);
        assertThat(script.stat(second, "copy-bytes-sent")).isLessThan(SLOT_BYTES / 10);
        assertThat(script.stat(first, "leftovers-dropped")).isEqualTo(3);
        assertSameRows(first, third);
    }

    /** The third node is down while the role goes to the second, and back to the first. */
    private void missTwoTerms() {
        script.cluster().kill(third);
        writeSome(5);
        script.cluster().core(first).diskFull(true);
        awaitSuccessorOf(first);
        writeSome(10);
        script.cluster().core(first).diskFull(false);
        awaitSuccessorOf(second);
        writeSome(20);
    }

    @Test
    void the_tail_reaches_back_over_several_terms() {
        missTwoTerms();
        assertThat(rowsRead(() -> restart(third), first, second, third)).isLessThan(FEW_ROWS);
        assertSameRows(first, third);
    }

    @Test
    void a_replica_whose_term_has_left_the_tail_gets_the_whole_slot() {
        missTwoTerms();
        overflowTail();
        restart(third);
        assertThat(script.stat(first, "copy-bytes-sent")).isGreaterThan(SLOT_BYTES);
        assertSameRows(first, third);
    }
}
