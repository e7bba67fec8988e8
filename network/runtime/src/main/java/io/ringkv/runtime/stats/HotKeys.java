package io.ringkv.runtime.stats;

import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.keys.KeyText;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.RunAction;

import java.util.Arrays;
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

    /** The counters of one period. They are reused, so that counting allocates nothing. */
    private static final class Window {
        private final byte[][] keys = new byte[COUNTERS][];
        private final int[] hashes = new int[COUNTERS];
        private final int[] databases = new int[COUNTERS];
        private final long[] counts = new long[COUNTERS];

        void count(int database, byte[] key) {
            int hash = Arrays.hashCode(key);
            int free = -1;
            for (int i = 0; i < COUNTERS; i++) {
                if (counts[i] == 0) {
                    free = i;
                } else if (hashes[i] == hash
                        && databases[i] == database
                        && Arrays.equals(keys[i], key)) {
                    counts[i]++;
                    return;
                }
            }
            if (free < 0) {
                for (int i = 0; i < COUNTERS; i++) {
                    counts[i]--;
                }
            } else {
                keys[free] = key;
                hashes[free] = hash;
                databases[free] = database;
                counts[free] = 1;
            }
        }

        void addTo(Map<Key, Long> sums) {
            for (int i = 0; i < COUNTERS; i++) {
                if (counts[i] > 0) {
                    sums.merge(new Key(databases[i], KeyText.of(keys[i])), counts[i], Long::sum);
                }
            }
        }
    }

    private record Key(int database, String text) {}

    private Window current = new Window();
    private Window last = new Window();
    private long windowBegan;
    private final int sampleOneIn;

    public HotKeys(long now) {
        this(now, SAMPLE_ONE_IN);
    }

    HotKeys(long now, int sampleOneIn) {
        this.sampleOneIn = sampleOneIn;
        windowBegan = now;
    }

    /** A split command counts for each of its keys, and any other for its first. */
    void sample(long now, DataRequest request) {
        boolean isSplit = request.isSplit() || request.isPerPrimary();
        Action action = request.action();
        int count = isSplit ? action.keyCount() : request.commandCount();
        for (int i = ThreadLocalRandom.current().nextInt(sampleOneIn);
                i < count;
                i += sampleOneIn) {
            byte[] key = action instanceof RunAction run
                    ? run.parts().get(i).key()
                    : isSplit ? action.keys().get(i) : action.key();
            count(now, request.database(), key);
        }
    }

    synchronized void count(long now, int database, byte[] key) {
        rotate(now);
        current.count(database, key);
    }

    private void rotate(long now) {
        long age = now - windowBegan;
        if (age >= WINDOW_NANOS) {
            Window ended = current;
            current = last;
            last = ended;
            Arrays.fill(current.counts, 0);
            if (age >= 2 * WINDOW_NANOS) {
                Arrays.fill(last.counts, 0);
            }
            windowBegan = now - age % WINDOW_NANOS;
        }
    }

    /** Lists the keys of the last ten to twenty seconds, the most frequent first. */
    public synchronized Reply reply(long now) {
        rotate(now);
        Map<Key, Long> both = new HashMap<>();
        last.addTo(both);
        current.addTo(both);
        double seconds = (WINDOW_NANOS + now - windowBegan) / 1e9;
        return Reply.ok()
                .withItems(both.entrySet().stream()
                        .filter(entry -> entry.getValue() >= SAMPLES_MIN)
                        .sorted(Map.Entry.<Key, Long>comparingByValue().reversed())
                        .limit(LISTED_MAX)
                        .map(entry -> Item.of("KEY", entry.getKey().text)
                                .with("db", entry.getKey().database)
                                .with(
                                        "per-second",
                                        Math.round(entry.getValue() * sampleOneIn / seconds)))
                        .toList());
    }
}
