package io.ringkv.simulation.scenario.rules;

import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.world.SimHost;

import java.util.List;

/** The schedules of {@link RuleScheduleTest} for writes that share an evaluation. */
final class SharingSchedules {
    private static final String KEY = RuleFixture.KEY;

    /** The network divides pipelines at random. */
    private static final int ROUNDS = 10;

    private SharingSchedules() {}

    /** The run has changed the shared buffer by the time that one of its commands fails. */
    static void aRunFailsAfterTheWriteOfAnotherClient(Script script) {
        SimHost primary = script.primaryOf(KEY);
        String increment = "INCR " + KEY;
        for (int round = 1; round <= ROUNDS; round++) {
            RedisClient first = script.redis(primary).send("EXISTS " + KEY);
            RedisClient second = script.redis(primary).send("EXISTS " + KEY);
            script.seconds(0.1);
            primary.pause();
            first.send(increment);
            script.seconds(0.01);
            second.pipeline(List.of(
                    increment, increment, increment, "LPUSH " + KEY + " element", increment));
            script.seconds(0.01);
            primary.resume();
            script.seconds(0.1);
        }
        expectCount(script, script.redis(primary, "GET " + KEY), 5 * ROUNDS);
    }

    static void aReadFollowsAWriteOfItsPipeline(Script script) {
        RedisClient client = script.redis(script.primaryOf(KEY));
        for (int round = 1; round <= ROUNDS; round++) {
            client.pipeline(List.of("INCR " + KEY, "GET " + KEY));
            script.seconds(0.1);
            expectCount(script, client.received().get(2 * round - 1), round);
        }
    }

    private static void expectCount(Script script, String count, int increments) {
        if (!count.equals(Integer.toString(increments))) {
            script.violated(increments + " increments have counted to " + count);
        }
    }
}
