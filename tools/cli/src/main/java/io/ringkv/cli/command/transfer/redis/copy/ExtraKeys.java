package io.ringkv.cli.command.transfer.redis.copy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.ringkv.cli.command.transfer.content.PartRequests;
import io.ringkv.cli.command.transfer.content.Window;
import io.ringkv.cli.command.transfer.redis.source.Entry;
import io.ringkv.cli.command.transfer.redis.source.KeySource;
import io.ringkv.cli.command.transfer.redis.source.RedisSource;
import io.ringkv.protocol.record.Version;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Handles the keys that RingKV has and Redis does not: deletes those that a load copied, and reports the others. */
public final class ExtraKeys {
    private static final int BATCH_KEYS = 20_000;

    private enum Disposition {
        DELETED,
        KEPT,
        /** RingKV does not have the key either, or it is about to expire. */
        GONE
    }

    private record RedisLookup(byte[] key, boolean inRedis) {}

    private record Resolved(byte[] key, Disposition disposition) {}

    private final RedisSource redis;
    private final Target target;
    private final CopiedKeys copied;
    private final Predicate<byte[]> isSuspect;
    /**
     * The keys missing in Redis (as ISO 8859-1 strings), each with the version that it was copied with; NONE if no load
     * copied it.
     */
    private final Map<String, Version> batch = new HashMap<>();

    private final List<Difference> others = new ArrayList<>();
    private long deleted;
    private long onlyInRingKvCount;

    /** @param isSuspect whether a key is one of a live move's {@code StreamChanges.suspects} */
    public ExtraKeys(
            RedisSource redis, Target target, CopiedKeys copied, Predicate<byte[]> isSuspect) {
        this.redis = redis;
        this.target = target;
        this.copied = copied;
        this.isSuspect = isSuspect;
    }

    long deleted() {
        return deleted;
    }

    /** Returns the number of keys that only RingKV has. */
    long onlyInRingKvCount() {
        return onlyInRingKvCount;
    }

    /** Returns the first of the keys that only RingKV has. */
    List<Difference> others() {
        return others;
    }

    public void reconcile(KeySource candidates) {
        Window<RedisLookup> window = new Window<>(this::onLookup);
        candidates.forEachPage(page -> page.stream()
                .filter(key -> PartRequests.keyProblem(key).isEmpty())
                .forEach(key -> window.add(
                        redis.has(key).thenApply(inRedis -> new RedisLookup(key, inRedis)), 0)));
        window.finish();
        reconcileBatch();
    }

    private void onLookup(RedisLookup lookup) {
        if (!lookup.inRedis) {
            batch.put(new String(lookup.key, ISO_8859_1), Version.NONE);
        }
        if (batch.size() >= BATCH_KEYS) {
            reconcileBatch();
        }
    }

    private void reconcileBatch() {
        if (!batch.isEmpty()) {
            copied.forEach((key, version) -> batch.replace(new String(key, ISO_8859_1), version));
        }
        Window<Resolved> window = new Window<>(this::count);
        batch.forEach((text, version) -> {
            byte[] key = text.getBytes(ISO_8859_1);
            window.add(
                    disposition(key, version)
                            .thenApply(disposition -> new Resolved(key, disposition)),
                    0);
        });
        window.finish();
        batch.clear();
    }

    private void count(Resolved resolved) {
        if (resolved.disposition == Disposition.DELETED) {
            deleted++;
        } else if (resolved.disposition == Disposition.KEPT) {
            onlyInRingKvCount++;
            Difference.add(others, resolved.key, Entry.ONLY_IN_RINGKV);
        }
    }

    private CompletableFuture<Disposition> disposition(byte[] key, Version version) {
        if (isSuspect.test(key)) {
            return target.delete(key)
                    .thenApply(existed -> existed ? Disposition.DELETED : Disposition.GONE);
        }
        return version.isNone()
                ? others(key)
                : target.delete(key, version)
                        .thenCompose(done -> done
                                ? CompletableFuture.completedFuture(Disposition.DELETED)
                                : others(key));
    }

    private CompletableFuture<Disposition> others(byte[] key) {
        return target.entry(key)
                .thenApply(inRingKv ->
                        Entry.difference(null, inRingKv.orElse(null)).isEmpty()
                                ? Disposition.GONE
                                : Disposition.KEPT);
    }
}
