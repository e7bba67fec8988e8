package io.ringkv.simulation.scenario.rules;

import static io.ringkv.simulation.scenario.rules.MessagingSchedules.expect;
import static io.ringkv.simulation.scenario.rules.MessagingSchedules.failOver;

import io.ringkv.node.port.StoreHealth;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;

import java.util.stream.Stream;

/** The schedules of {@link RuleScheduleTest} for the requests that a node retries for its clients. */
final class RetrySchedules {

    private static final String KEY = RuleFixture.KEY;

    private RetrySchedules() {}

    /** The commands are committed, and their replies do not reach the client's node, which is no replica of them either. */
    private static RedisClient sendWithoutReplies(RuleFixture fixture, String... commands) {
        fixture.script.cutOneWay(fixture.primary, fixture.third);
        RedisClient client = fixture.script.redis(fixture.third);
        Stream.of(commands).forEach(client::send);
        fixture.script.seconds(0.3);
        return client;
    }

    static void theReplyToAWriteIsLost(RuleFixture fixture) {
        RedisClient client = sendWithoutReplies(fixture, "INCR " + KEY);
        failOver(fixture);
        fixture.script.seconds(3);
        expect(fixture.script, client, "1");
    }

    static void theOnlyReplicaWithTheReplyRestarts(RuleFixture fixture) {
        sendWithoutReplies(fixture, "INCR " + KEY);
        fixture.cluster().kill(fixture.primary);
        fixture.cluster().kill(fixture.successor);
        fixture.cluster().startNode(fixture.successor, StoreHealth.INTACT);
        fixture.script.seconds(5);
        RedisClient reader = fixture.script.redis(fixture.third).send("GET " + KEY);
        fixture.script.seconds(1);
        expect(fixture.script, reader, "1");
    }

    static void theRepliesToAPipelineAreLost(RuleFixture fixture) {
        RedisClient client = sendWithoutReplies(
                fixture, "GET " + KEY, "DEL " + KEY, "SET " + KEY + " a", "GET " + KEY);
        failOver(fixture);
        fixture.script.seconds(3);
        expect(fixture.script, client, "nil", "0", "OK", "a");
    }

    static void aPipelinedScriptNeedsAnotherSlot(RuleFixture fixture) {
        // After a first run in one slot, the script no longer pauses its pipeline.
        String incr = "redis.call('get', ARGV[1]) return redis.call('incr', KEYS[1])";
        RedisClient client = fixture.script
                .redis(fixture.third)
                .send("EVAL", incr, "1", KEY, KEY)
                .send("EVAL", incr, "1", KEY, fixture.script.keyOf(fixture.third))
                .send("INCR " + KEY);
        fixture.script.seconds(1);
        expect(fixture.script, client, "1", "2", "3");
    }

    /** A primary that is cut off serves a read by its lease, while the write before it waits for the next primary. */
    static void aReadSucceedsBehindAWriteThatIsRetried(RuleFixture fixture) {
        Script script = fixture.script;
        String beside = "{" + KEY + "}beside";
        script.redis(fixture.primary, "GET " + beside);
        fixture.cutOff(fixture.primary);
        RedisClient client =
                script.redis(fixture.primary).send("INCR " + KEY).send("GET " + beside);
        fixture.waitForPrimaryOtherThan(fixture.primary);
        script.redis(fixture.third, "MSET " + KEY + " 10 " + beside + " new");
        script.heal();
        script.seconds(3);
        expect(script, client, "11", "new");
    }

    /** The first attempt is held up in the network until its receiver is the primary again. */
    static void anAttemptArrivesAfterItsRetry(RuleFixture fixture) {
        Script script = fixture.script;
        fixture.cutOff(fixture.primary);
        RedisClient client = script.redis(fixture.third).send("INCR " + KEY);
        script.waitFor("the reply", () -> !client.received().isEmpty());
        script.heal(fixture.primary, fixture.successor);
        script.heal(fixture.primary, fixture.cluster().coordinators().first());
        script.waitFor("the primary to return", () -> script.primaryOf(KEY) == fixture.primary);
        script.seconds(1);
        script.heal();
        script.seconds(1);
        client.send("GET " + KEY);
        script.seconds(1);
        expect(script, client, "1", "1");
    }
}
