package io.ringkv.simulation.scenario.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.cluster.PageAudit;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.scenario.rules.CollectionSchedules;
import io.ringkv.simulation.scenario.rules.TransactionSchedules;
import io.ringkv.simulation.settings.ClusterSettings;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Operations that take many log entries are atomic, and leave no page behind, wherever a fault hits them. */
@Tag("thorough")
class LargeOperationScenarioTest {

    private static final int KEYS = 700;
    private static final String INCREMENT =
            "for i = 1, " + KEYS + " do redis.call('INCR', KEYS[i % #KEYS + 1] .. i) end return 1";

    private final Script script =
            new Script(Script.withSlots(Rules.ALL, ClusterSettings.SLOTS_MIN));
    private final TransactionSchedules nodes = new TransactionSchedules(script);
    private final SimCluster cluster = script.cluster();
    private final String a = "{" + nodes.a + "}";
    private final String b = "{" + nodes.b + "}";

    enum Fault {
        PRIMARY,
        MANAGER,
        POWER
    }

    @AfterEach
    void noPageIsLeakedOrLost() {
        script.waitFor(
                "the collection of garbage", () -> PageAudit.problems(cluster).isEmpty());
        assertThat(script.broken()).isEmpty();
    }

    private static String[] words(int count, IntFunction<String> word) {
        return IntStream.rangeClosed(1, count).mapToObj(word).toArray(String[]::new);
    }

    private Set<String> distinctValues(RedisClient client, String... keys) {
        client.received().clear();
        return new TreeSet<>(List.of(nodes.replyOf(client.send("MGET", keys))
                .replaceAll("[\\[\\]]", "")
                .split(", ")));
    }

    /** Returns once the slot of b has this many more records on its primary, or the rest of the operation has fewer. */
    private void runFor(long records) {
        int slot = Slots.of(nodes.b.getBytes(StandardCharsets.UTF_8));
        long end = cluster.core(nodes.nodeOfB).position(slot) + records;
        for (int i = 0; i < 20_000 && cluster.core(nodes.nodeOfB).position(slot) < end; i++) {
            script.seconds(0.0002);
        }
    }

    private void recoverFrom(Fault fault) {
        List<SimHost> victims = switch (fault) {
            case PRIMARY -> List.of(nodes.nodeOfB);
            case MANAGER -> List.of(nodes.manager);
            case POWER -> cluster.nodes();
        };
        List<StoreHealth> healths = victims.stream().map(cluster::powerCut).toList();
        script.seconds(fault == Fault.POWER ? 1 : 8);
        for (int i = 0; i < victims.size(); i++) {
            cluster.startNode(victims.get(i), healths.get(i));
        }
        script.waitFor(
                "the old placement",
                () -> cluster.nodes().stream()
                        .allMatch(node ->
                                script.serves(node) && script.isPrimaryOfAllPreferredSlots(node)));
        script.waitFor(
                "the collection of garbage", () -> PageAudit.problems(cluster).isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"PRIMARY, 1", "POWER, 1", "PRIMARY, 2", "MANAGER, 2", "POWER, 2"})
    void many_keys_are_written_whole_or_not_at_all(Fault fault, int slots) {
        String[] keys = words(KEYS, i -> (i % slots == 0 ? b : a) + i);
        int acknowledged = 0;
        // The faults hit the staging, the commit, and the application of the rows.
        for (int records : List.of(KEYS / slots / 2, KEYS / slots + 2, 3 * KEYS / slots)) {
            RedisClient client =
                    script.redis(nodes.nodeOfA).send("EVAL", INCREMENT, "" + slots, b, a);
            runFor(records);
            recoverFrom(fault);

            Set<String> values = distinctValues(script.redis(nodes.nodeOfA), keys);
            assertThat(values).hasSize(1);
            if (fault != Fault.POWER) {
                assertThat(client.received()).containsExactly("1");
                assertThat(values).containsExactly("" + ++acknowledged);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_collection_moves_to_another_slot_whole_or_not_at_all(Fault fault) {
        String[] elements = words(2_000, i -> "" + i);
        for (int records : List.of(50, 1_000)) {
            script.redis(nodes.manager, "DEL " + a + " " + b);
            script.redis(nodes.manager, "RPUSH " + a, elements);
            // A cross-slot transaction syncs the list, which a power cut would otherwise take.
            script.redis(nodes.manager, "MSETNX " + a + records + " 1 " + b + records + " 1");
            script.redis(nodes.nodeOfA).send("RENAME " + a + " " + b);
            runFor(records);
            recoverFrom(fault);

            assertThat(Stream.of(a, b)
                            .map(key -> script.redis(nodes.manager, "LRANGE " + key + " 0 -1")))
                    .containsExactlyInAnyOrder("[]", Arrays.toString(elements));
        }
    }

    @Test
    void a_replica_and_a_count_see_no_part_of_an_operation() {
        RedisClient reader = script.redis(nodes.nodeOfA).send("READONLY");
        RedisClient counter = script.redis(nodes.nodeOfA);
        script.redis(nodes.manager).send("EVAL", INCREMENT, "1", b);
        runFor(2L * KEYS);
        cluster.hang(nodes.nodeOfB);
        script.seconds(0.05);
        reader.send("EXISTS " + b + "1 " + b + KEYS);
        counter.send("DBSIZE");
        script.seconds(0.05);
        cluster.resume(nodes.nodeOfB);
        script.seconds(1);

        assertThat(reader.received()).containsExactly("OK", "2");
        assertThat(counter.received()).containsExactly("" + KEYS);
    }

    @Test
    void a_connection_may_be_silent_while_a_large_request_is_on_its_way() {
        cluster.hang(nodes.nodeOfB);
        RedisClient client = script.redis(nodes.nodeOfA).send("EXISTS", words(20_000, i -> b + i));
        script.seconds(2.3);
        cluster.resume(nodes.nodeOfB);

        assertThat(nodes.replyOf(client)).isEqualTo("0");
        assertThat(script.logged())
                .filteredOn(event -> event.contains("reconnecting to " + nodes.nodeOfB.name()))
                .as("only the third node reconnects")
                .hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, KEYS})
    void a_full_store_runs_scripts_that_need_no_space(int count) {
        String loop = "for i = 1, " + count
                + " do redis.call(ARGV[1], KEYS[1] .. i, unpack(ARGV, 2)) end return 1";
        script.redis(nodes.nodeOfA, "EVAL", loop, "1", b, "RPUSH", "x", "y");
        cluster.nodes().forEach(node -> cluster.diskFull(node, true));

        assertThat(script.redis(nodes.nodeOfA, "EVAL", loop, "1", b, "RPUSH", "z"))
                .startsWith("OOM");
        assertThat(script.redis(nodes.nodeOfA, "EVAL", loop, "1", b, "SET", "z"))
                .startsWith("OOM");
        assertThat(script.redis(nodes.nodeOfA, "EVAL", loop, "1", b, "LPOP")).isEqualTo("1");
        assertThat(script.redis(nodes.nodeOfA, "LRANGE " + b + count + " 0 -1")).isEqualTo("[y]");
        assertThat(script.redis(nodes.nodeOfA, "EVAL", loop, "1", b, "DEL")).isEqualTo("1");
        assertThat(script.redis(nodes.nodeOfA, "DBSIZE")).isEqualTo("0");
    }

    @Test
    void a_read_deletes_its_expired_keys_over_many_turns() {
        int count = 5_000;
        int slot = Slots.of(nodes.b.getBytes(StandardCharsets.UTF_8));
        List<Long> positions = new ArrayList<>();
        nodes.nodeOfB.onTurnEnd(
                actor -> positions.add(cluster.core(nodes.nodeOfB).position(slot)));

        RedisClient client = script.redis(nodes.nodeOfB)
                .send(
                        "EVAL",
                        "for i = 1, ARGV[1] do redis.call('PSETEX', KEYS[1] .. i, 1, i) end return 1",
                        "1",
                        b,
                        "" + count)
                .send("EXISTS", words(count, i -> b + i));
        script.waitFor("the replies", () -> client.received().size() == 2);

        assertThat(client.received()).containsExactly("1", "0");
        assertThat(IntStream.range(1, positions.size())
                        .mapToLong(i -> positions.get(i) - positions.get(i - 1))
                        .max()
                        .orElseThrow())
                .as("records in one turn")
                .isLessThan(count / 10);
    }

    @Test
    void a_transaction_has_more_commands_than_fit_into_a_turn() {
        RedisClient client = script.redis(nodes.nodeOfA).send("MULTI");
        IntStream.range(0, 5_000).forEach(i -> client.send("INCR " + (i % 2 == 0 ? a : b)));
        client.send("EXEC");
        script.waitFor("the reply", () -> client.received().size() == 5_002);

        assertThat(client.received().get(5_001)).startsWith("[1, 1, 2, 2").endsWith("2500, 2500]");
    }

    @Test
    void a_verb_reports_its_version_although_pages_were_staged_before_it() {
        Request put = Request.builder(Verb.PUT)
                .argument(b + "text")
                .value(new byte[1])
                .build();

        Reply reply = script.call(
                nodes.nodeOfB,
                Request.builder(Verb.BATCH)
                        .parts(List.of(CollectionSchedules.call("SADD " + b, 5_000), put))
                        .build());

        assertThat(reply.items().get(1).field("v"))
                .isNotNull()
                .isEqualTo(script.call(nodes.nodeOfB, Request.of(Verb.GET, put.key(), null))
                        .field("v"));
    }

    @Test
    void a_script_that_searches_for_the_first_existing_key_ends() {
        script.redis(nodes.manager, "SET " + b + "100 found");

        assertThat(script.redis(
                        nodes.manager,
                        "EVAL",
                        "local i = 1 while not redis.call('GET', KEYS[2] .. i) do i = i + 1 end return i",
                        "2",
                        a,
                        b))
                .isEqualTo("100");
    }
}
