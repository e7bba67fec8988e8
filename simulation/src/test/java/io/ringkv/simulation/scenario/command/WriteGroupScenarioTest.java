package io.ringkv.simulation.scenario.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.simulation.cluster.PageAudit;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Scenario;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.settings.ClusterSettings;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** Pipelined writes to one slot share log entries, and behave as if each had its own. */
@Tag("thorough")
class WriteGroupScenarioTest {
    private static final String KEY = Scenario.KEY;
    private static final int SLOT = Slots.of(KEY.getBytes(StandardCharsets.UTF_8));

    private final Script script =
            new Script(Script.withSlots(Rules.ALL, ClusterSettings.SLOTS_MIN));
    private final SimHost primary = script.primaryOf(KEY);
    private final SimHost replica = script.replicasOf(KEY).get(1);

    @AfterEach
    void noPageIsLostOrLeaked() {
        script.heal();
        script.seconds(5);
        assertThat(PageAudit.problems(script.cluster())).isEmpty();
        assertThat(script.broken()).isEmpty();
    }

    private List<String> pipeline(SimHost node, List<String> commands) {
        RedisClient client = script.redis(node);
        commands.forEach(client::send);
        script.waitFor("the replies", () -> client.received().size() == commands.size());
        return client.received();
    }

    private static List<String> numbers(String prefix, int count) {
        return IntStream.rangeClosed(1, count).mapToObj(i -> prefix + i).toList();
    }

    @Test
    void a_pipeline_takes_fewer_log_positions_than_it_has_commands() {
        long before = script.cluster().core(primary).position(SLOT);
        assertThat(pipeline(replica, numbers("RPUSH " + KEY + " ", 320)))
                .isEqualTo(numbers("", 320));
        assertThat(script.cluster().core(primary).position(SLOT) - before).isLessThan(160);
        assertThat(script.redis(replica, "LRANGE " + KEY + " 0 -1"))
                .isEqualTo(numbers("", 320).toString());
    }

    @Test
    void groups_grow_while_each_fits_into_a_time_slice() {
        script.redis(primary, "SET " + KEY + " 0");
        long before = script.cluster().core(primary).position(SLOT);

        assertThat(pipeline(replica, Collections.nCopies(2_000, "INCR " + KEY)))
                .isEqualTo(numbers("", 2_000));

        assertThat(script.cluster().core(primary).position(SLOT) - before).isLessThan(2_000 / 32);
    }

    @Test
    void each_command_sees_the_earlier_ones_and_a_failed_one_changes_nothing() {
        String members = String.join(" 1 ", numbers("m", 100));
        assertThat(pipeline(
                        primary,
                        List.of(
                                "ZADD " + KEY + " 1 " + members,
                                "ZADD " + KEY + " inf m1",
                                "ZINCRBY " + KEY + " -inf m1",
                                "EXPIRE " + KEY + " 100",
                                "ZREMRANGEBYSCORE " + KEY + " 1 inf",
                                "SADD " + KEY + " " + members,
                                "PERSIST " + KEY,
                                "SET " + KEY + " 5 EX 100",
                                "INCR " + KEY)))
                .containsExactly(
                        "100",
                        "0",
                        "ERR resulting score is not a number (NaN)",
                        "1",
                        "100",
                        "101",
                        "0",
                        "OK",
                        "6");
    }

    @Test
    void moves_between_two_lists_share_log_entries() {
        String other = "{" + KEY + "}other";
        script.redis(primary, "RPUSH " + KEY + " " + String.join(" ", numbers("", 320)));
        long before = script.cluster().core(primary).position(SLOT);

        assertThat(pipeline(
                        replica,
                        Collections.nCopies(320, "LMOVE " + KEY + " " + other + " LEFT RIGHT")))
                .isEqualTo(numbers("", 320));

        assertThat(script.cluster().core(primary).position(SLOT) - before).isLessThan(320);
        assertThat(script.redis(replica, "LRANGE " + other + " 0 -1"))
                .isEqualTo(numbers("", 320).toString());
    }

    @Test
    void a_group_copies_renames_and_replaces_the_pages_that_it_has_written() {
        String other = "{" + KEY + "}other";
        String both = " " + KEY + " " + other;
        long before = script.cluster().core(primary).position(SLOT);
        assertThat(pipeline(
                        primary,
                        List.of(
                                "SADD " + KEY + " " + String.join(" ", numbers("m", 100)),
                                "COPY" + both,
                                "SREM " + other + " m1",
                                "SMOVE" + both + " m1",
                                "RENAME" + both,
                                "SUNIONSTORE" + both,
                                "SADD " + KEY + " new",
                                "COPY" + both + " REPLACE",
                                "DEL " + KEY,
                                "SCARD " + other)))
                .containsExactly("100", "1", "1", "1", "OK", "99", "1", "1", "1", "100");
        assertThat(script.cluster().core(primary).position(SLOT) - before)
                .as("log positions, of which these commands take 189 one by one")
                .isLessThan(189);
    }

    @Test
    void an_isolated_primary_acknowledges_neither_writes_nor_that_nothing_has_changed() {
        script.redis(primary, "SADD " + KEY + " a");
        script.replicasOf(KEY).subList(1, 3).forEach(other -> script.cut(primary, other));
        RedisClient unchanged =
                script.redis(primary).send("SADD " + KEY + " a").send("SADD " + KEY + " a");
        script.seconds(0.01);
        RedisClient changed =
                script.redis(primary).send("SADD " + KEY + " a").send("SADD " + KEY + " b");
        script.seconds(6);
        assertThat(unchanged.received()).containsExactly("closed");
        assertThat(changed.received()).containsExactly("closed");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 100, 200})
    void every_acknowledged_push_keeps_its_position_when_the_primary_dies(int repliesBefore) {
        RedisClient client = script.redis(replica);
        int sent = 0;
        while (client.received().size() < repliesBefore) {
            for (int i = 0; i < 10; i++) {
                client.send("RPUSH " + KEY + " " + ++sent);
            }
            script.seconds(0.0002);
        }
        script.cluster().kill(primary);
        int total = sent;
        script.waitFor("the replies", () -> client.received().size() == total);

        List<String> stored =
                List.of(script.redis(replica, "LRANGE " + KEY + " 0 -1").split("\\D+"));
        assertThat(stored).doesNotHaveDuplicates();
        for (int i = 0; i < total; i++) {
            String reply = client.received().get(i);
            String element = Integer.toString(i + 1);
            if (reply.matches("\\d+")) {
                assertThat(stored.indexOf(element)).isEqualTo(Integer.parseInt(reply));
            } else if (!reply.startsWith("UNKNOWN")) {
                assertThat(stored).as(reply).doesNotContain(element);
            }
        }
        script.cluster().startNode(primary, StoreHealth.INTACT);
    }
}
