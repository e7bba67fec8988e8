package io.ringkv.runtime.stats;

import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The most recent requests of one process that took longer than a threshold. The log is bounded and in memory only, so
 * it can always be on. For the event loop thread only.
 */
public final class SlowLog {
    public static final Duration SLOW_AFTER = Duration.ofMillis(100);
    public static final int REQUESTS_MAX = 128;

    private final @Nullable SlowRequest[] last = new @Nullable SlowRequest[REQUESTS_MAX];
    private final long slowAfterNanos;
    private long count;

    /** @param slowAfter zero keeps every request */
    public SlowLog(Duration slowAfter) {
        slowAfterNanos = slowAfter.toNanos();
    }

    boolean isSlow(long tookNanos) {
        return tookNanos >= slowAfterNanos;
    }

    void add(SlowRequest request) {
        last[(int) (count % REQUESTS_MAX)] = request;
        count++;
    }

    /** {@code SLOWLOG}: at most this many requests, the newest first. */
    public Reply reply(long countMax) {
        List<Item> items = new ArrayList<>();
        long oldest = Math.max(0, count - Math.min(countMax, REQUESTS_MAX));
        for (long i = count - 1; i >= oldest; i--) {
            SlowRequest request = last[(int) (i % REQUESTS_MAX)];
            if (request != null) {
                items.add(request.item());
            }
        }
        return Reply.ok().withItems(items).with("slow-after-ms", slowAfterNanos / 1_000_000);
    }
}
