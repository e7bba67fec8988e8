package io.ringkv.simulation.scenario.rules;

import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;

import java.util.List;

/** The schedules of {@link RuleScheduleTest} for blocking commands, pub/sub and client-side caches. */
public final class MessagingSchedules {
    private static final String KEY = RuleFixture.KEY;

    private MessagingSchedules() {}

    static void expect(Script script, RedisClient client, String... expected) {
        if (!client.received().equals(List.of(expected))) {
            script.violated(
                    "a client received " + client.received() + " instead of " + List.of(expected));
        }
    }

    public static void failOver(RuleFixture fixture) {
        fixture.cluster().kill(fixture.primary);
        fixture.waitForPrimaryOtherThan(fixture.primary);
    }

    static void thePrimaryOfABlockedClientDies(RuleFixture fixture) {
        Script script = fixture.script;
        RedisClient consumer = script.redis(fixture.third).send("BLPOP " + KEY + " 0");
        script.seconds(0.1);
        failOver(fixture);
        script.redis(fixture.successor, "RPUSH " + KEY + " job");
        script.seconds(1);
        expect(script, consumer, "[" + KEY + ", job]");
    }

    /** The pop is committed, and its reply never reaches the client's node. */
    static void theReplyToAPopIsLost(RuleFixture fixture) {
        Script script = fixture.script;
        script.redis(fixture.primary, "RPUSH " + KEY + " first second");
        script.cutOneWay(fixture.primary, fixture.third);
        RedisClient consumer = script.redis(fixture.third).send("BLPOP " + KEY + " 0");
        script.seconds(0.3);
        failOver(fixture);
        script.seconds(3);
        expect(script, consumer, "[" + KEY + ", first]");
    }

    static void aClientLeavesDuringItsPop(RuleFixture fixture) {
        Script script = fixture.script;
        script.redis(fixture.primary, "RPUSH " + KEY + " first second");
        script.cutOneWay(fixture.primary, fixture.third);
        RedisClient consumer = script.redis(fixture.third).send("BLPOP " + KEY + " 0");
        script.seconds(0.3);
        consumer.close();
        script.seconds(0.1);
        script.heal();
        script.seconds(0.3);
        RedisClient reader = script.redis(fixture.primary).send("LRANGE " + KEY + " 0 -1");
        script.seconds(0.3);
        expect(script, reader, "[first, second]");
    }

    static void thePrimaryOfACachedKeyDies(RuleFixture fixture) {
        Script script = fixture.script;
        RedisClient cache = script.redis(fixture.third)
                .send("HELLO 3")
                .send("CLIENT TRACKING ON")
                .send("GET " + KEY);
        script.seconds(0.3);
        cache.received().clear();
        failOver(fixture);
        fixture.put(fixture.successor, "new");
        script.seconds(1);
        expect(script, cache, "[invalidate, [" + KEY + "]]");
    }

    /** The message is published as soon as the subscriber has its confirmation. */
    static void aSubscriptionIsSlowToReachAnotherNode(RuleFixture fixture) {
        Script script = fixture.script;
        script.cutOneWay(fixture.third, fixture.primary);
        RedisClient subscriber = script.redis(fixture.third).send("SUBSCRIBE news");
        script.seconds(0.3);
        if (subscriber.received().isEmpty()) {
            script.heal();
            script.waitFor("the confirmation", () -> !subscriber.received().isEmpty());
        }
        script.redis(fixture.primary, "PUBLISH news hello");
        script.seconds(0.1);
        expect(script, subscriber, "[subscribe, news, 1]", "[message, news, hello]");
    }

    static void theAcknowledgementOfAMessageIsLost(RuleFixture fixture) {
        Script script = fixture.script;
        RedisClient subscriber = script.redis(fixture.third).send("SUBSCRIBE news");
        script.seconds(0.1);
        script.cutOneWay(fixture.third, fixture.primary);
        RedisClient publisher = script.redis(fixture.primary).send("PUBLISH news hello");
        script.seconds(2.5);
        script.heal();
        script.seconds(1);
        expect(script, publisher, "1");
        expect(script, subscriber, "[subscribe, news, 1]", "[message, news, hello]");
    }

    static void aScriptPublishesAndIsNeverCommitted(RuleFixture fixture) {
        Script script = fixture.script;
        RedisClient subscriber = script.redis(fixture.primary).send("SUBSCRIBE news");
        script.seconds(0.1);
        fixture.cutOff(fixture.primary);
        script.redis(fixture.primary)
                .send("EVAL", "return redis.call('PUBLISH', 'news', 'hello')", "1", KEY);
        script.seconds(1);
        expect(script, subscriber, "[subscribe, news, 1]");
    }
}
