package io.ringkv.cli.command.transfer.redis.copy;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.ringkv.cli.command.transfer.content.CollectionReader;
import io.ringkv.cli.command.transfer.content.Window;
import io.ringkv.cli.command.transfer.redis.source.Entry;
import io.ringkv.cli.command.transfer.redis.source.RedisSource;
import io.ringkv.client.KvException;
import io.ringkv.model.record.Row;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/**
 * Compares and copies collections. Each takes a series of round trips, so several run side by side, each on a thread
 * that blocks.
 */
public final class CollectionCopier implements AutoCloseable {
    private static final int THREADS = 16;

    private final RedisSource redis;
    private final Target target;

    /** A {@link Window} bounds the queue. */
    private final ExecutorService threads =
            Executors.newFixedThreadPool(THREADS, new DefaultThreadFactory("collections", true));

    public CollectionCopier(RedisSource redis, Target target) {
        this.redis = redis;
        this.target = target;
    }

    /** Reads the whole collection. */
    CompletableFuture<CollectionSummary> summarize(byte[] key, ValueType type) {
        return submit(() -> CollectionSummary.read(redis, key, type));
    }

    /**
     * Writes the collection again if it differs in RingKV.
     */
    CompletableFuture<CopyResult> copy(
            byte[] key, ValueType type, KeyCopier.Mode mode, long valueBytesMax) {
        return submit(() -> {
            CollectionSummary summary = CollectionSummary.read(redis, key, type);
            String reason = summary.unsupportedReason(valueBytesMax);
            if (!reason.isEmpty()) {
                return CopyResult.leftOut(key, reason);
            }
            Entry inRedis = entry(type, summary, Window.await(redis.ttlMs(key)));
            String difference = Entry.difference(
                    inRedis, mode == KeyCopier.Mode.WRITE ? null : inRingKv(key, type));
            return inRedis == null || difference.isEmpty() || mode == KeyCopier.Mode.COMPARE
                    ? CopyResult.notWritten(key, difference)
                    : write(key, type, inRedis, difference);
        });
    }

    private @Nullable Entry inRingKv(byte[] key, ValueType type) {
        CollectionSummary summary = CollectionSummary.read(target.commands(), key, type);
        return summary.isGone()
                ? Window.await(target.entry(key)).orElse(null)
                : entry(type, summary, Window.await(target.ttlMs(key)));
    }

    private static @Nullable Entry entry(ValueType type, CollectionSummary summary, long ttlMs) {
        return summary.isGone() || ttlMs == Entry.PTTL_NO_KEY
                ? null
                : Entry.of(type.typeName(), summary.digest(), ttlMs);
    }

    /** The result has the version that the last part got; {@link Version#NONE} if the key is gone. */
    private CopyResult write(byte[] key, ValueType type, Entry inRedis, String difference) {
        Version[] version = {Version.NONE};
        try {
            new CollectionReader(redis, key, type)
                    .read(Row.NEVER, part -> version[0] = target.write(part, inRedis));
        } catch (KvException e) {
            CopyResult refused = CopyResult.refused(key, e);
            if (!version[0].isNone()) {
                boolean unused = Window.await(target.delete(key));
            }
            return refused;
        }
        return CopyResult.written(key, difference, version[0]);
    }

    private <T> CompletableFuture<T> submit(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, threads);
    }

    @Override
    public void close() {
        threads.shutdown();
    }
}
