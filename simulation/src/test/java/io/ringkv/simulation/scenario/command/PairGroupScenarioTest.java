package io.ringkv.simulation.scenario.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.NodeTiming;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.simulation.cluster.PageAudit;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.settings.ClusterSettings;
import io.ringkv.simulation.settings.SimSettings;
import io.ringkv.simulation.world.SimHost;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;

/** Pipelined writes to the same two slots of the consistency group share log entries, and behave as if each had its own. */
@Tag("thorough")
class PairGroupScenarioTest {
    private final SimSettings settings = Script.withSlots(Rules.ALL, ClusterSettings.SLOTS_MIN);

    /** With a lease, only a missing commit keeps an isolated primary from answering. */
    private final Script script = new Script(
            settings.cluster(settings.cluster().withLeases(NodeTiming.DEFAULT.leaseNanos())));

    private final List<String> keys = script.keys("key", 4);
    private final String a = keys.get(0);
    private final String b = keys.get(1);
    private final SimHost primary;
    private final SimHost replica;

    PairGroupScenarioTest() {
        script.colocate();
        primary = script.primaryOf(a);
        replica = script.replicasOf(a).get(1);
        assertThat(slotOf(a)).isNotEqualTo(slotOf(b));
    }

    @AfterEach
    void noPageIsLostOrLeaked() {
        script.heal();
        script.waitFor(
                "the page collector", () -> PageAudit.problems(script.cluster()).isEmpty());
        assertThat(script.broken()).isEmpty();
    }

    private static int slotOf(String key) {
        return Slots.of(key.getBytes(StandardCharsets.UTF_8));
    }

    private List<String> replies(RedisClient client, int count) {
        script.waitFor("the replies", () -> client.received().size() == count);
        return client.received();
    }

    /** Sends moves there and back, and returns the replies that they must get. */
    private List<String> sendMoves(RedisClient client, int pairs) {
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < pairs; i++) {
            client.send("LMOVE " + a + " " + b + " LEFT RIGHT")
                    .send("LMOVE " + b + " " + a + " LEFT RIGHT");
            expected.addAll(Collections.nCopies(2, Integer.toString(i % 7)));
        }
        return expected;
    }

    @Test
    void a_pipeline_takes_fewer_log_positions_than_it_has_commands() {
        script.redis(primary, "RPUSH " + a + " 0 1 2 3 4 5 6");
        long before = script.cluster().core(primary).position(slotOf(a));
        RedisClient client = script.redis(replica);

        List<String> expected = sendMoves(client, 100);

        assertThat(replies(client, 200)).isEqualTo(expected);
        assertThat(script.cluster().core(primary).position(slotOf(a)) - before).isLessThan(100);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void each_write_is_applied_once_when_its_reply_is_lost_with_the_primary(boolean isReplicated) {
        script.redis(primary, "RPUSH " + a + " 0 1 2 3 4 5 6");
        RedisClient client = script.redis(replica);
        script.replicasOf(a)
                .subList(1, isReplicated ? 2 : 3)
                .forEach(node -> script.cutOneWay(primary, node));
        List<String> expected = sendMoves(client, 10);
        script.seconds(0.05);

        script.cluster().kill(primary);

        assertThat(replies(client, 20)).isEqualTo(expected);
        assertThat(script.redis(replica, "LRANGE " + a + " 0 -1"))
                .isEqualTo("[3, 4, 5, 6, 0, 1, 2]");
        script.cluster().startNode(primary, StoreHealth.INTACT);
    }

    @Test
    void writes_that_change_nothing_wait_for_the_commit_of_what_they_saw_in_the_second_slot() {
        script.redis(primary, "GET " + a);
        script.replicasOf(a).subList(1, 3).forEach(node -> script.cutOneWay(primary, node));
        script.redis(primary).send("SET " + b + " y");
        script.seconds(0.005);
        RedisClient client = script.redis(primary);

        Collections.nCopies(2, "MSETNX " + a + " 1 " + b + " 1").forEach(client::send);

        script.seconds(0.05);
        assertThat(client.received()).isEmpty();
        script.heal();
        assertThat(replies(client, 2)).containsOnly("0");
    }

    @Test
    void a_list_that_is_empty_between_two_writes_loses_its_expiry() {
        List.of("RPUSH " + a + " 0", "RPUSH " + b + " 0", "EXPIRE " + a + " 900")
                .forEach(command -> script.redis(primary, command));
        RedisClient client = script.redis(primary);

        List<String> expected = sendMoves(client, 1);

        assertThat(replies(client, 2)).isEqualTo(expected);
        assertThat(script.redis(primary, "TTL " + a)).isEqualTo("-1");
    }

    /** Each command is repeated, because a collection then stays open. In them, # and @ are the keys, and ? is a number. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "LRANGE # 0 -1,RPUSH # ? ? ?,LPUSHX # ?,LPOP # 2,LMOVE # @ LEFT RIGHT,LTRIM # 1 -1,LSET # ? x,SORT # ALPHA STORE @,RENAME # @",
                "SORT #,SADD # ? ? ? ?,SREM # ? ?,SMOVE # @ ?,SUNIONSTORE # @,COPY # @ REPLACE,DEL # @",
                "ZRANGE # 0 -1 WITHSCORES,ZADD # ? ? ? ?,ZADD # XX CH ? ?,ZINCRBY # 1 ?,ZPOPMIN #,ZRANGESTORE # @ 0 ?,EXPIRE # 900 NX",
                "HMGET # 1 2 3 4 5,HSET # ? ? ? ?,HDEL # ? ?,HEXPIRE # 900 NX FIELDS 2 ? ?,HEXPIRE # 0 FIELDS 2 ? ?,HPERSIST # FIELDS 1 ?",
                "XRANGE # - +,XADD # MAXLEN ? 1-* f ?,XADD # NOMKSTREAM 1-* f ?,XDEL # 1-?,XGROUP CREATE # ? 0 MKSTREAM,DEL #"
            })
    void a_pipeline_gets_the_replies_of_its_commands_sent_one_by_one(String choices) {
        List<String> templates = List.of(choices.split(",", -1));
        Random random = new Random(1);
        List<String> commands = new ArrayList<>();
        List<String> expected = new ArrayList<>();
        String template = templates.get(1);
        for (int i = 0; i < 400; i++) {
            template = random.nextInt(4) == 0
                    ? templates.get(random.nextInt(templates.size()))
                    : template;
            String command = Pattern.compile("\\?")
                    .matcher(template)
                    .replaceAll(any -> Integer.toString(random.nextInt(20)));
            int first = random.nextInt(4) == 0 ? 1 : 0;
            commands.add(command.replace("#", keys.get(first)).replace("@", keys.get(1 - first)));
            expected.add(script.redis(
                    primary,
                    command.replace("#", keys.get(2 + first)).replace("@", keys.get(3 - first))));
        }
        RedisClient client = script.redis(replica);

        commands.forEach(client::send);

        assertThat(replies(client, commands.size())).isEqualTo(expected);
    }

    @Test
    void a_delete_that_finds_nothing_waits_for_the_commit_of_the_earlier_delete() {
        script.redis(primary, "SET " + b + " x");
        script.redis(primary, "GET " + a);
        script.replicasOf(a).subList(1, 3).forEach(node -> script.cutOneWay(primary, node));
        script.redis(primary).send("DEL " + b);
        script.seconds(0.01);
        RedisClient client = script.redis(primary).send("DEL " + a + " " + b);
        script.seconds(0.05);
        assertThat(client.received()).isEmpty();

        script.heal();
        script.waitFor("the reply", () -> !client.received().isEmpty());
        assertThat(client.received()).containsExactly("0");
    }
}
