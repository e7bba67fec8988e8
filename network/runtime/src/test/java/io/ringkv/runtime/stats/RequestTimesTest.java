package io.ringkv.runtime.stats;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.TimeUnit.MINUTES;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Origin;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.request.VerbAction;
import io.ringkv.redis.request.VerbOptions;

import org.junit.jupiter.api.Test;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;

/** Which requests the slow log records, and with which fields. */
class RequestTimesTest {
    private static final long LONG_AGO = System.nanoTime() - MINUTES.toNanos(5);

    private final SlowLog log = new SlowLog(Duration.ofMinutes(1));
    private final RequestCounts counts = new RequestCounts();
    private final RequestTimes times = new RequestTimes(
            log, new Latencies(), counts, new CommandCounts(), new Activity(), "10.0.0.7:4711");

    private static Request get(String key) {
        return Request.builder(Verb.GET).argument(key).build();
    }

    private Reply newest(int count) {
        return log.reply(
                Request.builder(Verb.SLOWLOG).argument(Integer.toString(count)).build());
    }

    private List<String> keys() {
        return newest(999).items().stream().map(item -> item.word(1)).toList();
    }

    @Test
    void onlySlowRequestsAreLoggedNewestFirst() {
        times.started(0, LONG_AGO, get("a"));
        times.started(1, System.nanoTime(), get("quick"));
        times.started(2, LONG_AGO, get("b"));
        times.finished(0, System.nanoTime(), Reply.ok());
        times.finished(1, System.nanoTime(), Reply.ok());
        times.finished(2, System.nanoTime(), Reply.ok());
        assertThat(keys()).containsExactly("b", "a");
        assertThat(newest(1).items()).hasSize(1);
        assertThat(newest(1).field("slow-after-ms")).isEqualTo("60000");
    }

    @Test
    void aRequestOfAFrameIsBuiltOnlyIfItIsSlow() {
        // A GET has no --since, so this one cannot be converted.
        DataRequest fast = typedGet(
                "fast", VerbAction.watch(new byte[1], new Version(1, 1)).options());
        times.recordForwarded(LONG_AGO + 1, LONG_AGO, fast, Reply.ok());
        times.recordForwarded(
                System.nanoTime(), LONG_AGO, typedGet("slow", VerbOptions.NONE), Reply.ok());
        assertThat(keys()).containsExactly("slow");
        assertThat(newest(1).items().get(0).field("forwarded")).isEqualTo("1");
    }

    private static DataRequest typedGet(String key, VerbOptions options) {
        return new DataRequest(
                new VerbAction(Verb.GET, get(key).key(), VerbAction.NO_OPERAND, options),
                Route.DEFAULT,
                Origin.DEFAULT);
    }

    @Test
    void anEntryHasTheRequestItsSenderAndItsStatus() {
        Request put = Request.builder(Verb.PUT)
                .option(Option.TRACE, "t.1")
                .option(Option.FORWARDED)
                .option(Option.EPOCH, 5)
                .argument("k\n" + "x".repeat(100))
                .value(new byte[] {'s', 'e', 'c', 'r', 'e', 't'})
                .build();
        times.started(0, LONG_AGO, put);
        times.finished(0, System.nanoTime(), Reply.error(ErrorCode.TIMEOUT, "too few"));
        Item item = newest(1).items().get(0);
        assertThat(item.word(0)).isEqualTo("PUT");
        assertThat(item.word(1)).startsWith("k\\x0Axxx").endsWith("...").hasSizeLessThan(60);
        assertThat(item.field("status")).isEqualTo("TIMEOUT");
        assertThat(item.field("from")).isEqualTo("10.0.0.7:4711");
        assertThat(item.field("trace")).isEqualTo("t.1");
        assertThat(item.field("forwarded")).isEqualTo("1");
        assertThat(item.longField("took-us", 0)).isGreaterThanOrEqualTo(300_000_000);
        assertThat(item.longField("at-ms", 0))
                .isBetween(
                        System.currentTimeMillis() - 600_000, System.currentTimeMillis() - 300_000);
        assertThat(item.toString()).doesNotContain("secret");
    }

    @Test
    void repliesMayComeInAnyOrderAndWithGaps() {
        for (int i = 0; i < 300; i += 3) {
            times.started(i, LONG_AGO, get("k" + i));
        }
        for (int i = 299; i >= 0; i--) {
            times.finished(i, System.nanoTime(), Reply.ok());
        }
        times.started(1_000_000, LONG_AGO, get("last"));
        times.finished(1_000_000, System.nanoTime(), Reply.ok());
        assertThat(keys()).hasSize(101).startsWith("last", "k0", "k3").endsWith("k297");
    }

    @Test
    void aSlowRequestIsLoggedWhenItsClientDisconnects() {
        times.started(0, LONG_AGO, get("a"));
        times.started(1, System.nanoTime(), get("b"));
        times.clientDisconnected();
        times.clientDisconnected();
        assertThat(keys()).containsExactly("a");
        assertThat(newest(1).items().get(0).field("status")).isEqualTo("LEFT");
    }

    @Test
    void aFastRequestAllocatesNothing() {
        com.sun.management.ThreadMXBean threads =
                (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        Request request = get("k");
        Reply reply = Reply.ok();
        times.started(0, System.nanoTime(), request);
        times.finished(0, System.nanoTime(), reply);
        long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 1; i <= 10_000; i++) {
            times.started(i, System.nanoTime(), request);
            times.finished(i, System.nanoTime(), reply);
        }
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(10_000);
        assertThat(keys()).isEmpty();
    }

    @Test
    void theSlowLogIsBounded() {
        for (int i = 0; i < 1000; i++) {
            times.started(i, LONG_AGO, get("k" + i));
            times.finished(i, System.nanoTime(), Reply.ok());
        }
        assertThat(keys()).hasSize(128).startsWith("k999").endsWith("k872");
    }
}
