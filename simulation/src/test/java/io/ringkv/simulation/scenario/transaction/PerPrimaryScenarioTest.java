package io.ringkv.simulation.scenario.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.Rules;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.scenario.rules.TransactionSchedules;
import io.ringkv.simulation.settings.Layout;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** With {@code relaxed}, the client's node splits a command such as {@code MGET} or {@code DEL} of several slots. */
class PerPrimaryScenarioTest {
    private final Script script = new Script(Script.fewSlots(Rules.ALL).layout(Layout.RELAXED));
    private final TransactionSchedules cluster = new TransactionSchedules(script);
    private final SimHost node = cluster.nodeOfA;
    private final String a = cluster.a;
    private final String b = cluster.b;

    @AfterEach
    void noRuleIsBroken() {
        assertThat(script.broken()).isEmpty();
    }

    private List<String> keysOf(SimHost primary, int count) {
        return script.keys("other")
                .filter(key -> script.primaryOf(key) == primary)
                .limit(count)
                .toList();
    }

    private List<String> pipeline(RedisClient client, String... commands) {
        int before = client.received().size();
        List.of(commands).forEach(client::send);
        return awaitReplies(client, before + commands.length)
                .subList(before, before + commands.length);
    }

    private List<String> awaitReplies(RedisClient client, int count) {
        script.waitFor("the replies", () -> client.received().size() == count);
        return client.received();
    }

    @Test
    void an_mget_sends_one_request_to_each_other_primary() {
        List<String> keys = script.keys("key", 30);
        String mget = "MGET " + String.join(" ", keys);
        assertThat(script.redis(
                        node,
                        "MSET",
                        keys.stream()
                                .flatMap(key -> List.of(key, key).stream())
                                .toArray(String[]::new)))
                .isEqualTo("OK");
        assertThat(script.redis(node, mget)).isEqualTo(keys.toString());
        long forwarded = script.stat(node, "forwarded");

        assertThat(script.redis(node, mget)).isEqualTo(keys.toString());

        assertThat(script.stat(node, "forwarded")).isEqualTo(forwarded + 2);
    }

    @ParameterizedTest
    @CsvSource({"EXISTS, DEL", "TOUCH, UNLINK"})
    void the_counts_of_all_primaries_are_added(String read, String delete) {
        List<String> keys = script.keys("key", 30);
        keys.subList(0, 20).forEach(key -> script.redis(node, "SADD " + key + " member"));
        String all = " " + String.join(" ", keys) + " " + keys.get(0);
        assertThat(script.redis(node, read + all)).isEqualTo("21");
        long forwarded = script.stat(node, "forwarded");
        assertThat(script.redis(node, read + all)).isEqualTo("21");
        assertThat(script.stat(node, "forwarded")).isEqualTo(forwarded + 2);
        assertThat(pipeline(script.redis(node), delete + all, read + all))
                .containsExactly("20", "0");
    }

    @ParameterizedTest
    @CsvSource({"MSET, OK", "DEL, 0"})
    void a_write_sends_one_request_to_each_other_primary(String command, String reply) {
        long forwarded = script.stat(node, "forwarded");

        assertThat(script.redis(node, command + " " + String.join(" ", script.keys("key", 60))))
                .isEqualTo(reply);
        assertThat(script.stat(node, "forwarded")).isEqualTo(forwarded + 2);
    }

    @Test
    void a_delete_of_an_absent_key_is_not_repeated_after_a_later_write() {
        RedisClient client = script.redis(node);
        script.cutOneWay(cluster.nodeOfB, node);
        client.send("DEL " + a + " " + b).send("SET " + b + " 2").send("GET " + b);
        script.seconds(0.05);
        script.cluster().kill(cluster.nodeOfB);

        assertThat(awaitReplies(client, 3)).containsExactly("0", "OK", "2");
    }

    @Test
    void a_delete_of_absent_keys_waits_for_a_majority() {
        script.cut(node, cluster.nodeOfB);
        script.cut(node, cluster.manager);
        RedisClient client = script.redis(node).send("DEL " + String.join(" ", keysOf(node, 4)));
        script.seconds(0.3);
        assertThat(client.received()).isEmpty();

        script.heal();
        assertThat(awaitReplies(client, 1)).containsExactly("0");
    }

    @Test
    void the_write_of_a_client_that_has_left_is_not_retried() {
        script.cluster().pause(cluster.nodeOfB);
        RedisClient client = script.redis(node).send("MSET " + a + " 1 " + b + " 1");
        script.seconds(0.3);
        client.close();
        script.seconds(0.05);
        script.cluster().kill(cluster.nodeOfB);

        assertThat(script.redis(node, "MGET " + a + " " + b)).isEqualTo("[1, nil]");
    }

    @Test
    void a_write_is_retried_once_behind_the_request_of_a_client_that_has_left() {
        script.cluster().pause(cluster.nodeOfB);
        List<String> keys = keysOf(cluster.nodeOfB, 6);
        RedisClient leaving = script.redis(node);
        keys.forEach(key -> leaving.send("GET " + key));
        script.seconds(0.3);
        RedisClient client = script.redis(node).send("DEL " + String.join(" ", keys));
        leaving.close();
        script.seconds(0.05);
        script.cluster().kill(cluster.nodeOfB);

        assertThat(awaitReplies(client, 1)).containsExactly("0");
    }

    @Test
    void each_key_of_a_write_counts_as_a_request_in_flight() {
        script.cluster().pause(cluster.nodeOfB);
        script.redis(node).send("DEL " + String.join(" ", keysOf(cluster.nodeOfB, 20)));
        script.seconds(0.05);

        assertThat(script.cluster().core(node).backlog().openRequests()).isEqualTo(20);
    }

    @Test
    void a_delete_keeps_its_count_through_a_failover() {
        RedisClient client = script.redis(node);
        pipeline(client, "MSET " + a + " 1 " + b + " 1");
        script.cutOneWay(cluster.nodeOfB, node);
        client.send("DEL " + a + " " + b).send("SET " + b + " 2").send("EXISTS " + a + " " + b);
        script.seconds(0.05);
        script.cluster().kill(cluster.nodeOfB);
        assertThat(awaitReplies(client, 4)).endsWith("2", "OK", "1");
    }

    @Test
    void an_mget_reads_only_strings_that_have_not_expired() {
        List<String> keys = keysOf(cluster.nodeOfB, 4);
        RedisClient client = script.redis(node);
        pipeline(
                client,
                "SET " + keys.get(0) + " value",
                "SADD " + keys.get(1) + " member",
                "SET " + keys.get(2) + " old PX 1",
                "SET " + a + " local");
        script.seconds(0.01);
        String mget = "MGET " + String.join(" ", keys) + " " + a + " " + keys.get(0);

        assertThat(pipeline(client, mget, "HELLO 3", mget))
                .filteredOn(reply -> reply.equals("[value, nil, nil, nil, local, value]"))
                .hasSize(2);
    }

    @Test
    void a_short_paged_string_is_read_with_the_other_keys_of_its_primary() {
        List<String> keys = script.keys("key", 30);
        keys.forEach(key -> script.redis(node, "SETRANGE " + key + " 2000 end"));
        String mget = "MGET " + String.join(" ", keys);
        String values = Collections.nCopies(30, "\0".repeat(2_000) + "end").toString();
        assertThat(script.redis(node, mget)).isEqualTo(values);
        long forwarded = script.stat(node, "forwarded");

        assertThat(script.redis(node, mget)).isEqualTo(values);

        assertThat(script.stat(node, "forwarded")).isEqualTo(forwarded + 2);
    }

    @Test
    void paged_and_flat_strings_count_toward_the_same_limit_of_a_batch() {
        List<String> keys = keysOf(cluster.nodeOfB, 3);
        script.redis(node, "SETRANGE " + keys.get(0) + " 200000 end");
        script.redis(node, "SET " + keys.get(1), "x".repeat(200_000));
        long forwarded = script.stat(node, "forwarded");

        assertThat(script.redis(node, "MGET " + String.join(" ", keys))).endsWith("x, nil]");

        assertThat(script.stat(node, "forwarded")).isGreaterThanOrEqualTo(forwarded + keys.size());
    }

    @Test
    void large_strings_are_read_slot_by_slot() {
        String large = "x".repeat(300_000);
        script.redis(node, "SETRANGE " + a + " 300000 end");
        script.redis(node, "SET " + b, large);
        String missing = keysOf(node, 1).get(0);

        assertThat(script.redis(node, "MGET " + missing + " " + a)).endsWith("\0end]");
        assertThat(script.redis(node, "MGET " + missing + " " + b))
                .isEqualTo("[nil, " + large + "]");
    }

    @Test
    void an_mget_does_not_overtake_a_script_that_returns_to_become_a_transaction() {
        String other = keysOf(cluster.nodeOfB, 1).get(0);
        String increment = "redis.call('GET', ARGV[1]) return redis.call('INCR', KEYS[1])";
        // The first run of a script pauses the pipeline.
        RedisClient client = script.redis(node).send("EVAL", increment, "1", b, b);
        awaitReplies(client, 1);

        client.send("EVAL", increment, "1", b, a).send("MGET " + other + " " + b);

        assertThat(awaitReplies(client, 3)).containsExactly("1", "2", "[nil, 2]");
    }

    @Test
    void a_primary_replies_only_once_a_majority_has_confirmed_its_term() {
        RedisClient client = script.redis(node);
        String mget = "MGET " + keysOf(node, 1).get(0) + " " + a;
        pipeline(client, "SET " + a + " 1");
        script.cut(node, cluster.nodeOfB);
        script.cut(node, cluster.manager);

        client.send(mget);
        script.seconds(0.3);
        assertThat(client.received()).containsExactly("OK");

        script.heal();
        assertThat(awaitReplies(client, 2)).endsWith("[nil, 1]");
    }

    @Test
    void a_pipeline_keeps_its_order_through_a_failover() {
        RedisClient client = script.redis(node);
        String mget = "MGET " + a + " " + b;
        pipeline(client, mget);
        script.cutOneWay(cluster.nodeOfB, node);
        List.of(
                        "MSET " + a + " 1 " + b + " 1",
                        "INCR " + b,
                        mget,
                        "MSET " + a + " 3 " + b + " 3",
                        mget)
                .forEach(client::send);
        script.seconds(0.05);
        script.cluster().kill(cluster.nodeOfB);

        assertThat(awaitReplies(client, 6)).endsWith("OK", "2", "[1, 2]", "OK", "[3, 3]");
    }

    @Test
    void an_mset_is_reported_as_refused_only_if_no_slot_has_applied_it() {
        String other = keysOf(cluster.nodeOfB, 1).get(0);
        script.cluster().core(cluster.nodeOfB).diskFull(true);

        assertThat(script.redis(node, "MSET " + b + " 1 " + other + " 1")).startsWith("OOM ");
        assertThat(script.redis(node, "MSET " + b + " 1 " + a + " 1"))
                .startsWith("UNKNOWN ")
                .contains("(OOM)");
        assertThat(script.redis(node, "MGET " + a + " " + b)).isEqualTo("[1, nil]");
    }

    private static String[] pairs(List<String> keys, String suffix) {
        return keys.stream().flatMap(key -> Stream.of(key, key + suffix)).toArray(String[]::new);
    }

    @Test
    void large_commands_keep_their_order_and_that_of_their_keys() {
        List<String> keys = script.keys("key", 3_000);
        String all = " " + String.join(" ", keys);

        assertThat(pipeline(
                        script.redis(node),
                        "MSET " + String.join(" ", pairs(keys, "-old")),
                        "MSET " + String.join(" ", pairs(keys, "")),
                        "MGET" + all,
                        "EXISTS" + all,
                        "DEL" + all,
                        "SET " + keys.get(2_999) + " last",
                        "EXISTS" + all))
                .containsExactly("OK", "OK", keys.toString(), "3000", "3000", "OK", "1");
    }

    @Test
    void a_large_write_has_only_some_of_its_keys_in_flight() {
        script.cluster().pause(cluster.nodeOfB);

        script.redis(node).send("DEL " + String.join(" ", script.keys("key", 8_000)));
        script.seconds(0.05);

        assertThat(script.cluster().core(node).backlog().openRequests()).isBetween(2L, 2_000L);
    }

    @Test
    void a_write_of_large_values_has_only_some_of_them_in_flight() {
        List<String> keys = script.keys("key", 200).stream()
                .filter(key -> script.primaryOf(key) == cluster.nodeOfB)
                .collect(Collectors.toMap(
                        key -> Slots.of(key.getBytes(StandardCharsets.UTF_8)),
                        key -> key,
                        (first, later) -> first))
                .values()
                .stream()
                .toList();
        script.cluster().pause(cluster.nodeOfB);

        RedisClient client = script.redis(node).send("MSET", pairs(keys, "x".repeat(900_000)));
        script.seconds(0.05);

        assertThat(script.cluster().core(node).backlog().openRequests())
                .isBetween(2L, keys.size() / 2L);
        script.cluster().resume(cluster.nodeOfB);
        assertThat(awaitReplies(client, 1)).containsExactly("OK");
    }

    @Test
    void a_read_behind_a_repeated_one_sees_no_older_value() {
        String ofB = keysOf(cluster.nodeOfB, 1).get(0);
        String local = keysOf(node, 1).get(0);
        RedisClient client = script.redis(node);
        pipeline(client, "SET " + a + " old", "MGET " + a + " " + local);

        // This node does not know the last transaction of the first read's other slot yet.
        script.cutOneWay(cluster.nodeOfB, node);
        client.send("MGET " + a + " " + ofB).send("MGET " + a + " " + local);
        script.seconds(0.02);
        script.redis(node, "SET " + a + " new");
        script.heal();

        assertThat(awaitReplies(client, 4)).endsWith("[new, nil]", "[new, nil]");
    }

    @Test
    void a_write_with_too_much_for_one_slot_is_a_transaction() {
        String[] words = IntStream.range(0, 50_000)
                .mapToObj(i -> List.of(i == 0 ? a : "{" + b + "}same", "1"))
                .flatMap(List::stream)
                .toArray(String[]::new);
        script.cluster().core(cluster.nodeOfB).diskFull(true);

        assertThat(script.redis(node, "MSET", words)).startsWith("OOM ");
        assertThat(script.redis(node, "GET " + a)).isEqualTo("nil");
    }

    @Test
    void an_mget_whose_values_exceed_the_limit_of_a_reply_is_refused() {
        List<String> keys = script.keys("key", 40);
        keys.forEach(key -> script.redis(node, "SETRANGE " + key + " 500000 end"));

        assertThat(script.redis(node, "MGET " + String.join(" ", keys)))
                .startsWith("ERR the values are longer");
        assertThat(script.cluster().core(node).backlog().openRequests()).isZero();
    }
}
