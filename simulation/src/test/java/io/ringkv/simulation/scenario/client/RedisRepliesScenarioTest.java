package io.ringkv.simulation.scenario.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.Rules;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.settings.Layout;
import io.ringkv.simulation.settings.SimSettings;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The replies to a Redis client's writes are truthful, and a write that the client has abandoned is not applied later.
 */
@Tag("thorough")
class RedisRepliesScenarioTest {
    private static final List<String> KEYS =
            IntStream.range(0, 20).mapToObj(i -> "key" + i).toList();

    private static final SimSettings SETTINGS = SimSettings.quiet(7, Rules.ALL).sized(5, 3);

    private Script script = new Script(SETTINGS);
    private List<SimHost> nodes = script.cluster().nodes();

    /** Sends one command through the codec of a node's Redis port. */
    private String redis(SimHost node, String command) {
        RedisClient client = script.redis(node).send(command);
        for (int second = 0; second < 70 && client.received().isEmpty(); second++) {
            script.seconds(1);
        }
        return client.received().get(0);
    }

    private static String pairs(String value) {
        return KEYS.stream().map(key -> " " + key + " " + value).collect(Collectors.joining());
    }

    private String values() {
        String[] read = {"-"};
        script.waitFor("all values", () -> {
            read[0] = redis(nodes.get(0), "MGET " + String.join(" ", KEYS));
            return read[0].startsWith("[");
        });
        return read[0];
    }

    /** With two nodes paused some keys lack a majority, and with four all do. */
    @Tag("slow")
    @ParameterizedTest
    @ValueSource(ints = {2, 4})
    void a_multi_key_command_is_reported_as_rejected_only_if_it_changed_no_key(int pausedCount) {
        script = new Script(SETTINGS.layout(Layout.RELAXED));
        nodes = script.cluster().nodes();
        List<String> commands = List.of("MSET" + pairs("new"), "DEL " + String.join(" ", KEYS));
        List<SimHost> paused = nodes.subList(5 - pausedCount, 5);
        for (String command : commands) {
            assertThat(redis(nodes.get(0), "MSET" + pairs("old"))).isEqualTo("OK");
            String before = values();
            paused.forEach(script.cluster()::pause);
            script.seconds(5);
            String reply = redis(nodes.get(0), command);
            paused.forEach(script.cluster()::resume);
            script.seconds(5);
            assertThat(reply).startsWith(pausedCount == 2 ? "UNKNOWN" : "CLUSTERDOWN");
            assertThat(values().equals(before)).as(reply).isEqualTo(pausedCount == 4);
        }
        assertThat(script.broken()).isEmpty();
    }

    @Test
    void a_request_that_waits_for_a_failover_is_dropped_when_its_client_leaves() {
        SimHost primary = script.primaryOf("counter");
        SimHost replica = script.replicasOf("counter").get(1);
        Request increment = Request.builder(Verb.INCR).argument("counter").build();
        script.cluster().coordinators().all().forEach(SimHost::pause);
        script.cluster().kill(primary);
        script.seconds(0.5);
        Script.Connection abandoned = script.connect(replica);
        abandoned.send(increment);
        script.seconds(0.5);
        abandoned.close();
        script.seconds(0.5);
        script.cluster().coordinators().all().forEach(SimHost::resume);
        assertThat(redis(replica, "INCR counter")).isEqualTo("1");
    }

    @Test
    void a_pipeline_that_outruns_the_replicas_waits_for_them() {
        List<SimHost> followers = script.replicasOf("k").subList(1, 3);
        RedisClient client = script.redis(script.primaryOf("k"));
        followers.forEach(SimHost::pause);
        for (int i = 0; i < 100; i++) {
            client.send("SET {k}" + i, "x".repeat(10_000));
        }
        script.seconds(0.2);
        followers.forEach(SimHost::resume);

        script.waitFor("the replies", () -> client.received().size() == 100);
        assertThat(client.received()).containsOnly("OK");
    }

    @Test
    void a_replica_with_a_full_backlog_keeps_the_connection_of_forwarded_requests() {
        SimHost primary = script.primaryOf("k");
        SimHost slow = script.replicasOf("k").get(2);
        // Unlike a write at the default level, this one cannot be retried.
        Request.Builder put = Request.builder(Verb.PUT)
                .argument(script.keyOf(slow))
                .option(Option.LEVEL, "all")
                .value(new byte[1]);
        slow.pause();
        var forwarded = script.begin(primary, put.build());
        RedisClient client = script.redis(primary);
        for (int i = 0; i < 130; i++) {
            client.send("SET {k}" + i, Integer.toString(i % 10).repeat(10_000));
        }
        script.waitFor("the replies", () -> client.received().size() == 130);
        slow.resume();

        script.waitFor("the forwarded write", () -> forwarded.get() != null);
        assertThat(forwarded.get()).extracting(Reply::errorCode).isNull();
        assertThat(script.logged()).anyMatch(line -> line.contains("suspending replication"));
        assertThat(client.received()).containsOnly("OK");
        script.seconds(3);
        assertThat(script.cluster().replicas().differingSlot()).isNegative();
        assertThat(script.broken()).isEmpty();
    }

    @Test
    void a_slot_does_not_keep_the_settled_request_ids_of_keys_that_are_written_once() {
        SimHost node = nodes.get(0);
        String session = script.session() + "-a-";
        for (int i = 1; i <= 50; i++) {
            Request.Builder call = Request.builder(Verb.CALL)
                    .option(Option.REQUEST_ID, session + i)
                    .argument("INCR")
                    .argument("{t}" + i);
            Reply reply =
                    script.call(node, (i == 1 ? call : call.option(Option.SETTLED, i - 1)).build());
            assertThat(reply.block()).asString().isEqualTo(":1\r\n");
        }
        script.seconds(1);
        int slot = Slots.of("{t}".getBytes(StandardCharsets.US_ASCII));
        assertThat(script.replicasOf("{t}"))
                .allSatisfy(replica -> assertThat(script.cluster().core(replica).requestIds(slot))
                        .isEqualTo(1));
        assertThat(script.broken()).isEmpty();
    }
}
