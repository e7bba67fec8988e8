package io.ringkv.simulation.scenario.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.simulation.cluster.PageAudit;
import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The schedules of {@link RuleScheduleTest} for the pages of collections. */
public final class CollectionSchedules {
    private CollectionSchedules() {}

    /** Returns a command whose last arguments are the numbers below a count. */
    public static Request call(String command, int count) {
        List<byte[]> words = Stream.concat(
                        Stream.of(command.split(" ")),
                        IntStream.range(0, count).mapToObj(Integer::toString))
                .map(word -> word.getBytes(StandardCharsets.UTF_8))
                .toList();
        return Request.builder(Verb.CALL).value(RespArray.encode(words)).build();
    }

    static void aSetIsOverwritten(RuleFixture fixture) {
        fixture.script.call(fixture.primary, call("SADD " + RuleFixture.KEY, 100));
        fixture.put(fixture.primary, "text");
        audit(fixture.script);
    }

    /** The primary dies when a replica has the first pages of a large command. */
    static void thePrimaryDiesWhileItStagesPages(RuleFixture fixture) {
        Script script = fixture.script;
        int slot = Slots.of(RuleFixture.KEY.getBytes(StandardCharsets.UTF_8));
        script.call(fixture.primary, call("SADD " + RuleFixture.KEY, 50));
        script.seconds(0.1);
        long position = fixture.cluster().core(fixture.successor).position(slot);
        script.begin(fixture.primary, call("SADD " + RuleFixture.KEY, 5_000));
        for (int i = 0;
                i < 100_000 && fixture.cluster().core(fixture.successor).position(slot) == position;
                i++) {
            script.seconds(0.00002);
        }
        fixture.cluster().kill(fixture.primary);
        fixture.waitForPrimaryOtherThan(fixture.primary);
        assertThat(script.call(
                                script.primaryOf(RuleFixture.KEY),
                                call("SCARD " + RuleFixture.KEY, 0))
                        .block())
                .asString()
                .isEqualTo(":50\r\n");
        audit(script);
    }

    /** The primary dies right after the reply to a script that writes many keys. */
    static void thePrimaryDiesWhileItAppliesRows(RuleFixture fixture) {
        Script script = fixture.script;
        String prefix = "{" + RuleFixture.KEY + "}";
        RedisClient client = script.redis(fixture.successor)
                .send(
                        "EVAL",
                        "for i = 1, 2000 do redis.call('SET', KEYS[1] .. i, i) end",
                        "1",
                        prefix);
        for (int i = 0; i < 100_000 && client.received().isEmpty(); i++) {
            script.seconds(0.00005);
        }
        fixture.cluster().kill(fixture.primary);
        fixture.waitForPrimaryOtherThan(fixture.primary);

        String found = script.redis(fixture.successor, "EXISTS " + prefix + "1 " + prefix + "2000");
        if (!found.equals("2")) {
            script.violated(
                    "of the first and the last key of an acknowledged script, " + found + " exist");
        }
        audit(script);
    }

    private static void audit(Script script) {
        script.seconds(5);
        PageAudit.problems(script.cluster()).forEach(script::violated);
    }
}
