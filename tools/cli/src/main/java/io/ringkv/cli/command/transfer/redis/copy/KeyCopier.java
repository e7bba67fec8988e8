package io.ringkv.cli.command.transfer.redis.copy;

import io.ringkv.cli.command.transfer.content.Window;
import io.ringkv.cli.command.transfer.redis.source.Entry;
import io.ringkv.cli.command.transfer.redis.source.RedisKeyInfo;
import io.ringkv.cli.command.transfer.redis.source.RedisSource;
import io.ringkv.protocol.record.ValueType;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Compares keys of Redis with those of RingKV, and writes the ones that differ. */
public final class KeyCopier {
    public enum Mode {
        /** RingKV is known not to have the keys. */
        WRITE,
        REPAIR,
        /** Nothing is written. */
        COMPARE
    }

    private final RedisSource redis;
    private final Target target;
    private final CollectionCopier collections;
    private final long valueBytesMax;

    public KeyCopier(
            RedisSource redis, Target target, CollectionCopier collections, long valueBytesMax) {
        this.redis = redis;
        this.target = target;
        this.collections = collections;
        this.valueBytesMax = valueBytesMax;
    }

    public void copy(List<byte[]> page, Mode mode, Window<CopyResult> results) {
        List<CompletableFuture<RedisKeyInfo>> keyInfos =
                page.stream().map(redis::keyInfo).toList();
        for (int i = 0; i < page.size(); i++) {
            byte[] key = page.get(i);
            RedisKeyInfo keyInfo = Window.await(keyInfos.get(i));
            ValueType collection = keyInfo.collectionType();
            String reason = keyInfo.unsupportedReason(key, valueBytesMax);
            if (!reason.isEmpty()) {
                results.add(CompletableFuture.completedFuture(CopyResult.leftOut(key, reason)), 0);
            } else if (collection != null) {
                results.add(collections.copy(key, collection, mode, valueBytesMax), 0);
            } else {
                // The value is read from both sides, so it takes twice its length.
                results.add(copyString(key, mode), 2 * keyInfo.length());
            }
        }
    }

    private CompletableFuture<CopyResult> copyString(byte[] key, Mode mode) {
        CompletableFuture<Optional<Entry>> inRedis = redis.entry(key);
        CompletableFuture<Optional<Entry>> inRingKv = mode == Mode.WRITE
                ? CompletableFuture.completedFuture(Optional.empty())
                : target.entry(key);
        return inRedis.thenCompose(found -> inRingKv.thenCompose(
                existing -> copyString(key, mode, found.orElse(null), existing.orElse(null))));
    }

    private CompletableFuture<CopyResult> copyString(
            byte[] key, Mode mode, @Nullable Entry inRedis, @Nullable Entry inRingKv) {
        String difference = Entry.difference(inRedis, inRingKv);
        // Keys that vanished from Redis are deleted only at the end, since a later pass may find
        // them again.
        return inRedis == null || difference.isEmpty() || mode == Mode.COMPARE
                ? CompletableFuture.completedFuture(CopyResult.notWritten(key, difference))
                : target.put(key, inRedis)
                        .thenApply(version -> CopyResult.written(key, difference, version))
                        .exceptionally(failure -> CopyResult.refused(key, failure));
    }
}
