package io.ringkv.cli.command.transfer.redis.copy;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.transfer.content.CommandServer;
import io.ringkv.cli.command.transfer.content.PartRequests;
import io.ringkv.cli.command.transfer.content.Window;
import io.ringkv.cli.command.transfer.redis.source.Entry;
import io.ringkv.cli.command.transfer.redis.source.KeySource;
import io.ringkv.cli.command.transfer.redis.source.RedisKeyInfo;
import io.ringkv.client.CommandReply;
import io.ringkv.client.ConflictException;
import io.ringkv.client.KeyPage;
import io.ringkv.client.KvException;
import io.ringkv.client.ProtocolAccess;
import io.ringkv.client.ReadOptions;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.ScanOptions;
import io.ringkv.client.Value;
import io.ringkv.client.WriteOptions;
import io.ringkv.client.Written;
import io.ringkv.model.keys.CollectionPart;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.record.Version;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/** The RingKV cluster that a Redis is copied into. */
public final class Target implements KeySource {
    private final RingKvClient client;
    private final Duration timeout;
    private final CommandServer commands;
    private final ReadOptions reads;
    private final WriteOptions writes;
    private final ScanOptions scanAll;

    public Target(RingKvClient client, Duration timeout) {
        this.client = client;
        this.timeout = timeout;
        this.commands = CommandServer.of(client, timeout);
        this.reads = ReadOptions.DEFAULT.withTimeout(timeout);
        this.writes = WriteOptions.DEFAULT.withTimeout(timeout);
        this.scanAll = ScanOptions.ALL.withTimeout(timeout);
    }

    public boolean isEmpty() {
        return count() == 0;
    }

    public long count() {
        return Window.await(client.count());
    }

    public CommandServer commands() {
        return commands;
    }

    /** Completes with a string. A collection is not read: its entry has only its TTL. */
    CompletableFuture<Optional<Entry>> entry(byte[] key) {
        return client.get(key, reads)
                .thenApply(found -> found.map(Target::entry))
                .exceptionallyCompose(failure -> failure.getCause() instanceof KvException refusal
                                && refusal.code().equals(ErrorCode.WRONG_TYPE.name())
                        ? ttlMs(key).thenApply(Target::unreadCollection)
                        : CompletableFuture.failedFuture(failure));
    }

    private static Entry entry(Value value) {
        return Entry.of(
                RedisKeyInfo.STRING,
                value.bytes(),
                value.timeToLive().map(Duration::toMillis).orElse(-1L));
    }

    private static Optional<Entry> unreadCollection(long ttlMs) {
        return ttlMs == Entry.PTTL_NO_KEY
                ? Optional.empty()
                : Optional.of(Entry.of("collection", new byte[0], ttlMs));
    }

    CompletableFuture<Long> ttlMs(byte[] key) {
        return client.call(List.of("PTTL".getBytes(StandardCharsets.US_ASCII), key), timeout)
                .thenApply(CommandReply::integer);
    }

    /**
     * Writes a part of a collection, and returns the key's version; {@link Version#NONE} if it has expired.
     *
     * @param entry has the TTL, which is sent as such because the clocks may differ
     */
    Version write(CollectionPart part, Entry entry) {
        Request batch = PartRequests.write(
                part,
                part.more() || !entry.expires()
                        ? null
                        : Request.builder(Verb.EXPIRE)
                                .argument(part.key())
                                .option(Option.TTL, Math.max(1, entry.ttlMs()) + "ms")
                                .build());
        List<Item> replies = ClusterClient.throwIfError(
                        Window.await(ProtocolAccess.send(client, batch, timeout)))
                .items();
        String version = replies.get(replies.size() - 1).field("v");
        return version == null ? Version.NONE : Objects.requireNonNull(Version.parse(version));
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

    CompletableFuture<Boolean> delete(byte[] key) {
        return client.delete(key, writes);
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
    @Override
    public void forEachPage(Consumer<List<byte[]>> consumer) {
        Optional<CompletableFuture<KeyPage>> next = Optional.of(client.scan(scanAll));
        while (next.isPresent()) {
            KeyPage page = Window.await(next.get());
            next = page.next().map(client::scan);
            consumer.accept(page.keys().stream().map(ListedKey::key).toList());
        }
    }
}
