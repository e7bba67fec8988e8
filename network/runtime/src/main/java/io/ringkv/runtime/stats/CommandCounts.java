package io.ringkv.runtime.stats;

import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.server.LatencyCommands;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Counts the commands as clients have sent them, for {@code INFO commands}. {@link RequestCounts} has the requests that they
 * became. Must be used only on the event loop thread.
 */
public final class CommandCounts {
    /** The section of {@code INFO} with the counts. */
    public static final String SECTION = "commands";

    /** The reply field with the number of data requests. */
    public static final String REQUESTS_FIELD = "requests";

    private static final class Counters {
        final long[] buckets = new long[LoopStats.BOUNDS_MICROS.size() + 1];
        long nanos;
        long failed;
    }

    private final Map<String, Counters> byName = new HashMap<>();
    // The commands of a pipeline often have the same name.
    private String lastName = "";
    private Counters last = new Counters();

    void record(String name, long tookNanos, boolean failed) {
        record(name, tookNanos, failed, 1);
    }

    void record(String name, long tookNanos, boolean failed, int times) {
        if (!name.equals(lastName)) {
            lastName = name;
            last = byName.computeIfAbsent(name, any -> new Counters());
        }
        Counters counters = last;
        counters.buckets[RequestCounts.bucketOf(tookNanos)] += times;
        counters.nanos += times * tookNanos;
        counters.failed += failed ? times : 0;
    }

    /** Returns an item for each command that was used. */
    public Reply reply() {
        List<Item> items = new ArrayList<>();
        new TreeMap<>(byName).forEach((name, counters) -> items.add(item(name, counters)));
        return Reply.ok().withItems(items).with("section", SECTION);
    }

    private static Item item(String name, Counters counters) {
        Item item = Item.of(name)
                .with("calls", LongStream.of(counters.buckets).sum())
                .with("took-us", counters.nanos / 1_000)
                .with("failed", counters.failed);
        for (int i = 0; i < LoopStats.BOUNDS_MICROS.size(); i++) {
            if (counters.buckets[i] > 0) {
                item = item.with(
                        LatencyCommands.BUCKET_PREFIX + LoopStats.BOUNDS_MICROS.get(i),
                        counters.buckets[i]);
            }
        }
        return item;
    }
}
