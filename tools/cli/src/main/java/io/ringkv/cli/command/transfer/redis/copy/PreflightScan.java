package io.ringkv.cli.command.transfer.redis.copy;

import io.ringkv.cli.command.invocation.TransferProgress;
import io.ringkv.cli.command.transfer.content.KeyCalls;
import io.ringkv.cli.command.transfer.content.LeftOut;
import io.ringkv.cli.command.transfer.content.Window;
import io.ringkv.cli.command.transfer.redis.source.RedisKeyInfo;
import io.ringkv.cli.command.transfer.redis.source.RedisSource;
import io.ringkv.protocol.keys.KeyText;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.wire.RespValue;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Finds the keys that RingKV cannot store, before anything is written. */
public final class PreflightScan {
    private static final int EXAMPLES = 3;

    /** The keys that are unsupported for the same reason. */
    private static final class UnsupportedKeys {
        private final List<String> examples = new ArrayList<>();
        private long keys;
    }

    private record CheckedKey(byte[] key, String reason, String rounding, boolean hasProducers) {}

    private final Map<String, UnsupportedKeys> unsupported = new TreeMap<>();
    private final TransferProgress progress;
    private final LeftOut leftOut;
    private final int database;
    private long keys;

    public PreflightScan(int database, TransferProgress progress, LeftOut leftOut) {
        this.progress = progress;
        this.leftOut = leftOut;
        this.database = database;
    }

    public void run(RedisSource redis, CollectionCopier collections, long valueBytesMax) {
        Window<CheckedKey> window = new Window<>(this::onChecked);
        redis.forEachPage(page -> page.forEach(key -> window.add(
                redis.keyInfo(key)
                        .thenCompose(info -> check(redis, key, info, collections, valueBytesMax)),
                0)));
        window.finish();
    }

    private static CompletableFuture<CheckedKey> check(
            RedisSource redis,
            byte[] key,
            RedisKeyInfo info,
            CollectionCopier collections,
            long valueBytesMax) {
        ValueType type = info.collectionType();
        if (type == null) {
            return CompletableFuture.completedFuture(
                    new CheckedKey(key, info.unsupportedReason(key, valueBytesMax), "", false));
        }
        return collections
                .summarize(key, type)
                .thenCombine(
                        type == ValueType.STREAM
                                ? hasProducers(redis, key)
                                : CompletableFuture.completedFuture(false),
                        (summary, hasProducers) -> new CheckedKey(
                                key,
                                summary.unsupportedReason(valueBytesMax),
                                summary.rounding(),
                                hasProducers));
    }

    /** Whether Redis remembers ids of {@code XADD IDMP} for the stream. */
    private static CompletableFuture<Boolean> hasProducers(RedisSource redis, byte[] key) {
        return redis.send(KeyCalls.words("XINFO", "STREAM", key)).thenApply(reply -> {
            List<String> words = reply.elements().stream().map(RespValue::text).toList();
            int at = words.indexOf("iids-tracked");
            return at >= 0 && at + 1 < words.size() && !words.get(at + 1).equals("0");
        });
    }

    private void onChecked(CheckedKey checked) {
        keys++;
        if (!checked.reason.isEmpty()) {
            UnsupportedKeys group =
                    unsupported.computeIfAbsent(checked.reason, reason -> new UnsupportedKeys());
            group.keys++;
            if (group.examples.size() < EXAMPLES) {
                group.examples.add(KeyText.of(checked.key));
            }
        } else if (checked.hasProducers) {
            progress.clearLine();
            leftOut.refused(
                    "a part of " + KeyText.forMessage(database, checked.key),
                    "the ids of XADD IDMP");
        } else if (!checked.rounding.isEmpty()) {
            progress.clearLine();
            leftOut.refused(
                    "all digits of a number in " + KeyText.forMessage(database, checked.key),
                    checked.rounding);
        }
        progress.show(keys);
    }

    public long keys() {
        return keys;
    }

    public long skipped() {
        return unsupported.values().stream().mapToLong(entry -> entry.keys).sum();
    }

    /** Returns a line for each reason, with the number of keys and a few examples. */
    public List<String> lines() {
        return unsupported.entrySet().stream()
                .map(entry -> String.format(
                        Locale.ROOT,
                        "cannot be copied: %s: %,d keys, such as %s",
                        entry.getKey(),
                        entry.getValue().keys,
                        String.join(", ", entry.getValue().examples)))
                .toList();
    }
}
