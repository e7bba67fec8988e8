package io.ringkv.simulation.scenario.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.settings.CrossSlot;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.cluster.PageAudit;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.scenario.rules.TransactionSchedules;
import io.ringkv.simulation.settings.ClusterSettings;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Transactions whose keys have different primaries. */
@Tag("slow")
class TransactionScenarioTest {
    private final Script script =
            new Script(Script.withSlots(Rules.ALL, ClusterSettings.SLOTS_MIN));
    private final TransactionSchedules cluster = new TransactionSchedules(script);
    private final SimHost manager = cluster.manager;
    private final String a = cluster.a;
    private final String b = cluster.b;

    @AfterEach
    void noIntentOrPageIsLeft() {
        script.heal();
        script.cluster().nodes().stream()
                .filter(node -> !node.running())
                .forEach(node -> script.cluster().startNode(node, StoreHealth.INTACT));
        script.seconds(10);
        assertThat(PageAudit.problems(script.cluster())).isEmpty();
        assertThat(script.broken()).isEmpty();
    }

    /** Sends the commands one after the other, with $a and $b for the keys. */
    private List<String> run(String... commands) {
        RedisClient client = script.redis(cluster.nodeOfA);
        for (String command : commands) {
            client.send(command.replace("$a", a).replace("$b", b));

            int expected = client.received().size() + 1;
            script.waitFor("the reply to " + command, () -> client.received().size() == expected);
        }
        return client.received();
    }

    private static String numbers(int count) {
        return IntStream.range(0, count)
                .mapToObj(Integer::toString)
                .collect(Collectors.joining(" "));
    }

    @Test
    void a_transaction_sees_its_own_writes_in_all_slots() {
        assertThat(run("MULTI", "MSET $a 1 $b 2", "INCR $b", "RENAME $b $a", "MGET $a $b", "EXEC"))
                .endsWith("[OK, 3, OK, [3, nil]]");
        assertThat(run(
                        "MSETNX $a 1 $b 2",
                        "EXISTS $b",
                        "COPY $a $b",
                        "BITOP XOR $a $a $b",
                        "BITCOUNT $a"))
                .containsExactly("0", "0", "1", "1", "0");
    }

    @Test
    void a_retry_that_a_full_store_refuses_is_known_to_have_failed() {
        script.cut(cluster.nodeOfA, manager);
        RedisClient client = script.redis(cluster.nodeOfA).send("MSETNX " + a + " 1 " + b + " 2");
        script.seconds(0.1);
        List<SimHost> survivors = List.of(cluster.nodeOfA, cluster.nodeOfB);
        survivors.forEach(node -> script.cluster().core(node).diskFull(true));
        script.cluster().kill(manager);
        script.heal();
        String reply = cluster.replyOf(client);
        survivors.forEach(node -> script.cluster().core(node).diskFull(false));

        assertThat(reply).startsWith("OOM");
        assertThat(run("EXISTS $a $b")).containsExactly("0");
    }

    @Test
    void a_watched_key_of_another_slot_guards_the_transaction() {
        RedisClient client = script.redis(cluster.nodeOfA).send("WATCH " + b);
        cluster.replyOf(client);
        run("SET $b changed");
        client.send("MULTI").send("SET " + a + " 1").send("EXEC");
        script.waitFor("the replies", () -> client.received().size() == 4);

        assertThat(client.received()).endsWith("nil");
        assertThat(run("GET $a", "WATCH $b", "MULTI", "SET $a 1", "EXEC"))
                .startsWith("nil")
                .endsWith("[OK]");
    }

    @Test
    void repeated_reads_of_several_slots_keep_their_place_in_a_pipeline() {
        script.set(CrossSlot.RELAXED);
        assertThat(cluster.aroundATransfer(
                        "MGET $a $b",
                        "EXISTS $a $b",
                        "MGET",
                        "SET $a 7",
                        "MGET $b $a",
                        "DEL $b",
                        "EXISTS $a $b"))
                .containsExactly(
                        "[-1, 1]",
                        "2",
                        "ERR wrong number of arguments for 'mget' command",
                        "OK",
                        "[1, 7]",
                        "1",
                        "1");
    }

    @Test
    void a_busy_key_starves_neither_its_writer_nor_transactions() {
        RedisClient writer = script.redis(cluster.nodeOfB);
        RedisClient transfers = script.redis(manager);
        for (int i = 0; i < 500; i++) {
            writer.send("INCRBY " + b + " 0");
            cluster.transfer(transfers);
            script.seconds(0.001);
        }

        assertThat(writer.received()).hasSizeGreaterThan(400);
        assertThat(transfers.received()).hasSizeGreaterThan(400).startsWith("1", "2");
    }

    @Test
    void a_collection_takes_its_pages_along() {
        run("RPUSH $a " + numbers(600), "SADD $b " + numbers(300));

        assertThat(run(
                        "RENAME $a $b",
                        "EXISTS $a",
                        "LMOVE $b $a LEFT LEFT",
                        "LLEN $b",
                        "LINDEX $b 300"))
                .containsExactly("OK", "0", "0", "599", "301");
        assertThat(run(
                        "MOVE $b 15",
                        "EXISTS $b",
                        "SELECT 15",
                        "COPY $b $a DB 3",
                        "SELECT 3",
                        "LINDEX $a -1"))
                .containsExactly("1", "0", "OK", "1", "OK", "599");
    }

    @Test
    void sets_of_several_slots_are_combined() {
        run("SADD $a " + numbers(300), "SADD $b 7 x");

        assertThat(run(
                        "SINTER $a $b",
                        "SMOVE $b $a x",
                        "SUNIONSTORE $b $a $b",
                        "ZUNIONSTORE $a 2 $a $b"))
                .containsExactly("[7]", "1", "301", "301");
    }

    @Test
    void a_blocked_move_wakes_up_for_a_transaction_and_crosses_slots_itself() {
        RedisClient blocked = script.redis(manager).send("BLMOVE " + a + " " + b + " LEFT LEFT 0");
        script.seconds(0.5);

        run("RPUSH $b job", "LMOVE $b $a LEFT LEFT");

        assertThat(cluster.replyOf(blocked)).isEqualTo("job");
        assertThat(run("LLEN $a", "LRANGE $b 0 -1")).containsExactly("0", "[job]");
    }

    @Test
    void a_pipeline_keeps_its_order_around_a_script_with_undeclared_keys() {
        String append = "return redis.call('APPEND', ARGV[1], 'x')";
        RedisClient client =
                script.redis(manager).send("EVAL", append, "1", a, b).send("GET " + b);
        script.waitFor("the replies", () -> client.received().size() == 2);

        assertThat(client.received()).containsExactly("1", "x");
    }

    @Test
    void a_script_that_leaves_its_slot_only_sometimes_is_not_overtaken_in_that_slot() {
        String copy = "redis.call('SET', ARGV[1], redis.call('INCR', KEYS[1]))";
        RedisClient client = script.redis(manager).send("EVAL", copy, "1", a, "{" + a + "}other");
        cluster.replyOf(client);
        client.send("EVAL", copy, "1", a, b).send("INCRBY " + a + " 10");
        script.waitFor("the replies", () -> client.received().size() == 3);

        assertThat(run("GET $a", "GET $b")).containsExactly("12", "2");
    }

    @Test
    void messages_and_notifications_follow_the_commit() {
        run("CONFIG SET notify-keyspace-events Eg");
        RedisClient subscriber = script.redis(manager).send("SUBSCRIBE news __keyevent@0__:del");
        script.waitFor("the subscriptions", () -> subscriber.received().size() == 2);
        run("SET $b 1");

        script.redis(
                manager,
                "EVAL",
                "redis.call('DEL', KEYS[2]) redis.call('PUBLISH', 'news', 'done')",
                "2",
                a,
                b);

        script.waitFor("the messages", () -> subscriber.received().size() == 4);
        assertThat(subscriber.received())
                .contains("[message, news, done]", "[message, __keyevent@0__:del, " + b + "]");
    }

    @Test
    void a_manager_that_dies_with_the_notifications_of_a_commit_disconnects_nobody() {
        run("CONFIG SET notify-keyspace-events E$");
        RedisClient subscriber =
                script.redis(cluster.nodeOfA).send("SUBSCRIBE news __keyevent@0__:set");
        script.waitFor("the subscriptions", () -> subscriber.received().size() == 2);
        RedisClient writer = script.redis(cluster.nodeOfA).send("MULTI");
        writer.send("SET " + a + " 1").send("SET " + b + " 1").send("EXEC");

        script.killAfter(manager, sent -> sent.verb() == Verb.MESSAGES);

        script.waitFor("the commit", () -> writer.received().contains("[OK, OK]"));
        assertThat(run("MGET $a $b", "PUBLISH news after")).containsExactly("[1, 1]", "1");
        script.seconds(1);
        assertThat(subscriber.received())
                .endsWith("[message, news, after]")
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7})
    void a_manager_that_hands_off_its_role_loses_no_notification_unnoticed(int delayMillis) {
        run("CONFIG SET notify-keyspace-events E$");
        RedisClient subscriber = script.redis(cluster.nodeOfA).send("SUBSCRIBE __keyevent@0__:set");
        script.waitFor("the subscription", () -> subscriber.received().size() == 1);
        RedisClient writer = script.redis(cluster.nodeOfA);
        int writes = 500;
        for (int i = 0; i < writes; i++) {
            writer.send("MSETEX 2 " + a + " 1 " + b + " 1");
            script.seconds(0.001);
            if (i == 10 + delayMillis) {
                script.cluster().stop(manager);
            }
        }

        script.waitFor("the replies", () -> writer.received().size() == writes);
        script.seconds(1);
        assertThat(manager.running()).isFalse();
        assertThat(subscriber.received())
                .satisfiesAnyOf(
                        all -> assertThat(all.size()).isEqualTo(1 + 2 * writes),
                        some -> assertThat(some.get(some.size() - 1)).isEqualTo("closed"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 40, 150})
    void pipelined_transfers_happen_once_and_in_order_when_the_manager_dies(int repliesBefore) {
        RedisClient client = script.redis(cluster.nodeOfA);
        int sent = 0;
        while (client.received().size() < repliesBefore) {
            cluster.transfer(client);
            sent++;
            script.seconds(0.001);
        }
        script.cluster().kill(manager);
        int total = sent;
        script.waitFor("the replies", () -> client.received().size() == total);

        assertThat(client.received())
                .isEqualTo(IntStream.rangeClosed(1, total)
                        .mapToObj(Integer::toString)
                        .toList());
        assertThat(run("GET $a")).containsExactly("-" + total);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.002, 0.004, 0.008})
    void a_transfer_happens_once_when_a_primary_dies_with_its_intent(double secondsLater) {
        RedisClient client = cluster.transferUntilPrepared(cluster.nodeOfA);
        script.seconds(secondsLater);
        script.cluster().kill(cluster.nodeOfB);

        assertThat(cluster.replyOf(client)).isEqualTo("1");
        assertThat(run("GET $a", "GET $b")).containsExactly("-1", "1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"RENAME $b $a", "SUNION $a $b"})
    void a_repeated_transaction_that_wrote_nothing_does_not_see_its_successor(String first) {
        String expected = run(first).get(0);
        String other = script.keyOf(manager);
        script.cutOneWay(manager, cluster.nodeOfA);
        RedisClient client = script.redis(cluster.nodeOfA)
                .send(first.replace("$a", other).replace("$b", b))
                .send("MSETNX " + b + " 1 " + other + " 1");
        script.seconds(0.1);
        script.cluster().kill(manager);
        script.waitFor("the replies", () -> client.received().size() == 2);

        assertThat(client.received()).containsExactly(expected, "1");
    }

    @Test
    void a_primary_that_is_cut_off_from_the_manager_learns_the_outcome_through_another_node() {
        script.cluster().coordinators().kill();
        RedisClient client = cluster.transferUntilPrepared(manager);
        script.cutOneWay(manager, cluster.nodeOfB);
        cluster.replyOf(client);
        script.seconds(5);

        assertThat(script.redis(cluster.nodeOfB, "GET " + b)).isEqualTo("1");
    }

    @Test
    void an_unavailable_slot_delays_only_the_connections_that_need_it() {
        String other = script.keyOf(manager);
        script.cluster().coordinators().kill();
        script.cluster().kill(cluster.nodeOfB);
        RedisClient waiting = cluster.transfer(script.redis(cluster.nodeOfA));
        waiting.send("MSETNX " + a + " late " + other + " late");
        script.seconds(0.2);

        assertThat(run("MSETNX $a 1 " + other + " 2")).containsExactly("1");
        assertThat(waiting.received()).isEmpty();
        assertThat(cluster.replyOf(waiting))
                .startsWith("CLUSTERDOWN")
                .contains("nothing was applied");
        script.cluster().coordinators().all().forEach(script.cluster().coordinators()::start);
    }

    @Test
    void counts_and_flushes_wait_for_intents() {
        RedisClient client = cluster.transferUntilPrepared(manager);
        script.cutOneWay(manager, cluster.nodeOfB);
        cluster.replyOf(client);
        RedisClient counter = script.redis(cluster.nodeOfA).send("DBSIZE");
        script.seconds(0.05);
        script.heal();

        assertThat(cluster.replyOf(counter)).isEqualTo("2");
    }

    @Test
    void a_full_disk_refuses_a_transaction_unless_it_only_deletes() {
        run("MSET $a 1 $b 2");
        script.cluster().diskFull(cluster.nodeOfB, true);

        assertThat(run("MULTI", "DEL $a", "APPEND $b more", "EXEC", "GET $a").subList(3, 5))
                .satisfiesExactly(
                        reply -> assertThat(reply).startsWith("OOM"),
                        reply -> assertThat(reply).isEqualTo("1"));
        assertThat(run("MULTI", "DEL $a $b", "EXEC")).endsWith("[2]");
    }

    @Test
    void a_script_that_never_ends_is_stopped_and_writes_nothing() {
        String reply = script.redis(
                manager, "EVAL", "redis.call('SET', KEYS[2], 1) while true do end", "2", a, b);

        assertThat(reply).contains("did not finish in time; nothing was written");
        assertThat(run("MSETNX $a 1 $b 2")).containsExactly("1");
    }

    @Test
    void a_batch_has_no_versions_for_its_writes_and_is_applied_once_under_a_request_id() {
        run("SET $b old");
        Request batch = Request.builder(Verb.BATCH)
                .option(Option.REQUEST_ID, script.session() + "-a-1")
                .parts(List.of(
                        Request.builder(Verb.INCR).argument(a).build(),
                        Request.of(Verb.GET, b.getBytes(StandardCharsets.UTF_8), null)))
                .build();

        Reply first = script.call(cluster.nodeOfA, batch);

        assertThat(first.items().get(0).field("v")).isEqualTo("0.0");
        assertThat(first.items().get(1).field("v"))
                .isEqualTo(script.get(manager, b).field("v"));
        assertThat(script.call(cluster.nodeOfB, batch).items()).isEqualTo(first.items());
        assertThat(run("GET $a")).containsExactly("1");
        assertThat(script.call(
                                manager,
                                batch.toBuilder().option(Option.LEVEL, "all").build())
                        .items())
                .isEqualTo(first.items());
    }

    @Test
    void a_node_forwards_the_verb_rename_in_another_database() {
        Request rename = Request.builder(Verb.RENAME)
                .option(Option.DB, 15)
                .argument(a)
                .argument(b)
                .build();
        run("SELECT 15", "SET $a 1");

        assertThat(script.call(cluster.nodeOfA, rename).isOk()).isTrue();
    }
}
