package io.ringkv.simulation.scenario.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;

/** Messages, blocking commands, keyless commands and invalidations agree with the order of the commits. */
@Tag("thorough")
class EventOrderScenarioTest extends Scenario {
    private final SimHost first = replicas.get(0);
    private final SimHost second = replicas.get(1);
    private final SimHost third = replicas.get(2);
    private final String high = script.keyOf(first);
    private final String low = script.keyOf(second);

    private static RedisClient multi(RedisClient client, String... commands) {
        client.send("MULTI");
        List.of(commands).forEach(client::send);
        return client.send("EXEC");
    }

    private String lastReply(RedisClient client) {
        script.seconds(0.5);
        return client.received().get(client.received().size() - 1);
    }

    @Test
    void the_messages_of_transactions_in_one_slot_arrive_in_commit_order() {
        assertCommitOrder(high);
    }

    @Test
    void the_messages_of_cross_slot_transactions_arrive_in_commit_order() {
        assertCommitOrder(low);
    }

    @Test
    void the_message_of_a_cross_slot_script_precedes_whatever_follows_its_reply() {
        RedisClient subscriber = script.redis(third).send("SUBSCRIBE prices");
        script.seconds(0.1);
        for (int i = 0; i < 30; i++) {
            subscriber.received().clear();
            script.redis(replicas.get(i % 3))
                    .send(
                            "EVAL",
                            "redis.call('mset', KEYS[1], 1, KEYS[2], 1) redis.call('publish', 'prices', 1)",
                            "2",
                            high,
                            low)
                    .send("PUBLISH prices 2");
            script.seconds(0.5);

            assertThat(subscriber.received())
                    .containsExactly("[message, prices, 1]", "[message, prices, 2]");
        }
    }

    private void assertCommitOrder(String otherKey) {
        RedisClient subscriber = script.redis(third).send("SUBSCRIBE prices");
        List<RedisClient> writers = replicas.stream().map(script::redis).toList();
        script.seconds(0.1);
        for (int i = 0; i < 90; i++) {
            // The first key differs, so the messages cannot simply follow the log of its slot.
            multi(
                    writers.get(i % 3),
                    "PUBLISH prices " + i,
                    "EXISTS " + (i % 2 == 0 ? high : otherKey),
                    "RPUSH " + high + " " + i,
                    "EXISTS " + otherKey);
        }
        script.seconds(5);

        assertThat(subscriber.received().stream()
                        .skip(1)
                        .map(message -> message.replaceAll("[^0-9]", ""))
                        .toList())
                .hasSize(90)
                .hasToString(script.redis(first, "LRANGE " + high + " 0 -1"));
    }

    /** The transaction starts at many times around the command. LOW is in another slot than HIGH, and TWIN in the same. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "BLPOP HIGH LOW 0 | RPUSH LOW x | RPUSH HIGH x | [HIGH, x]",
                "BLPOP HIGH LOW TWIN 0 | RPUSH TWIN x | RPUSH HIGH x | [HIGH, x]",
                "BZMPOP 0 2 HIGH LOW MIN | ZADD LOW 1 x | ZADD HIGH 1 x | [HIGH, [[x, 1]]]",
                "XREAD BLOCK 0 STREAMS HIGH LOW 0 0 | XADD LOW 1 f v | XADD HIGH 1 f v | BOTH",
                "XREAD BLOCK 200 STREAMS HIGH LOW $ $ | XADD LOW 1 f v | XADD HIGH 1 f v | BOTH",
                "XREADGROUP GROUP g c BLOCK 0 STREAMS HIGH LOW > > | XADD LOW 1 f v | XADD HIGH 1 f v | BOTH"
            })
    void a_blocking_command_sees_a_transaction_whole(
            String command, String one, String other, String reply) {
        String whole =
                named(reply.replace("BOTH", "[[HIGH, [[1-0, [f, v]]]], [LOW, [[1-0, [f, v]]]]]"));
        RedisClient writer = script.redis(first);
        RedisClient reader = script.redis(third);
        for (int round = -20; round < 20; round++) {
            script.redis(first, named("DEL HIGH LOW TWIN"));
            if (command.startsWith("XREADGROUP")) {
                script.redis(first, named("XGROUP CREATE HIGH g $ MKSTREAM"));
                script.redis(first, named("XGROUP CREATE LOW g $ MKSTREAM"));
            }
            reader.received().clear();
            Runnable read = () -> reader.send(named(command));
            Runnable write = () -> multi(writer, named(one), named(other));
            (round < 0 ? write : read).run();
            script.seconds(Math.abs(round) * 0.0004);
            (round < 0 ? read : write).run();

            assertThat(lastReply(reader)).isIn(whole, command.endsWith("$") ? "nil" : whole);
        }
    }

    @Test
    void a_pop_from_a_backlog_sees_a_move_to_its_first_key_whole() {
        RedisClient writer = script.redis(first);
        RedisClient reader = script.redis(third);
        for (int round = 0; round < 30; round++) {
            lastReply(multi(writer, named("DEL HIGH LOW"), named("RPUSH LOW a b c")));
            assertThat(lastReply(reader.send(named("BLPOP HIGH LOW 0"))))
                    .isEqualTo(named("[LOW, a]"));
            writer.send(named("LMOVE LOW HIGH LEFT LEFT"));
            script.seconds(round * 0.00005);

            assertThat(lastReply(reader.send(named("BLPOP HIGH LOW 0")))).endsWith(" b]");
        }
    }

    private String named(String text) {
        return text.replace("TWIN", "{HIGH}twin").replace("HIGH", high).replace("LOW", low);
    }

    @Test
    void blocking_commands_are_served_while_transactions_keep_changing_their_slots() {
        String stream = "{" + low + "}stream";
        RedisClient writer = script.redis(first);
        RedisClient worker = script.redis(third);
        RedisClient reader = script.redis(third);
        for (int i = 0; i < 1_500; i++) {
            multi(writer, "INCR " + KEY, "RPUSH " + low + " " + i, "XADD " + stream + " * f v");
            script.seconds(0.002);
            if (i == 50) {
                worker.send(named("BLPOP HIGH LOW 0")).send(named("BLMPOP 0 2 HIGH LOW LEFT"));
                reader.send("XREAD COUNT 1 BLOCK 0 STREAMS " + high + " " + stream + " $ $");
            }
        }

        assertThat(worker.received()).containsExactly(named("[LOW, 0]"), named("[LOW, [1]]"));
        assertThat(reader.received()).singleElement().asString().startsWith("[[" + stream);
    }

    @Test
    void keyless_commands_run_at_their_place_in_one_slot() {
        assertKeylessCommandsRunInPlace(1);
    }

    @Test
    void keyless_commands_run_at_their_place_across_slots() {
        assertKeylessCommandsRunInPlace(0);
    }

    @Test
    void a_script_lists_and_counts_the_keys_of_all_slots() {
        script.redis(first, named("MSET HIGH 1 LOW 1"));

        assertThat(script.redis(
                        third,
                        "EVAL",
                        "redis.call('del', KEYS[1]) return {redis.call('keys', '*'), redis.call('dbsize')}",
                        "1",
                        high))
                .isEqualTo(named("[[LOW], 1]"));
    }

    private void assertKeylessCommandsRunInPlace(int database) {
        for (SimHost node : replicas) {
            RedisClient client =
                    script.redis(node).send("SELECT " + database).send(named("SET HIGH 1"));
            multi(
                    client,
                    named(
                                    "KEYS *,SET HIGH 2,DBSIZE,SET LOW 1,DBSIZE,DEL HIGH,SCAN 0,RANDOMKEY,DEL LOW,DBSIZE,RANDOMKEY")
                            .split(",", -1));

            assertThat(lastReply(client))
                    .isEqualTo(named("[[HIGH], OK, 1, OK, 2, 1, [0, [LOW]], LOW, 1, 0, nil]"));
        }
    }

    @Test
    void a_script_scans_more_keys_by_type_than_it_could_read() {
        for (int i = 0; i < 9; i++) {
            script.redis(
                    first,
                    "EVAL",
                    "for i = 1, 1000 do redis.call('set', KEYS[1] .. i, 1) end",
                    "1",
                    "{" + low + "}" + i + ":");
        }
        String count =
                "local c, n = '0', 0 repeat local page = redis.call('scan', c, 'match', '*:*', 'type', 'string') c, n = page[1], n + #page[2] until c == '0' return n";

        assertThat(script.redis(third, "EVAL", count, "1", high)).isEqualTo("9000");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void a_scan_continues_inside_and_outside_of_transactions(int database) {
        RedisClient client = script.redis(third).send("SELECT " + database);
        List<String> keys = script.keys("k", 450).stream().sorted().toList();
        keys.forEach(key -> client.send("SET " + key + " v"));
        List<String> found = new ArrayList<>();
        String cursor = "0";
        for (int page = 0; page < 5; page++) {
            String reply = lastReply(
                    page == 2
                            ? client.send("SCAN " + cursor)
                            : multi(client, "SCAN " + cursor, "SET " + keys.get(200) + " w"));
            List<String> words = List.of(reply.split("\\W+", -1));
            cursor = words.get(1);
            words.stream().filter(word -> word.startsWith("k")).forEach(found::add);
        }

        assertThat(cursor).isEqualTo("0");
        assertThat(found).isEqualTo(keys);
    }

    @Test
    void scripts_see_the_earlier_script_and_function_commands_of_their_transaction() {
        String call = "EVALSHA " + script.redis(third, "SCRIPT LOAD return(7)") + " 1 " + KEY;
        RedisClient client = script.redis(third);

        assertThat(lastReply(multi(client, "SCRIPT FLUSH", call))).startsWith("[OK, NOSCRIPT");
        multi(client, "SCRIPT FLUSH", "SCRIPT LOAD return(7)");
        assertThat(lastReply(multi(client, call, "SCRIPT FLUSH"))).isEqualTo("[7, OK]");
        client.send("MULTI")
                .send(
                        "FUNCTION LOAD",
                        "#!lua name=l\nredis.register_function('f', function() return 8 end)")
                .send("FCALL f 1 " + KEY)
                .send("EXEC");
        assertThat(lastReply(client)).isEqualTo("[l, 8]");

        script.cluster().diskFull(first, true);
        script.cluster().diskFull(second, true);
        script.cluster().diskFull(third, true);
        assertThat(lastReply(multi(
                        client, "FCALL f 1 " + KEY, "FUNCTION DELETE l", "SET " + KEY + " 1")))
                .startsWith("OOM");
        assertThat(script.redis(third, "FUNCTION LIST")).contains("library_name, l");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TWIN", "LOW"})
    void an_undeclared_key_is_invalidated_whenever_the_write_comes(String name) {
        String key = named(name);
        String read = "EVAL_RO return(redis.call('get',ARGV[1])) 1 " + high + " " + key;
        String invalidation = "[invalidate, [" + key + "]]";
        RedisClient writer = script.redis(second).send("SET " + key + " 0");
        RedisClient cache = script.redis(third).send("HELLO 3").send("CLIENT TRACKING ON");
        script.seconds(0.1);
        assertThat(lastReply(multi(cache, read))).isEqualTo("[0]");
        writer.send("INCR " + key);
        assertThat(lastReply(cache)).isEqualTo(invalidation);

        for (int value = 2; value < 50; value++) {
            cache.send(read);
            script.seconds(value * 0.0003);
            writer.send("INCR " + key);
            assertThat(lastReply(cache)).isIn("" + value, invalidation);
            script.redis(second, "SET " + key + " " + value);
            assertThat(lastReply(cache)).isEqualTo(invalidation);
        }
    }

    @Test
    void a_script_that_reads_too_many_keys_invalidates_everything() {
        RedisClient cache = script.redis(third)
                .send("HELLO 3")
                .send("SELECT 1")
                .send("CLIENT TRACKING ON")
                .send(
                        "EVAL_RO",
                        "for i = 1, 3000 do redis.call('get', i .. ARGV[1]) end return 1",
                        "0",
                        "x".repeat(100));
        script.waitFor("the reply", () -> cache.received().contains("1"));

        assertThat(lastReply(cache)).isEqualTo("[invalidate, nil]");
    }

    @Test
    void the_notifications_of_a_cross_slot_transaction_follow_its_commands() {
        script.redis(first, "CONFIG SET notify-keyspace-events E$");
        RedisClient subscriber = script.redis(third).send("SUBSCRIBE __keyevent@0__:set");
        script.seconds(0.5);
        subscriber.received().clear();
        List<String> keys = List.of(high, low, high, low, low, high);
        multi(
                script.redis(first),
                keys.stream().map(key -> "SET " + key + " 1").toArray(String[]::new));
        script.seconds(0.5);

        assertThat(subscriber.received())
                .isEqualTo(keys.stream()
                        .map(key -> "[message, __keyevent@0__:set, " + key + "]")
                        .toList());
    }
}
