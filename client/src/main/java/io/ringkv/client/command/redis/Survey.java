package io.ringkv.client.command.redis;

import io.ringkv.client.command.invocation.TransferProgress;
import io.ringkv.protocol.keys.KeyText;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the keys that RingKV cannot store, before anything is written. */
final class Survey {
    private static final int EXAMPLES = 3;

    /** The keys that are unsupported for the same reason. */
    private static final class Left {
        private final List<String> examples = new ArrayList<>();
        private long keys;
    }

    private record Seen(byte[] key, String obstacle) {}

    private final Map<String, Left> left = new TreeMap<>();
    private final TransferProgress transfer;
    private long keys;

    Survey(TransferProgress transfer) {
        this.transfer = transfer;
    }

    void run(RedisSource redis, long valueBytesMax) {
        Window<Seen> window = new Window<>(this::take);
        redis.forEachPage(page -> page.forEach(key -> window.add(
                redis.kind(key).thenApply(kind -> new Seen(key, kind.obstacle(key, valueBytesMax))),
                0)));
        window.finish();
    }

    private void take(Seen seen) {
        keys++;
        if (!seen.obstacle.isEmpty()) {
            Left same = left.computeIfAbsent(seen.obstacle, obstacle -> new Left());
            same.keys++;
            if (same.examples.size() < EXAMPLES) {
                same.examples.add(KeyText.of(seen.key));
            }
        }
        transfer.show(keys);
    }

    long keys() {
        return keys;
    }

    long leftOut() {
        return left.values().stream().mapToLong(one -> one.keys).sum();
    }

    /** Returns a line for each reason, with the number of keys and a few examples. */
    List<String> lines() {
        return left.entrySet().stream()
                .map(one -> String.format(
                        Locale.ROOT,
                        "cannot be copied: %s: %,d keys, such as %s",
                        one.getKey(),
                        one.getValue().keys,
                        one.getValue().examples.stream().collect(Collectors.joining(", "))))
                .toList();
    }
}
