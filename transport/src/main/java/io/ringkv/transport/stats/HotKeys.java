package io.ringkv.transport.stats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.keys.KeyText;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The keys that this process's clients use most, by the Misra-Gries algorithm on a sample of the requests. It misses no
 * key with more than about 2 % of them, and underestimates by at most that much. Thread-safe.
 */
public final class HotKeys {
    private static final int SAMPLE_ONE_IN = 32;
    private static final int COUNTERS = 64;
    private static final int LISTED_MAX = 10;

    /** With fewer samples, a key is more likely the latest one than a frequent one. */
    private static final int SAMPLES_MIN = 3;

    private static final long WINDOW_NANOS = 10_000_000_000L;

    /** @param text one character for each byte */
    private record Key(int database, String text) {}

    private Map<Key, Long> current = new HashMap<>();
    private Map<Key, Long> last = new HashMap<>();
    private long windowBegan;

    public HotKeys(long now) {
        windowBegan = now;
    }

    void sample(long now, Request request) {
        if (ThreadLocalRandom.current().nextInt(SAMPLE_ONE_IN) == 0 && request.hasKey()) {
            count(now, request.database(), request.key());
        }
    }

    synchronized void count(long now, int database, byte[] key) {
        rotate(now);
        current.merge(new Key(database, new String(key, ISO_8859_1)), 1L, Long::sum);
        if (current.size() > COUNTERS) {
            current.replaceAll((each, count) -> count - 1);
            current.values().removeIf(count -> count == 0);
        }
    }

    private void rotate(long now) {
        long age = now - windowBegan;
        if (age >= WINDOW_NANOS) {
            last = age < 2 * WINDOW_NANOS ? current : new HashMap<>();
            current = new HashMap<>();
            windowBegan = now - age % WINDOW_NANOS;
        }
    }

    /** Lists the keys of the last ten to twenty seconds, the most frequent first. */
    public synchronized Reply reply(long now) {
        rotate(now);
        Map<Key, Long> both = new HashMap<>(last);
        current.forEach((key, count) -> both.merge(key, count, Long::sum));
        double seconds = (WINDOW_NANOS + now - windowBegan) / 1e9;
        return Reply.ok()
                .withItems(both.entrySet().stream()
                        .filter(entry -> entry.getValue() >= SAMPLES_MIN)
                        .sorted(Map.Entry.<Key, Long>comparingByValue().reversed())
                        .limit(LISTED_MAX)
                        .map(entry -> Item.of(
                                        "KEY", KeyText.of(entry.getKey().text.getBytes(ISO_8859_1)))
                                .with("db", entry.getKey().database)
                                .with(
                                        "per-second",
                                        Math.round(entry.getValue() * SAMPLE_ONE_IN / seconds)))
                        .toList());
    }
}
