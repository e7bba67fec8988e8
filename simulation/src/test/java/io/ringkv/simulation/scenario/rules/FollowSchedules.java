package io.ringkv.simulation.scenario.rules;

import io.ringkv.protocol.Push;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.simulation.scenario.Script;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** The schedule of {@link RuleScheduleTest} for change feed subscribers. */
final class FollowSchedules {
    private FollowSchedules() {}

    /**
     * A client writes to the primary of a key, which no longer reaches the replicas. Another client is subscribed at
     * that primary.
     */
    static void aSubscriberIsAtAPartitionedPrimary(RuleFixture fixture) {
        Script script = fixture.script;
        Script.Connection subscriber = script.connect(fixture.primary);
        subscriber.send(Request.of(Verb.FOLLOW));
        script.waitFor("the subscription to start", () -> !subscriber.replies.isEmpty());
        fixture.put(fixture.primary, "first");
        script.waitFor("the change", () -> values(subscriber).contains("first"));
        fixture.cutOff(fixture.primary);
        script.putAndForget(fixture.primary, RuleFixture.KEY, "second");
        script.seconds(0.1);
        fixture.waitForPrimaryOtherThan(fixture.primary);
        // Otherwise the old primary would retry the write at the new one.
        fixture.cluster().kill(fixture.primary);
        fixture.readAfterFailover(fixture.primary);
        if (values(subscriber).contains("second")) {
            script.violated("a subscriber received an uncommitted value that was later lost");
        }
    }

    private static List<String> values(Script.Connection subscriber) {
        return subscriber.pushes.stream()
                .filter(push -> push.event().equals("CHANGED"))
                .map(Push::block)
                .map(value -> value == null ? "" : new String(value, StandardCharsets.UTF_8))
                .toList();
    }
}
