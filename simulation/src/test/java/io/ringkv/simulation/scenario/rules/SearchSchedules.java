package io.ringkv.simulation.scenario.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.simulation.scenario.RedisClient;
import io.ringkv.simulation.scenario.Script;
import io.ringkv.simulation.world.SimHost;

import java.util.List;

/** The schedules of {@link RuleScheduleTest} for searches. */
final class SearchSchedules {
    private static final String KEY = "{" + RuleFixture.KEY + "}:document";
    private static final String SEARCH = "FT.SEARCH docs @color:{red} RETURN 1 color";
    private static final String RED = "[1, " + KEY + ", [color, red]]";

    private final RuleFixture fixture;
    private final Script script;

    SearchSchedules(RuleFixture fixture) {
        this.fixture = fixture;
        this.script = fixture.script;
        assertThat(script.redis(fixture.primary, "FT.CREATE docs SCHEMA color TAG"))
                .isEqualTo("OK");
        script.seconds(2);
        script.redis(fixture.primary, "HSET " + KEY + " color red");
        script.seconds(2);
    }

    /** The new index has to find the key, which takes several steps. */
    void anIndexIsSearchedWhileItIsBuilt() {
        fixture.cluster().disks().of(fixture.primary).indexes().slowDown(300_000_000L);
        script.redis(fixture.primary, "FT.ALTER docs SCHEMA ADD size NUMERIC");
        if (!script.redis(fixture.primary, SEARCH).equals(RED)) {
            script.violated("a search has missed an acknowledged write");
        }
    }

    /** One node is the primary of all keys. It loses its replicas, and then indexes a write that only it has. */
    void anIndexHasAWriteThatIsLost() {
        script.colocate();
        SimHost primary = script.primaryOf(KEY);
        RedisClient writer = script.redis(primary);
        RedisClient searcher = script.redis(primary);
        script.seconds(2);
        fixture.cutOff(primary);
        writer.send("HSET " + KEY + " color blue");
        script.seconds(0.01);
        searcher.send(SEARCH);
        script.seconds(1);
        fixture.cluster().kill(primary);
        fixture.waitForPrimaryOtherThan(primary);
        String color = script.redis(script.primaryOf(KEY), "HGET " + KEY + " color");
        if (searcher.received().contains("[0]") && color.equals("red")) {
            script.violated("a search has shown a write that was later lost");
        }
    }

    /** The key changes between the search and the reading of its hits. */
    void aHitChangesDuringTheSearch() {
        fixture.cluster().disks().of(fixture.primary).indexes().slowDown(1_000_000_000L);
        RedisClient searcher = script.redis(fixture.primary).send(SEARCH);
        script.seconds(0.1);
        script.redis(fixture.primary, "HSET " + KEY + " color blue");
        script.waitFor("the reply", () -> !searcher.received().isEmpty());
        if (!List.of(RED, "[0]").contains(searcher.received().get(0))) {
            script.violated("a search has returned a key that does not match");
        }
    }
}
