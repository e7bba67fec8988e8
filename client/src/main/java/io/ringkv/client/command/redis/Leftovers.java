package io.ringkv.client.command.redis;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.ringkv.protocol.record.Version;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Handles the keys that RingKV has and Redis does not: deletes those that a load copied, and reports the others. */
final class Leftovers {
    private static final int BATCH_KEYS = 20_000;

    private enum Fate {
        DELETED,
        STAYS,
        /** The key expired meanwhile. */
        GONE
    }

    private record Seen(byte[] key, boolean inRedis) {}

    private record Settled(byte[] key, Fate fate) {}

    private final RedisSource redis;
    private final Target target;
    private final CopiedKeys copied;
    /**
     * The keys missing in Redis (as ISO 8859-1 strings), each with the version that it was copied with; NONE if no load
     * copied it.
     */
    private final Map<String, Version> batch = new HashMap<>();

    private final List<Difference> others = new ArrayList<>();
    private long deleted;
    private long otherKeys;

    Leftovers(RedisSource redis, Target target, CopiedKeys copied) {
        this.redis = redis;
        this.target = target;
        this.copied = copied;
    }

    long deleted() {
        return deleted;
    }

    /** Returns the number of keys that only RingKV has. */
    long otherKeys() {
        return otherKeys;
    }

    /** Returns the first of the keys that only RingKV has. */
    List<Difference> others() {
        return others;
    }

    void settle() {
        Window<Seen> window = new Window<>(this::take);
        target.forEachPage(page -> page.forEach(key ->
                window.add(redis.hasString(key).thenApply(inRedis -> new Seen(key, inRedis)), 0)));
        window.finish();
        settleBatch();
    }

    private void take(Seen seen) {
        if (!seen.inRedis) {
            batch.put(new String(seen.key, ISO_8859_1), Version.NONE);
        }
        if (batch.size() >= BATCH_KEYS) {
            settleBatch();
        }
    }

    private void settleBatch() {
        if (!batch.isEmpty()) {
            copied.forEach((key, version) -> batch.replace(new String(key, ISO_8859_1), version));
        }
        Window<Settled> window = new Window<>(this::count);
        batch.forEach((text, version) -> {
            byte[] key = text.getBytes(ISO_8859_1);
            window.add(fate(key, version).thenApply(fate -> new Settled(key, fate)), 0);
        });
        window.finish();
        batch.clear();
    }

    private void count(Settled one) {
        if (one.fate == Fate.DELETED) {
            deleted++;
        } else if (one.fate == Fate.STAYS) {
            otherKeys++;
            Difference.add(others, one.key, Entry.ONLY_HERE);
        }
    }

    private CompletableFuture<Fate> fate(byte[] key, Version version) {
        return version.isNone()
                ? others(key)
                : target.delete(key, version)
                        .thenCompose(done -> done
                                ? CompletableFuture.completedFuture(Fate.DELETED)
                                : others(key));
    }

    private CompletableFuture<Fate> others(byte[] key) {
        return target.entry(key)
                .thenApply(here -> Entry.difference(null, here.orElse(null)).isEmpty()
                        ? Fate.GONE
                        : Fate.STAYS);
    }
}
