package io.ringkv.cli.command.transfer.redis.source;

import io.ringkv.cli.command.transfer.content.CommandServer;
import io.ringkv.cli.command.transfer.content.Definitions;
import io.ringkv.cli.command.transfer.content.KeyCalls;
import io.ringkv.cli.command.transfer.content.Window;
import io.ringkv.client.Tls;
import io.ringkv.model.keys.CollectionPart;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.collection.BloomFilters;
import io.ringkv.redis.wire.RespValue;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Read-only access to one database of the Redis or Redis Cluster that is being copied. */
public final class RedisSource implements CommandServer, KeySource, AutoCloseable {

    private static final String START_CURSOR = "0";
    private static final String WRONG_TYPE = "WRONGTYPE";
    private static final String KVROCKS_WRONG_TYPE = "ERR Invalid argument: WRONGTYPE";
    private static final Pattern DATABASE = Pattern.compile("(?m)^db([0-9]{1,9}):");

    private final RedisShards shards;
    private final RedisServer seed;

    /** That section of all servers' INFO when the load began; empty if it is unavailable. */
    private final Optional<String> keyspace;

    private volatile @Nullable Boolean hasFieldExpiry;

    /** @param tls null for none */
    public RedisSource(RedisAddress address, @Nullable Tls tls, Duration timeout) {
        shards = new RedisShards(address, tls, timeout);
        seed = shards.seed();
        try {
            List<String> sections = shards.all().stream()
                    .flatMap(server -> server.info("keyspace").stream())
                    .toList();
            keyspace = sections.isEmpty()
                    ? Optional.empty()
                    : Optional.of(String.join("\n", sections));
        } catch (RuntimeException e) {
            shards.close();
            throw e;
        }
    }

    public RedisServer seed() {
        return seed;
    }

    public boolean isCluster() {
        return shards.isCluster();
    }

    public void requireConsistentSource() {
        shards.requireConsistentSource();
    }

    /** Returns the numbers of the databases that have keys; empty if INFO is unavailable. */
    public Optional<List<Integer>> databases() {
        return keyspace.map(text -> DATABASE.matcher(text)
                .results()
                .map(found -> Integer.valueOf(found.group(1)))
                .distinct()
                .toList());
    }

    /** Returns a count of this database from INFO, such as {@code keys} or {@code expires}; 0 if that is unavailable. */
    public long count(String field) {
        return Pattern.compile("(?m)^db" + seed.address().database() + ":(?:.*,)?" + field
                        + "=([0-9]{1,18})")
                .matcher(keyspace.orElse(""))
                .results()
                .mapToLong(found -> Long.parseLong(found.group(1)))
                .sum();
    }

    public Definitions definitions() {
        return new Definitions(command -> Window.await(seed.send(command)));
    }

    /** Passes the keys to the consumer page by page, while prefetching the next page. */
    @Override
    public void forEachPage(Consumer<List<byte[]>> page) {
        shards.all().forEach(server -> forEachPage(server, page));
    }

    private static void forEachPage(RedisServer server, Consumer<List<byte[]>> page) {
        CompletableFuture<RespValue> next = scan(server, START_CURSOR);
        boolean more = true;
        while (more) {
            RespValue reply = Window.await(next);
            if (!isPage(reply)) {
                throw server.unexpected("SCAN");
            }
            String cursor = reply.elements().get(0).text();
            more = !cursor.equals(START_CURSOR);
            if (more) {
                next = scan(server, cursor);
            }
            page.accept(reply.elements().get(1).elements().stream()
                    .map(RespValue::bytes)
                    .toList());
        }
    }

    /** Whether the reply has a cursor and a list of keys. */
    private static boolean isPage(RespValue reply) {
        List<RespValue> parts = reply.elements();
        return parts.size() == 2
                && parts.get(0).text().matches("[0-9]+")
                && parts.get(1).type() == RespValue.Type.ARRAY
                && parts.get(1).elements().stream()
                        .allMatch(key -> key.type() == RespValue.Type.BULK);
    }

    private static CompletableFuture<RespValue> scan(RedisServer server, String cursor) {
        return server.expect(RespValue.Type.ARRAY, "SCAN", cursor, "COUNT", PAGE_KEYS);
    }

    /** Completes with the key's type and length. A missing key looks like an empty string. */
    public CompletableFuture<RedisKeyInfo> keyInfo(byte[] key) {
        RedisServer server = shards.of(key);
        return server.send(KeyCalls.words("STRLEN", key))
                .thenCompose(length ->
                        length.isError(WRONG_TYPE) || length.isError(KVROCKS_WRONG_TYPE)
                                ? type(key).thenApply(type -> new RedisKeyInfo(type, 0))
                                : CompletableFuture.completedFuture(new RedisKeyInfo(
                                        RedisKeyInfo.STRING,
                                        server.require(RespValue.Type.INTEGER, "STRLEN", length)
                                                .number())));
    }

    /** Completes with whether Redis has the key, with a type that RingKV has too. */
    public CompletableFuture<Boolean> has(byte[] key) {
        return type(key).thenApply(type -> ValueType.named(type) != null);
    }

    public CompletableFuture<Long> ttlMs(byte[] key) {
        return shards.of(key)
                .expect(RespValue.Type.INTEGER, "PTTL", key)
                .thenApply(RespValue::number);
    }

    @Override
    public boolean hasFieldExpiry(byte[] anyKey) {
        Boolean known = hasFieldExpiry;
        if (known == null) {
            known = !Window.await(shards.of(anyKey)
                            .send(KeyCalls.words("HPEXPIRETIME", anyKey, "FIELDS", 1, "")))
                    .isError("ERR unknown command");
            hasFieldExpiry = known;
        }
        return known;
    }

    @Override
    public CompletableFuture<RespValue> send(List<byte[]> command) {
        String name = CollectionPart.name(command);
        byte[] key = command.get(name.equals("XINFO") || name.equals("OBJECT") ? 2 : 1);
        return shards.of(key).send(command);
    }

    @Override
    public RuntimeException failure(String command, RespValue reply) {
        return reply.type() == RespValue.Type.ERROR
                ? seed.refused(reply.text())
                : seed.unexpected(command);
    }

    private CompletableFuture<String> type(byte[] key) {
        return shards.of(key)
                .expect(RespValue.Type.BULK, "TYPE", key)
                .thenCompose(type -> ValueType.named(type.text()) == ValueType.BLOOM
                        ? typeOfFilter(key)
                        : CompletableFuture.completedFuture(type.text()));
    }

    /** Kvrocks and early versions of RedisBloom use the same name for other layouts. */
    private CompletableFuture<String> typeOfFilter(byte[] key) {
        return send(KeyCalls.words("BF.SCANDUMP", key, START_CURSOR)).thenApply(reply -> {
            List<RespValue> chunk = reply.elements();
            boolean isUnknown = chunk.size() == 2
                    ? !BloomFilters.isHeader(chunk.get(1).bytes())
                    : reply.text().startsWith("ERR unknown command");
            return ValueType.BLOOM.typeName() + (isUnknown ? " in an unknown layout" : "");
        });
    }

    /** Completes with a key's value and TTL; empty if the key is no longer a string. */
    public CompletableFuture<Optional<Entry>> entry(byte[] key) {
        RedisServer server = shards.of(key);
        CompletableFuture<RespValue> value = server.send(KeyCalls.words("GET", key));
        return ttlMs(key).thenCombine(value, (ttl, found) -> {
            if (found.type() == RespValue.Type.NIL || found.isError(WRONG_TYPE)) {
                return Optional.empty();
            }
            byte[] bytes = server.require(RespValue.Type.BULK, "GET", found).bytes();
            return ttl == Entry.PTTL_NO_KEY
                    ? Optional.empty()
                    : Optional.of(Entry.of(RedisKeyInfo.STRING, bytes, ttl));
        });
    }

    @Override
    public String toString() {
        return seed.address().toString();
    }

    @Override
    public void close() {
        shards.close();
    }
}
