package io.ringkv.simulation.scenario.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.model.settings.CrossSlot;
import io.ringkv.node.core.config.Rules;
import io.ringkv.protocol.Formats;
import io.ringkv.redis.wire.RespException;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.settings.Layout;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Pipelines that the consistency group of three replicas executes as runs. */
class RunScenarioTest {
    private static final int ROUNDS = 10;
    private static final int DATABASE = 1;

    private Script script = cluster(Formats.CURRENT);
    private final List<String> keys = script.keys("key", 4);
    private final List<String> commands = new ArrayList<>();
    private final List<String> expected = new ArrayList<>();
    private int round;

    private static Script cluster(int format) {
        Script script =
                new Script(Script.fewSlots(Rules.ALL).sized(3, 3).layout(Layout.COLOCATED), format);
        script.colocate();
        return script;
    }

    @AfterEach
    void nothingIsViolated() {
        assertThat(script.violations()).isEmpty();
    }

    private SimHost primary() {
        return script.primaryOf(keys.get(0));
    }

    private SimHost node(boolean isPrimary) {
        return script.replicasOf(keys.get(0)).get(isPrimary ? 0 : 1);
    }

    private void add(String command, Object reply) {
        commands.add(command);
        expected.add(reply.toString());
    }

    /** Each reply shows whether a command was lost, repeated or overtaken. */
    private void addRounds() {
        for (int i = 0; i < ROUNDS; i++) {
            round++;
            add("INCR " + keys.get(0), round);
            add("RPUSH " + keys.get(1) + " " + round, round);
            add("GET " + keys.get(0), round);
            add("MSET " + keys.get(2) + " " + round + " " + keys.get(3) + " x", "OK");
            add("LINDEX " + keys.get(1) + " -1", round);
        }
    }

    private RedisClient send(RedisClient client) {
        client.pipeline(commands);
        commands.clear();
        return client;
    }

    private void assertReplies(RedisClient client) {
        script.waitFor("all replies", () -> client.received().size() >= expected.size());
        assertThat(client.received()).isEqualTo(expected);
    }

    @Test
    void a_pipeline_is_forwarded_as_a_few_requests() {
        addRounds();

        assertReplies(send(script.redis(node(false))));

        assertThat(script.stat(node(false), "forwarded")).isLessThan(expected.size() / 4);
        assertThat(script.stat(primary(), "writes")).isEqualTo(3 * ROUNDS);
        assertThat(script.stat(primary(), "hits")).isEqualTo(2 * ROUNDS);
    }

    @Test
    void runs_are_split_while_a_member_may_be_of_the_previous_release() {
        script = cluster(Formats.PREVIOUS);
        script.set(CrossSlot.STRICT);
        addRounds();

        assertReplies(send(script.redis(node(false))));

        assertThat(script.stat(node(false), "forwarded")).isEqualTo(expected.size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void another_database_has_runs_too_and_their_failover_is_invisible(boolean areExecuted) {
        SimHost primary = script.cluster()
                .member(Objects.requireNonNull(
                                script.cluster().view().primaryOf(Slots.ofDatabase(DATABASE)))
                        .id());
        SimHost other = script.cluster().nodes().stream()
                .filter(node -> node != primary)
                .findFirst()
                .orElseThrow();
        add("SELECT " + DATABASE, "OK");
        addRounds();
        RedisClient client = send(script.redis(other));
        assertReplies(client);
        assertThat(script.stat(other, "forwarded")).isLessThan(expected.size() / 4);

        script.cutOneWay(areExecuted ? primary : other, areExecuted ? other : primary);
        addRounds();
        send(client);
        script.seconds(0.05);
        script.cluster().kill(primary);
        add("MOVE " + keys.get(0) + " 0", 1);
        add("SELECT 0", "OK");
        add("GET " + keys.get(0), round);
        add("EXISTS " + keys.get(1), 0);

        assertReplies(send(client));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_failed_command_affects_no_other_of_its_run(boolean atPrimary) {
        addRounds();
        add(
                "LLEN " + keys.get(0),
                "WRONGTYPE Operation against a key holding the wrong kind of value");
        addRounds();

        assertReplies(send(script.redis(node(atPrimary))));
        assertThat(script.stat(primary(), "hits")).isEqualTo(4 * ROUNDS + 1);
    }

    @Test
    void an_error_at_the_start_of_a_run_is_the_reply_of_one_command() {
        String filter = "{" + keys.get(0) + "}filter";
        RedisClient client = script.redis(primary());
        add("BF.RESERVE " + filter + " 0.0001 1 NONSCALING", "OK");
        add("BF.ADD " + filter + " first", 1);
        assertReplies(send(client));

        for (int i = 0; i < ROUNDS; i++) {
            add("BF.ADD " + filter + " second", "ERR non scaling filter is full");
        }
        addRounds();

        assertReplies(send(client));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_full_store_refuses_only_the_commands_of_a_run_that_need_space(boolean atPrimary) {
        addRounds();
        RedisClient client = send(script.redis(node(atPrimary)));
        assertReplies(client);
        script.cluster().nodes().forEach(node -> script.cluster().diskFull(node, true));
        for (int i = 0; i < ROUNDS; i++) {
            add("GET " + keys.get(0), round);
            add("INCR " + keys.get(0), RespException.OUT_OF_MEMORY);
            add("LPOP " + keys.get(1), i + 1);
        }

        assertReplies(send(client));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_primary_that_is_deposed_with_replies_sends_none_of_them(boolean replicasGetRecords) {
        SimHost deposed = primary();
        RedisClient client = script.redis(deposed);
        script.seconds(0.1);
        for (SimHost other : script.replicasOf(keys.get(0)).subList(1, 3)) {
            script.cutOneWay(other, deposed);
            if (!replicasGetRecords) {
                script.cutOneWay(deposed, other);
            }
        }
        script.cut(deposed, script.cluster().coordinators().first());
        addRounds();
        send(client);

        script.waitFor("another primary", () -> primary() != deposed && script.serves(primary()));
        assertThat(client.received()).isEmpty();
        assertThat(script.redis(primary(), "GET " + keys.get(0)))
                .isEqualTo(replicasGetRecords ? "" + round : "nil");
        script.heal();

        assertReplies(client);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_failover_is_invisible_to_the_runs_of_another_node(boolean areExecuted) {
        SimHost primary = primary();
        SimHost other = node(false);
        RedisClient client = script.redis(other);
        script.seconds(0.1);
        script.cutOneWay(areExecuted ? primary : other, areExecuted ? other : primary);
        addRounds();
        send(client);
        script.seconds(0.05);

        script.cluster().kill(primary);
        addRounds();
        send(client);

        assertReplies(client);
    }

    @Test
    void a_run_of_reads_waits_only_for_the_writes_that_it_has_seen() {
        SimHost primary = primary();
        RedisClient writer = script.redis(primary);
        RedisClient ofOthers = script.redis(primary);
        RedisClient ofWritten = script.redis(primary);
        script.seconds(0.1);
        script.cluster()
                .nodes()
                .forEach(node -> script.cluster().disks().of(node).delaySyncs(1_000_000_000L));
        writer.send("SET " + keys.get(3) + " new");
        script.seconds(0.05);

        ofOthers.pipeline(
                List.of("GET " + keys.get(0), "GET " + keys.get(1), "GET " + keys.get(2)));
        ofWritten.pipeline(
                List.of("GET " + keys.get(0), "GET " + keys.get(3), "GET " + keys.get(1)));
        script.seconds(0.2);

        assertThat(ofOthers.received()).containsExactly("nil", "nil", "nil");
        assertThat(ofWritten.received()).doesNotContain("new");
        script.seconds(3);
        assertThat(ofWritten.received()).containsExactly("nil", "new", "nil");
    }
}
