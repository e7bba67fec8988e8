package io.ringkv.simulation.scenario.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.config.Rules;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.cluster.PageAudit;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.settings.ClusterSettings;
import io.ringkv.simulation.world.SimDisk;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Verbs, single commands and runs are evaluated in the same way, and the writes of several clients may share that evaluation. */
@Tag("thorough")
class OneEvaluationScenarioTest {
    private static final String KEY = Scenario.KEY;
    private static final int CLIENTS = 6;
    private static final int DEPTH = 5;

    private final Script script =
            new Script(Script.withSlots(Rules.ALL, ClusterSettings.SLOTS_MIN));
    private final SimHost primary;
    private final List<SimHost> replicas;

    OneEvaluationScenarioTest() {
        script.colocate();
        primary = script.primaryOf(KEY);
        replicas =
                script.replicasOf(KEY).stream().filter(node -> node != primary).toList();
    }

    @AfterEach
    void noInvariantIsBroken() {
        script.heal();
        script.seconds(5);
        assertThat(PageAudit.problems(script.cluster())).isEmpty();
        assertThat(script.broken()).isEmpty();
    }

    private List<RedisClient> connectToPrimary() {
        List<RedisClient> clients = Stream.generate(
                        () -> script.redis(primary).send("EXISTS " + KEY))
                .limit(CLIENTS)
                .toList();
        awaitReplies(clients, 1);
        clients.forEach(client -> client.received().clear());
        return clients;
    }

    private void awaitReplies(List<RedisClient> clients, int count) {
        script.waitFor(
                "the replies",
                () -> clients.stream().allMatch(client -> client.received().size() == count));
    }

    private void inOneTurn(Runnable sends) {
        primary.pause();
        sends.run();
        script.seconds(0.01);
        primary.resume();
    }

    private static List<Integer> numbersOf(RedisClient client) {
        return client.received().stream().map(Integer::valueOf).toList();
    }

    /** Without its acknowledgements, the primary cannot tell whether the replicas have the writes. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_primary_that_is_deposed_with_replies_in_its_buffers_applies_each_write_once(
            boolean replicasHaveWrites) {
        List<RedisClient> clients = connectToPrimary();
        script.withholdViews(primary, true);
        script.cut(primary, script.cluster().coordinators().first());
        for (SimHost replica : replicas) {
            script.cutOneWay(replica, primary);
            if (!replicasHaveWrites) {
                script.cutOneWay(primary, replica);
            }
        }
        inOneTurn(() -> clients.forEach(
                client -> client.pipeline(Collections.nCopies(DEPTH, "INCR " + KEY))));
        script.waitFor("another primary", () -> script.primaryOf(KEY) != primary);
        assertThat(clients).allMatch(client -> client.received().isEmpty());

        script.heal();
        script.withholdViews(primary, false);
        awaitReplies(clients, DEPTH);

        assertThat(clients).allSatisfy(client -> assertThat(numbersOf(client)).isSorted());
        assertThat(clients.stream().flatMap(client -> numbersOf(client).stream()))
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.rangeClosed(1, CLIENTS * DEPTH).boxed().toList());
        assertThat(script.redis(replicas.get(0), "GET " + KEY))
                .isEqualTo(Integer.toString(CLIENTS * DEPTH));
    }

    @Test
    void a_failed_command_of_one_client_leaves_the_writes_of_the_others_whole() {
        script.redis(primary, "ZADD " + KEY + " inf top");
        List<RedisClient> clients = connectToPrimary();

        inOneTurn(() -> {
            for (int i = 0; i < CLIENTS; i++) {
                clients.get(i)
                        .send(
                                i == CLIENTS / 2
                                        ? "ZINCRBY " + KEY + " -inf top"
                                        : "ZADD " + KEY + " " + i + " m" + i);
                script.seconds(0.001);
            }
        });
        awaitReplies(clients, 1);

        assertThat(clients.stream().map(client -> client.received().get(0)))
                .containsExactly(
                        "1", "1", "1", "ERR resulting score is not a number (NaN)", "1", "1");
        assertThat(script.redis(replicas.get(0), "ZRANGE " + KEY + " 0 -1"))
                .isEqualTo("[m0, m1, m2, m4, m5, top]");
    }

    @Test
    void hits_and_misses_are_counted_once_however_a_read_is_sent() {
        String missing = "{" + KEY + "}missing";
        script.redis(primary, "SET " + KEY + " text");
        RedisClient client = connectToPrimary().get(0);
        long hits = script.stat(primary, "hits");
        long misses = script.stat(primary, "misses");

        script.redis(primary, "MGET " + KEY + " " + missing);
        script.get(primary, KEY);
        // The error splits the run, whose reads are then repeated.
        client.pipeline(List.of("GET " + KEY, "GET " + missing, "LPUSH " + KEY + " element"));
        awaitReplies(List.of(client), 3);

        assertThat(script.stat(primary, "hits") - hits).isEqualTo(3);
        assertThat(script.stat(primary, "misses") - misses).isEqualTo(2);
    }

    @Test
    void a_script_that_asks_for_the_idle_time_of_a_key_does_not_reset_it() {
        String other = "{" + KEY + "}other";
        script.redis(primary, "SET " + other + " text");
        script.seconds(30);
        String idleTime = "return redis.call('OBJECT', 'IDLETIME', KEYS[2])";

        assertThat(Long.valueOf(script.redis(primary, "EVAL", idleTime, "2", KEY, other)))
                .isPositive();
        script.redis(primary, "EVAL", "return redis.call('GET', KEYS[2])", "2", KEY, other);
        assertThat(script.redis(primary, "EVAL", idleTime, "2", KEY, other)).isEqualTo("0");
    }

    @Test
    void a_command_that_reads_many_keys_of_one_slot_from_disk_ends_its_time_slice() {
        List<String> keys =
                IntStream.range(0, 12_000).mapToObj(i -> "{" + KEY + "}" + i).toList();
        script.redis(primary, "MSET " + String.join(" 1 ", keys) + " 1");
        script.seconds(5);
        script.cluster().nodes().forEach(script.cluster()::kill);
        script.cluster()
                .nodes()
                .forEach(node -> script.cluster().startNode(node, StoreHealth.INTACT));
        script.seconds(30);
        SimHost restarted = script.primaryOf(KEY);
        SimDisk disk = script.cluster().disks().of(restarted);
        long before = disk.rowsRead();
        List<Long> readAfterTurns = new ArrayList<>();
        restarted.onTurnEnd(actor -> readAfterTurns.add(disk.rowsRead() - before));

        assertThat(script.redis(restarted, "EXISTS " + String.join(" ", keys))).isEqualTo("12000");

        assertThat(readAfterTurns.stream()
                        .filter(rows -> rows > 1_000)
                        .findFirst()
                        .orElseThrow())
                .isLessThan(8_000);
    }

    @Test
    void a_verb_that_sets_an_expiry_in_the_past_gives_its_retry_the_same_reply() {
        script.redis(primary, "SET " + KEY + " text");
        Request expire = Request.builder(Verb.EXPIRE)
                .argument(KEY)
                .option(Option.UNTIL, 1)
                .option(Option.REQUEST_ID, script.session() + "-a-1")
                .build();

        Reply first = script.call(primary, expire);
        Reply retry = script.call(primary, expire);

        assertThat(first.field("v")).isNotNull().isEqualTo(retry.field("v"));
        assertThat(retry.field("existed")).isNull();
        assertThat(script.redis(primary, "GET " + KEY)).isEqualTo("nil");
    }
}
