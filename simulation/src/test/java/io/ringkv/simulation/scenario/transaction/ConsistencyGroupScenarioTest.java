package io.ringkv.simulation.scenario.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.model.settings.CrossSlot;
import io.ringkv.node.core.config.Rules;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Database 0 with {@code cross-slot strict} in a consistency group. Each test runs on the primary, and through another node. */
@ParameterizedClass
@ValueSource(ints = {1, 3})
class ConsistencyGroupScenarioTest extends Scenario {
    private static final String LONG_WORK = "for i = 1, 300000 do end ";

    private final List<String> keys = script.keys("key", 3);
    private final SimHost primary;

    ConsistencyGroupScenarioTest(int replicas) {
        super(Script.fewSlots(Rules.ALL).sized(Math.max(2, replicas), replicas));
        script.colocate();
        primary = script.primaryOf(KEY);
    }

    private RedisClient client(boolean onPrimary) {
        return script.redis(script.cluster().nodes().stream()
                .filter(node -> node.equals(primary) == onPrimary)
                .findFirst()
                .orElseThrow());
    }

    /** Replaces $a, $b and $c by keys of different slots. */
    private String withKeys(String text) {
        return text.replace("$a", keys.get(0))
                .replace("$b", keys.get(1))
                .replace("$c", keys.get(2));
    }

    private List<String> run(RedisClient client, String... commands) {
        int before = client.received().size();
        for (String command : commands) {
            if (command.startsWith("EVAL ")) {
                client.send(
                        "EVAL", withKeys(command.substring("EVAL ".length())), "1", keys.get(0));
            } else {
                client.send(withKeys(command));
            }
        }
        script.waitFor("all replies", () -> client.received().size() == before + commands.length);
        return List.copyOf(client.received().subList(before, before + commands.length));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void short_work_needs_no_transaction_manager(boolean onPrimary) {
        assertThat(run(
                        client(onPrimary),
                        "MSET $a 1 $b 2",
                        "RENAME $b $c",
                        "EVAL return redis.call('incr', '$c')",
                        "MGET $a $b $c",
                        "MULTI",
                        "GET $a",
                        "RPUSH $b x",
                        "EXEC",
                        "EXISTS $a $b $c",
                        "DEL $a $b $c"))
                .containsExactly(
                        "OK",
                        "OK",
                        "3",
                        "[1, nil, 3]",
                        "OK",
                        "QUEUED",
                        "QUEUED",
                        "[1, 1]",
                        "3",
                        "3");
        assertThat(script.stat(primary, "transactions")).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void commands_on_thousands_of_keys_need_no_transaction_manager(boolean onPrimary) {
        List<String> many = IntStream.range(0, 6_000)
                .mapToObj(i -> "{" + keys.get(i % 3) + "}" + i)
                .toList();

        assertThat(run(
                        client(onPrimary),
                        "MSET " + String.join(" 1 ", many) + " 1",
                        "EXISTS " + String.join(" ", many),
                        "DEL " + String.join(" ", many)))
                .containsExactly("OK", "6000", "6000");
        assertThat(script.stat(primary, "transactions")).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void work_that_leaves_the_group_keeps_its_position_in_the_pipeline(boolean onPrimary) {
        assertThat(run(
                        client(onPrimary),
                        "INCR $b",
                        "EVAL " + LONG_WORK + "return redis.call('incr', '$b')",
                        "INCR $b",
                        "EVAL " + LONG_WORK + "return redis.call('incr', '$a')",
                        "MGET $b $a",
                        "EVAL return redis.call('dbsize')",
                        "SET $c 1",
                        "MOVE $b 1",
                        "GET $b",
                        "SELECT 1",
                        "GET $b"))
                .containsExactly("1", "2", "3", "1", "[3, 1]", "2", "OK", "1", "nil", "OK", "3");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_manager_does_not_try_long_work_on_its_event_loop_again(boolean onPrimary) {
        assertThat(run(
                        client(onPrimary),
                        "EVAL redis.call('incr', '$b') " + LONG_WORK + "return 1"))
                .containsExactly("1");
        script.seconds(0.1);

        assertThat(script.stat(primary, "transaction-batches")).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_busy_slot_holds_up_only_the_connections_that_need_it(boolean onPrimary) {
        client(onPrimary).send("EVAL", "while true do end", "1", keys.get(0));
        script.seconds(0.02);
        RedisClient waiting =
                client(onPrimary).send(withKeys("SET $a data")).send(withKeys("SET $b ready"));
        script.seconds(0.02);

        assertThat(run(client(onPrimary), "MGET $b $c", "SCRIPT KILL"))
                .containsExactly("[nil, nil]", "OK");
        script.seconds(1);
        assertThat(waiting.received()).containsExactly("OK", "OK");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_watched_key_of_another_slot_aborts_the_transaction(boolean onPrimary) {
        RedisClient watcher = client(onPrimary);
        run(watcher, "WATCH $a $b");
        run(client(onPrimary), "MSET $c 1 $b 1");

        assertThat(run(watcher, "MULTI", "SET $a 1", "EXEC", "GET $a"))
                .containsExactly("OK", "QUEUED", "nil", "nil");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void notifications_follow_the_order_of_the_commands(boolean onPrimary) {
        run(client(onPrimary), "CONFIG SET notify-keyspace-events E$");
        RedisClient subscriber = client(onPrimary);
        run(subscriber, "SUBSCRIBE __keyevent@0__:set");
        run(client(onPrimary), "SET $a 1", "SET $b 1", "SET $a 1", "MSET $c 1 $b 1 $c 2");
        script.seconds(1);

        assertThat(subscriber.received().stream().skip(1))
                .containsExactlyElementsOf(Stream.of("$a", "$b", "$a", "$c", "$b", "$c")
                        .map(key -> withKeys("[message, __keyevent@0__:set, " + key + "]"))
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_blocking_pop_never_passes_over_an_earlier_push_to_its_first_key(boolean onPrimary) {
        RedisClient producer = client(true);
        RedisClient worker = client(onPrimary);
        for (int round = 0; round < 40; round++) {
            worker.send(withKeys("BLPOP $a $b 0"));
            script.seconds(round * 0.0001);
            run(producer, "RPUSH $a high", "RPUSH $b low");
            script.seconds(0.1);
            run(producer, "DEL $a $b");
        }

        assertThat(worker.received()).hasSize(40).containsOnly(withKeys("[$a, high]"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void clients_see_no_error_while_the_setting_and_the_placement_change(boolean onPrimary) {
        RedisClient client = client(onPrimary);
        for (int round = 0; round < 1_200; round++) {
            if (round % 70 == 0) {
                script.cluster().coordinators().set(CrossSlot.values()[round / 70 % 2]);
            }
            if (round % 400 == 200) {
                script.cluster().coordinators().colocate(round == 600 ? "on" : "off");
            }
            assertThat(run(client, "MSET $a 1 $b 1", "INCR $b", "MGET $a $b", "DEL $a $b"))
                    .containsExactly("OK", "2", "[1, 2]", "2");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_read_misses_expired_and_flushed_keys_and_counts_each_key_once(boolean onPrimary) {
        RedisClient client = client(onPrimary);
        run(client, "SET $c 1", "FLUSHDB", "SET $b 1 PX 50");
        assertThat(run(client, "MGET $a $b $c")).containsExactly("[nil, 1, nil]");
        script.seconds(0.051);

        assertThat(run(client, "MGET $a $b $c")).containsExactly("[nil, nil, nil]");
        assertThat(script.stat(primary, "hits")).isEqualTo(1);
        assertThat(script.stat(primary, "misses")).isEqualTo(5);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_script_that_takes_long_to_compile_needs_the_manager_only_once(boolean onPrimary) {
        String source =
                "local n = 0 " + "n = n + 1 ".repeat(8_000) + "return redis.call('incr', KEYS[2])";
        RedisClient client = client(onPrimary);
        for (int i = 0; i < 3; i++) {
            client.send("EVAL", source, "2", keys.get(0), keys.get(1));
        }
        script.waitFor("all replies", () -> client.received().size() == 3);

        assertThat(client.received()).containsExactly("1", "2", "3");
        assertThat(script.stat(primary, "transactions")).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void an_operation_sees_its_own_writes_to_a_key_that_it_has_found_missing(boolean onPrimary) {
        assertThat(run(
                        client(onPrimary),
                        "EVAL return {redis.call('del', '$b', '$c'), redis.call('setnx', '$b', 1), redis.call('incr', '$b')}",
                        "DEL $a $b $c $b",
                        "DBSIZE"))
                .containsExactly("[0, 1, 2]", "1", "0");
    }
}
