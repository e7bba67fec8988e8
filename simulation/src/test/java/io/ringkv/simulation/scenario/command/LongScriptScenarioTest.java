package io.ringkv.simulation.scenario.command;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ringkv.hashing.Slots;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.ScriptCall;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.world.SimHost;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A script that takes about a second delays only its own slot, and is executed atomically. */
@Tag("thorough")
class LongScriptScenarioTest extends Scenario {
    private static final String OTHER = "{user:alice}2";
    private static final String WORK = "for i = 1, 200000 do end ";
    private static final String APPEND_TO_BOTH_KEYS =
            WORK + "redis.call('append', KEYS[1], 'x') return redis.call('append', KEYS[2], 'x')";

    private static Request eval(String source) {
        return eval(source, KEY, OTHER);
    }

    private static Request eval(String source, String... keys) {
        List<byte[]> bytes = Stream.of(keys).map(key -> key.getBytes(UTF_8)).toList();
        ScriptCall call = new ScriptCall(false, source.getBytes(UTF_8), bytes, List.of());
        return Request.builder(Verb.EVAL)
                .argument(keys[0])
                .option(Option.TIMEOUT, "10s")
                .value(call.encode())
                .build();
    }

    private @Nullable String read(SimHost node, String key) {
        Reply reply = script.get(node, key);
        byte[] block = reply.block();
        assertThat(reply.isError()).as(reply.toString()).isFalse();
        return block == null ? null : new String(block, UTF_8);
    }

    @Test
    void other_slots_are_served_meanwhile_and_its_own_slot_waits() {
        SimHost primary = replicas.get(0);
        String elsewhere = script.keyOf(primary);
        Supplier<@Nullable Reply> running = script.begin(primary, eval(APPEND_TO_BOTH_KEYS));
        script.seconds(0.005);
        Supplier<Reply> waiting = script.beginGet(replicas.get(1), KEY);
        assertThat(script.put(primary, elsewhere, "1").status()).isEqualTo(Status.OK);
        assertThat(running.get()).isNull();
        assertThat(waiting.get().block()).asString().isEqualTo("x");
        assertThat(running.get()).isNotNull();
    }

    /** Together they take longer than the default timeout. */
    @Test
    void long_scripts_in_many_slots_wait_for_their_turn() {
        SimHost primary = replicas.get(0);
        RedisClient client = script.redis(replicas.get(1));
        List<String> keys = script.keys("key")
                .filter(key -> script.primaryOf(key) == primary)
                .limit(200)
                .toList();

        String lock = "for i = 1, 40000 do end return redis.call('set', KEYS[1], 1, 'EX', 3)";
        keys.forEach(key -> client.send("EVAL", lock, "1", key));

        script.waitFor("half of the replies", () -> client.received().size() >= keys.size() / 2);
        script.waitFor("all replies", () -> client.received().size() == keys.size());
        assertThat(client.received()).containsOnly("OK");
        assertThat(script.redis(primary, "EXISTS " + String.join(" ", keys)))
                .as("the wait does not count toward a TTL")
                .isNotEqualTo("0");
    }

    @Test
    void a_long_script_is_compiled_while_others_are_served_and_can_be_run_at_once() {
        byte[] source = ("--" + "x".repeat(500_000) + "\nreturn 7").getBytes(UTF_8);
        byte[] broken = ("--" + "x".repeat(500_000) + "\nreturn (").getBytes(UTF_8);
        SimHost node = replicas.get(0);
        Supplier<@Nullable Reply> loading = script.begin(node, load(source));
        script.seconds(0.002);
        assertThat(script.put(node, script.keyOf(node), "1").status()).isEqualTo(Status.OK);
        assertThat(loading.get()).isNull();
        assertThat(script.call(node, evalSha(source)).block()).asString().isEqualTo(":7\r\n");
        script.waitFor("the reply to SCRIPT LOAD", () -> loading.get() != null);
        assertThat(Objects.requireNonNull(loading.get()).field("sha1"))
                .isEqualTo(io.ringkv.script.Script.digest(source));
        assertThat(script.call(replicas.get(1), evalSha(source)).block())
                .asString()
                .isEqualTo(":7\r\n");
        assertThat(script.call(node, load(broken)).text()).contains("ERR Error compiling script");
        assertThat(script.call(node, evalSha(broken)).isError(ErrorCode.NO_SCRIPT))
                .isTrue();
    }

    private static Request load(byte[] source) {
        return Request.builder(Verb.SCRIPT).argument("LOAD").value(source).build();
    }

    private static Request evalSha(byte[] source) {
        byte[] digest = io.ringkv.script.Script.digest(source).getBytes(UTF_8);
        return Request.builder(Verb.EVAL)
                .argument(KEY)
                .option(Option.TIMEOUT, "10s")
                .value(new ScriptCall(true, digest, List.of(), List.of()).encode())
                .build();
    }

    @Test
    void a_script_is_atomic_when_its_primary_dies() {
        int appendCount = 0;
        for (int round = 0; round < 12; round++) {
            SimHost primary = script.primaryOf(KEY);
            SimHost entryNode = replicas.stream()
                    .filter(node -> node != primary)
                    .findFirst()
                    .orElseThrow();
            Supplier<@Nullable Reply> running = script.begin(entryNode, eval(APPEND_TO_BOTH_KEYS));
            script.seconds(0.06 * round);
            script.cluster().kill(primary);
            script.waitFor("the script's reply", () -> running.get() != null);
            Reply result = running.get();
            String current = read(entryNode, KEY);
            assertThat(read(entryNode, OTHER)).as("after round " + round).isEqualTo(current);
            int before = appendCount;
            appendCount = current == null ? 0 : current.length();
            if (result != null && result.errorClass() != ErrorClass.UNKNOWN) {
                assertThat(appendCount).isEqualTo(before + (result.isOk() ? 1 : 0));
            }
            script.cluster().startNode(primary, StoreHealth.INTACT);
            script.waitFor("all nodes to serve", () -> replicas.stream().allMatch(script::serves));
        }
        assertThat(appendCount).isPositive();
    }

    @Test
    void a_script_is_forwarded_to_the_next_primary_when_its_node_stops() {
        SimHost primary = replicas.get(0);
        Supplier<@Nullable Reply> running =
                script.begin(replicas.get(1), eval(APPEND_TO_BOTH_KEYS));
        script.seconds(0.02);
        script.cluster().stop(primary);
        script.waitFor("the script's reply", () -> running.get() != null);
        assertThat(running.get()).matches(reply -> reply != null && reply.isOk());
        assertThat(script.primaryOf(KEY)).isNotEqualTo(primary);
        assertThat(read(replicas.get(2), OTHER)).isEqualTo("x");
    }

    @Test
    void script_kill_at_any_node_stops_an_endless_script() {
        Request endless = eval("redis.call('set', KEYS[1], 'x') while true do end");
        Supplier<@Nullable Reply> running = script.begin(replicas.get(0), endless);
        script.seconds(0.05);
        Request kill = Request.builder(Verb.SCRIPT).argument("KILL").build();
        assertThat(script.call(replicas.get(2), kill).field("ended")).isEqualTo("1");
        script.waitFor("the script's reply", () -> running.get() != null);
        assertThat(running.get())
                .matches(reply -> reply != null && reply.isError(ErrorCode.TOO_LARGE));
        assertThat(script.call(replicas.get(2), kill).field("ended")).isEqualTo("0");
        assertThat(read(replicas.get(2), KEY)).isNull();
    }

    @Test
    void endless_scripts_that_wait_for_a_thread_end_at_their_own_timeouts() {
        SimHost node = replicas.get(0);
        Set<Integer> slots = new HashSet<>();
        List<Supplier<@Nullable Reply>> pending = script.keys("key")
                .filter(key -> script.primaryOf(key) == node)
                .filter(key -> slots.add(Slots.of(key.getBytes(UTF_8))))
                .limit(70)
                .map(key -> script.begin(node, eval("while true do end", key)))
                .toList();
        script.seconds(0.01);
        assertThat(pending).allMatch(each -> each.get() == null);
        script.waitFor("all replies", () -> pending.stream().allMatch(each -> each.get() != null));
        assertThat(pending)
                .extracting(Supplier::get)
                .allMatch(reply -> reply != null && reply.text().contains("nothing was"));
    }

    @Test
    void a_script_that_is_long_only_to_compile_runs_on_the_event_loop_from_the_second_call_on() {
        Request large = eval(
                "if #KEYS == 0 then " + "redis.call('get', 'k') ".repeat(3_000) + "end return 1");
        assertThat(script.call(replicas.get(0), large).isOk()).isTrue();
        Supplier<@Nullable Reply> second = script.begin(replicas.get(0), large);
        script.seconds(0.02);
        assertThat(second.get()).isNotNull();
    }
}
