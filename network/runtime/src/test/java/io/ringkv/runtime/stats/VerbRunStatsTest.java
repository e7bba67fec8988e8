package io.ringkv.runtime.stats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.RunAction;
import io.ringkv.redis.request.VerbAction;
import io.ringkv.redis.request.VerbOptions;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/** The statistics show the verbs of a run as if each had been sent alone. */
class VerbRunStatsTest {
    private static final Duration SLOW = Duration.ofMinutes(1);

    private final SlowLog log = new SlowLog(SLOW);
    private final RequestCounts requests = new RequestCounts();
    private final CommandCounts commands = new CommandCounts();

    private static Action verb(Verb verb, String key) {
        return new VerbAction(
                verb,
                key.getBytes(StandardCharsets.UTF_8),
                VerbAction.NO_OPERAND,
                VerbOptions.NONE);
    }

    @BeforeEach
    void finishASlowRun() {
        RequestTimes times = new RequestTimes(
                log, new Latencies(), requests, commands, new Activity(), "10.0.0.7:4711");
        RunAction run = new RunAction(
                List.of(verb(Verb.GET, "a"), verb(Verb.GET, "b"), verb(Verb.PUT, "c")), 0);
        times.started(0, 0, run.toRequest());
        times.finished(
                0,
                2 * SLOW.toNanos(),
                Reply.ok().withBlock(new byte[1]).with(RunAction.STATUSES, "VNO"));
    }

    @Test
    void each_verb_counts_with_its_own_outcome() {
        assertThat(requests.read())
                .extracting(
                        stats -> stats.outcomes().get("ok"),
                        stats -> stats.outcomes().get("not_found"))
                .containsExactly(tuple(1L, 1L), tuple(1L, null));
        assertThat(commands.reply().items())
                .extracting(item -> item.word(0), item -> item.field("calls"))
                .containsExactly(tuple("get", "2"), tuple("set", "1"));
    }

    @Test
    void each_verb_has_an_entry_in_the_slow_log() {
        assertThat(log.reply(Request.of(Verb.SLOWLOG)).items())
                .extracting(item -> item.word(0) + " " + item.word(1))
                .containsExactly("PUT c", "GET b", "GET a");
    }
}
