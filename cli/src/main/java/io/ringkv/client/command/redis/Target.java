package io.ringkv.client.command.redis;

import io.ringkv.client.ConflictException;
import io.ringkv.client.KeyPage;
import io.ringkv.client.ReadOptions;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.ScanOptions;
import io.ringkv.client.Value;
import io.ringkv.client.WriteOptions;
import io.ringkv.client.Written;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.record.Version;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** The RingKV cluster that a Redis is copied into. */
final class Target {
    private final RingKvClient client;
    private final ReadOptions reads;
    private final WriteOptions writes;
    private final ScanOptions scanAll;

    Target(RingKvClient client, Duration timeout) {
        this.client = client;
        this.reads = ReadOptions.DEFAULT.withTimeout(timeout);
        this.writes = WriteOptions.DEFAULT.withTimeout(timeout);
        this.scanAll = ScanOptions.ALL.withTimeout(timeout);
    }

    boolean isEmpty() {
        return Window.await(client.count()) == 0;
    }

    CompletableFuture<Optional<Entry>> entry(byte[] key) {
        return client.get(key, reads).thenApply(found -> found.map(Target::entry));
    }

    private static Entry entry(Value value) {
        return Entry.of(
                value.bytes(), value.timeToLive().map(Duration::toMillis).orElse(-1L));
    }

    /** Writes the entry, and completes with its version; {@link Version#NONE} if it has expired meanwhile. */
    CompletableFuture<Version> put(byte[] key, Entry entry) {
        long ttlMs = entry.ttlMs();
        if (ttlMs <= 0) {
            return CompletableFuture.completedFuture(Version.NONE);
        }
        WriteOptions options =
                entry.expires() ? writes.timeToLive(Duration.ofMillis(ttlMs)) : writes;
        return client.put(key, entry.value(), options).thenApply(Written::version);
    }

    /** Deletes the key if it is still at this version. Completes with whether it was deleted. */
    CompletableFuture<Boolean> delete(byte[] key, Version version) {
        return client.delete(key, writes.ifVersion(version)).exceptionally(failure -> {
            if (failure instanceof ConflictException
                    || failure.getCause() instanceof ConflictException) {
                return false;
            }
            throw new CompletionException(failure);
        });
    }

    /** Passes the keys to the consumer page by page, while prefetching the next page. */
    void forEachPage(Consumer<List<byte[]>> consumer) {
        Optional<CompletableFuture<KeyPage>> next = Optional.of(client.scan(scanAll));
        while (next.isPresent()) {
            KeyPage page = Window.await(next.get());
            next = page.next().map(client::scan);
            consumer.accept(page.keys().stream().map(ListedKey::key).toList());
        }
    }
}
