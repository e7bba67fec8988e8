package io.ringkv.client.command.redis;

import io.ringkv.client.Tls;
import io.ringkv.client.command.content.CommandServer;
import io.ringkv.client.command.invocation.CommandException;
import io.ringkv.client.command.invocation.ExitCode;
import io.ringkv.client.command.redis.RedisReply.ReplyType;
import io.ringkv.protocol.record.ValueType;
import io.ringkv.redis.wire.RespValue;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Read-only access to the Redis server that is being copied. */
final class RedisSource implements CommandServer, AutoCloseable {
    private static final String PAGE_KEYS = "500";
    private static final String START_CURSOR = "0";
    private static final String WRONG_TYPE = "WRONGTYPE";
    private static final Pattern DATABASE = Pattern.compile("(?m)^db([0-9]+):");

    private final RedisAddress address;
    private final RedisConnection connection;

    /** @param tls null for none */
    RedisSource(RedisAddress address, @Nullable Tls tls, Duration timeout) {
        this.address = address;
        connection = new RedisConnection(address.server(), tls, timeout);
        try {
            handshake();
        } catch (RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    private void handshake() {
        if (!address.password().isEmpty()) {
            byte[] password = bytes(address.password());
            Window.await(
                    address.user().isEmpty()
                            ? sendExpecting(ReplyType.STRING, "AUTH", password)
                            : sendExpecting(
                                    ReplyType.STRING, "AUTH", bytes(address.user()), password));
        }
        if (address.database() > 0) {
            Window.await(sendExpecting(
                    ReplyType.STRING, "SELECT", bytes(Integer.toString(address.database()))));
        }
        if (isClusterNode()) {
            throw new CommandException(
                    ExitCode.REJECTED,
                    address + " is a node of a Redis Cluster, and has only some of its keys; write"
                            + " the keys of all nodes to a file, and load that: kv load FILE");
        }
    }

    /** HELLO needs no permission, but servers before Redis 6 lack it. */
    private boolean isClusterNode() {
        return info("cluster")
                .map(text -> text.contains("cluster_enabled:1"))
                .orElseGet(() ->
                        Window.await(sendExpecting(ReplyType.ARRAY, "HELLO", bytes("2")))
                                .list()
                                .stream()
                                .anyMatch(field -> field.text().equals("cluster")));
    }

    /** Returns a section of INFO; empty if the command is forbidden or disabled. */
    private Optional<String> info(String section) {
        RedisReply reply = Window.await(send("INFO", bytes(section)));
        return reply.isError("NOPERM") || reply.isError("ERR unknown command")
                ? Optional.empty()
                : Optional.of(require(ReplyType.STRING, "INFO", reply).text());
    }

    /** Returns the numbers of the other databases that have keys; empty if INFO is unavailable. */
    Optional<List<String>> otherDatabases() {
        return info("keyspace")
                .map(text -> DATABASE.matcher(text)
                        .results()
                        .map(found -> found.group(1))
                        .filter(number -> !number.equals(Integer.toString(address.database())))
                        .toList());
    }

    /** Passes the keys to the consumer page by page, while prefetching the next page. */
    void forEachPage(Consumer<List<byte[]>> page) {
        CompletableFuture<RedisReply> next = scan(START_CURSOR);
        boolean more = true;
        while (more) {
            RedisReply reply = Window.await(next);
            if (!reply.isPage()) {
                throw unexpected("SCAN");
            }
            String cursor = reply.list().get(0).text();
            more = !cursor.equals(START_CURSOR);
            if (more) {
                next = scan(cursor);
            }
            page.accept(
                    reply.list().get(1).list().stream().map(RedisReply::bytes).toList());
        }
    }

    private CompletableFuture<RedisReply> scan(String cursor) {
        return sendExpecting(
                ReplyType.ARRAY, "SCAN", bytes(cursor), bytes("COUNT"), bytes(PAGE_KEYS));
    }

    /** Completes with the key's type and length. A missing key looks like an empty string. */
    CompletableFuture<RedisKeyInfo> keyInfo(byte[] key) {
        return send("STRLEN", key)
                .thenCompose(length -> length.isError(WRONG_TYPE)
                        ? type(key).thenApply(type -> new RedisKeyInfo(type, 0))
                        : CompletableFuture.completedFuture(new RedisKeyInfo(
                                RedisKeyInfo.STRING,
                                require(ReplyType.NUMBER, "STRLEN", length).number())));
    }

    /** Completes with whether Redis has the key, with a type that RingKV has too. */
    CompletableFuture<Boolean> has(byte[] key) {
        return type(key).thenApply(type -> ValueType.named(type) != null);
    }

    CompletableFuture<Long> ttlMs(byte[] key) {
        return sendExpecting(ReplyType.NUMBER, "PTTL", key).thenApply(RedisReply::number);
    }

    @Override
    public CompletableFuture<RespValue> send(List<byte[]> command) {
        return connection.send(command.toArray(byte[][]::new)).thenApply(RedisReply::toValue);
    }

    @Override
    public RuntimeException failure(String command, RespValue reply) {
        return reply.type() == RespValue.Type.ERROR ? refused(reply.text()) : unexpected(command);
    }

    private CompletableFuture<String> type(byte[] key) {
        return sendExpecting(ReplyType.STRING, "TYPE", key).thenApply(RedisReply::text);
    }

    /** Completes with a key's value and TTL; empty if the key is no longer a string. */
    CompletableFuture<Optional<Entry>> entry(byte[] key) {
        CompletableFuture<RedisReply> value = send("GET", key);
        return ttlMs(key).thenCombine(value, (ttl, found) -> {
            if (found.type() == ReplyType.NIL || found.isError(WRONG_TYPE)) {
                return Optional.empty();
            }
            byte[] bytes = require(ReplyType.STRING, "GET", found).bytes();
            return ttl == Entry.PTTL_NO_KEY
                    ? Optional.empty()
                    : Optional.of(Entry.of(RedisKeyInfo.STRING, bytes, ttl));
        });
    }

    private CompletableFuture<RedisReply> sendExpecting(
            ReplyType expected, String command, byte[]... arguments) {
        return send(command, arguments).thenApply(reply -> require(expected, command, reply));
    }

    private CompletableFuture<RedisReply> send(String command, byte[]... arguments) {
        byte[][] words = new byte[arguments.length + 1][];
        words[0] = bytes(command);
        System.arraycopy(arguments, 0, words, 1, arguments.length);
        return connection.send(words);
    }

    private RedisReply require(ReplyType expected, String command, RedisReply reply) {
        if (reply.type() == expected) {
            return reply;
        }
        throw reply.type() == ReplyType.ERROR ? refused(reply.text()) : unexpected(command);
    }

    private CommandException refused(String error) {
        String message = address + " refuses: " + error.replaceFirst("\\.$", "");
        if (error.startsWith("NOPERM")) {
            return new CommandException(
                    ExitCode.NOT_ALLOWED,
                    message
                            + "; the Redis user needs the permissions ~* +scan +type +strlen +get +pttl"
                            + " +hscan +sscan +zscan +lrange +xrange +xinfo +xpending"
                            + (address.database() > 0 ? " +select" : ""));
        }
        if (error.startsWith("NOAUTH") || error.startsWith("WRONGPASS")) {
            return new CommandException(
                    ExitCode.NOT_ALLOWED,
                    message + "; give the password by --redis-password-file or $"
                            + RedisOptions.PASSWORD_VARIABLE);
        }
        return new CommandException(ExitCode.REJECTED, message);
    }

    private CommandException unexpected(String command) {
        return new CommandException(
                ExitCode.REJECTED,
                address + " sent an unexpected reply to " + command + "; check that it is a Redis");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public String toString() {
        return address.toString();
    }

    @Override
    public void close() {
        connection.close();
    }
}
