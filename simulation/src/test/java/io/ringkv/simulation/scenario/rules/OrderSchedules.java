package io.ringkv.simulation.scenario.rules;

import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.world.SimHost;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The schedules of {@link RuleScheduleTest} for {@code cross-slot strict}. With one replica, database 0 is a consistency group. */
final class OrderSchedules {
    private static final String LONG_WORK = "for i = 1, 300000 do end ";
    private static final int PIPELINES = 3;
    private static final int DEPTH = 20;

    private final Script script;
    private final String first;
    private final String second;

    /** A node that is the primary of neither key. */
    private final SimHost other;

    OrderSchedules(Script script) {
        this.script = script;
        List<SimHost> nodes = script.cluster().nodes();
        if (script.cluster().view().replicas() == 1) {
            script.colocate();
            first = script.keys("first", 1).get(0);
            second = script.keys("second", 1).get(0);
        } else {
            first = script.keyOf(nodes.get(0));
            second = script.keyOf(nodes.get(1));
        }
        other = nodes.stream()
                .filter(node -> node != script.primaryOf(first) && node != script.primaryOf(second))
                .findFirst()
                .orElseThrow();
    }

    void halfOfAnMsetIsDelayed() {
        delayTheFirstKey("MSET " + first + " 1 " + second + " 1");
    }

    void theFirstWriteOfAPipelineIsDelayed() {
        delayTheFirstKey("SET " + first + " 1", "SET " + second + " 1");
    }

    private void delayTheFirstKey(String... commands) {
        script.cutOneWay(other, script.primaryOf(first));
        Stream.of(commands).forEach(script.redis(other)::send);
        script.seconds(0.2);
        if (get(second).equals("1") && get(first).equals("nil")) {
            script.violated("the second key was written without the first");
        }
    }

    private String get(String key) {
        return script.redis(script.primaryOf(key), "GET " + key);
    }

    void aLongScriptReturnsFromTheGroup() {
        RedisClient client = script.redis(other)
                .send("EVAL", LONG_WORK + "return redis.call('incr', ARGV[1])", "1", first, second)
                .send("INCR " + second)
                .send("INCR " + second);
        script.seconds(3);
        MessagingSchedules.expect(script, client, "1", "2", "3");
    }

    void theReplyToAReadIsLostAfterTheNextWrite() {
        RedisClient client = sendWithoutReplies("GET " + first, "SET " + second + " 1");
        script.redis(script.primaryOf(first), "SET " + first + " " + get(second));
        reconnect();
        MessagingSchedules.expect(script, client, "nil", "OK");
    }

    void theReplyToATransactionIsLost() {
        RedisClient client = sendWithoutReplies("MULTI", "INCR " + first, "INCR " + second, "EXEC");
        reconnect();
        MessagingSchedules.expect(script, client, "OK", "QUEUED", "QUEUED", "[1, 1]");
    }

    void theRepliesToRunsAreLost() {
        script.cutOneWay(script.primaryOf(first), other);
        RedisClient client = sendIncrements(script, other, first);
        reconnect();
        expectCounts(script, client);
    }

    private static RedisClient sendIncrements(Script script, SimHost node, String key) {
        RedisClient client = script.redis(node);
        for (int i = 0; i < PIPELINES; i++) {
            script.seconds(0.02);
            client.pipeline(Collections.nCopies(DEPTH, "INCR " + key));
        }
        return client;
    }

    private static void expectCounts(Script script, RedisClient client) {
        MessagingSchedules.expect(
                script,
                client,
                IntStream.rangeClosed(1, PIPELINES * DEPTH)
                        .mapToObj(Integer::toString)
                        .toArray(String[]::new));
    }

    private RedisClient sendWithoutReplies(String... commands) {
        script.cutOneWay(script.primaryOf(first), other);
        RedisClient client = script.redis(other);
        Stream.of(commands).forEach(client::send);
        script.seconds(0.2);
        return client;
    }

    private void reconnect() {
        script.seconds(2.5);
        script.heal();
        script.seconds(3);
    }
}
