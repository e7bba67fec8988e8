package io.ringkv.simulation.scenario.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.node.core.config.Rules;
import io.ringkv.protocol.Reply;
import io.ringkv.simulation.client.SimRedisConnection;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.settings.Layout;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Pipelines of the text protocol that the consistency group of three replicas executes as runs. */
class VerbRunScenarioTest {
    private static final int ROUNDS = 10;

    private final Script script =
            new Script(Script.fewSlots(Rules.ALL).sized(3, 3).layout(Layout.COLOCATED));
    private final List<String> keys = script.keys("key", 5);
    private final List<String> lines = new ArrayList<>();
    private final List<String> expected = new ArrayList<>();
    private final List<Reply> received = new ArrayList<>();
    private int round;

    @BeforeEach
    void colocate() {
        script.colocate();
    }

    @AfterEach
    void nothingIsViolated() {
        assertThat(script.violations()).isEmpty();
    }

    private SimHost node(boolean isPrimary) {
        return script.replicasOf(keys.get(0)).get(isPrimary ? 0 : 1);
    }

    /** @param reply a regular expression for the status line, followed by the value */
    private void add(String line, String reply) {
        lines.add(line);
        expected.add(
                reply.replace("VERSION", "v=[1-9]\\d*\\.[1-9]\\d*").replace("ACKS", "acks=[23]/3"));
    }

    /** Each reply shows whether a verb was lost, repeated or overtaken. */
    private void addRounds() {
        for (int i = 0; i < ROUNDS; i++) {
            round++;
            add("INCR " + keys.get(0), "OK VERSION value=" + round + " ACKS");
            add("GET " + keys.get(0), "VALUE VERSION " + round);
            add("GET " + keys.get(1), "NOT_FOUND");
            add("PUT --ttl=1h " + keys.get(1) + " x", "OK VERSION ACKS");
            add("DELETE " + keys.get(2), "OK existed=0");
            add("PUT --if=present " + keys.get(3) + " x", "CONFLICT.*");
            add("EXISTS " + keys.get(1), "OK VERSION ttl-ms=\\d+ bytes=1 until-ms=\\d+.*");
            add("DELETE " + keys.get(1), "OK VERSION existed=1 ACKS");
        }
    }

    private SimRedisConnection send(SimRedisConnection client) {
        client.together(() -> lines.forEach(client::send));
        lines.clear();
        return client;
    }

    private void assertReplies() {
        script.waitFor("all replies", () -> received.size() >= expected.size());
        assertThat(received)
                .zipSatisfy(
                        expected, (reply, pattern) -> assertThat(textOf(reply)).matches(pattern));
    }

    private static String textOf(Reply reply) {
        byte[] value = reply.block();
        return value == null
                ? reply.line().toString()
                : "VALUE " + reply.fields() + " " + new String(value, StandardCharsets.UTF_8);
    }

    @Test
    void a_pipeline_is_forwarded_as_a_few_requests() {
        addRounds();
        send(script.text(node(false), received::add));

        assertReplies();
        assertThat(script.stat(node(false), "forwarded")).isLessThan(expected.size() / 2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void each_write_of_a_key_has_a_version_of_its_own(boolean atPrimary) {
        SimRedisConnection client = script.text(node(atPrimary), received::add);
        RedisClient other = script.redis(node(atPrimary));
        script.seconds(0.1);
        for (int i = 0; i < ROUNDS; i++) {
            add("PUT " + keys.get(0) + " " + i, "OK VERSION ACKS");
            add("GET " + keys.get(0), "VALUE VERSION \\w+");
        }
        send(client);
        other.pipeline(Collections.nCopies(ROUNDS, "SET " + keys.get(0) + " other"));

        assertReplies();
        Map<String, String> values = new HashMap<>();
        for (int i = 0; i < ROUNDS; i++) {
            assertThat(values.put(received.get(2 * i).field("v"), "" + i)).isNull();
            Reply read = received.get(2 * i + 1);
            assertThat(read.block())
                    .asString(StandardCharsets.UTF_8)
                    .isEqualTo(values.getOrDefault(read.field("v"), "other"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_failed_verb_affects_no_other_of_its_run(boolean atPrimary) {
        add("PUT " + keys.get(4) + " text", "OK VERSION ACKS");
        addRounds();
        add("INCR " + keys.get(4), "ERR FATAL NOT_A_NUMBER.*");
        addRounds();

        send(script.text(node(atPrimary), received::add));

        assertReplies();
    }

    @Test
    void commands_and_transactions_keep_their_place_between_runs() {
        addRounds();
        add("SELECT 1", "OK");
        add("GET " + keys.get(0), "NOT_FOUND");
        add("PUT " + keys.get(0) + " other", "OK VERSION ACKS");
        add("SELECT 0", "OK");
        addRounds();
        add("MULTI", "OK");
        add("PUT " + keys.get(0) + " discarded", "OK QUEUED");
        add("PUT " + keys.get(1) + " discarded", "OK QUEUED");
        add("DISCARD", "OK");
        addRounds();

        send(script.text(node(false), received::add));

        assertReplies();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_failover_is_invisible_and_each_reply_keeps_its_version(boolean areExecuted) {
        SimHost primary = node(true);
        SimHost other = node(false);
        SimRedisConnection client = script.text(other, received::add);
        script.seconds(0.1);
        script.cutOneWay(areExecuted ? primary : other, areExecuted ? other : primary);
        addRounds();
        send(client);
        script.seconds(0.05);

        script.cluster().kill(primary);
        addRounds();
        send(client);

        assertReplies();
    }
}
