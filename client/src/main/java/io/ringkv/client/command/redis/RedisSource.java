package io.ringkv.client.command.redis;

import io.ringkv.client.Tls;
import io.ringkv.client.command.invocation.CommandException;
import io.ringkv.client.command.invocation.ExitCode;
import io.ringkv.client.command.redis.RedisReply.ReplyType;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Read-only access to the Redis server that is being copied. */
final class RedisSource implements AutoCloseable {
    private static final String PAGE_KEYS = "500";
    private static final String FIRST = "0";
    private static final String WRONG_TYPE = "WRONGTYPE";
    private static final Pattern DATABASE = Pattern.compile("(?m)^db([0-9]+):");

    /** PTTL's reply for a key that does not exist. */
    private static final int GONE = -2;

    private final RedisAddress address;
    private final RedisConnection connection;

    /** @param tls null for none */
    RedisSource(RedisAddress address, @Nullable Tls tls, Duration patience) {
        this.address = address;
        connection = new RedisConnection(address.server(), tls, patience);
        try {
            greet();
        } catch (RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    private void greet() {
        if (!address.password().isEmpty()) {
            byte[] password = bytes(address.password());
            Window.await(
                    address.user().isEmpty()
                            ? ask(ReplyType.STRING, "AUTH", password)
                            : ask(ReplyType.STRING, "AUTH", bytes(address.user()), password));
        }
        if (address.database() > 0) {
            Window.await(
                    ask(ReplyType.STRING, "SELECT", bytes(Integer.toString(address.database()))));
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
                        Window.await(ask(ReplyType.ARRAY, "HELLO", bytes("2"))).list().stream()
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
        CompletableFuture<RedisReply> next = scan(FIRST);
        boolean more = true;
        while (more) {
            RedisReply reply = Window.await(next);
            if (!reply.isPage()) {
                throw unexpected("SCAN");
            }
            String cursor = reply.list().get(0).text();
            more = !cursor.equals(FIRST);
            if (more) {
                next = scan(cursor);
            }
            page.accept(
                    reply.list().get(1).list().stream().map(RedisReply::bytes).toList());
        }
    }

    private CompletableFuture<RedisReply> scan(String cursor) {
        return ask(ReplyType.ARRAY, "SCAN", bytes(cursor), bytes("COUNT"), bytes(PAGE_KEYS));
    }

    /** Completes with the key's type and length. A missing key looks like an empty string. */
    CompletableFuture<Kind> kind(byte[] key) {
        return send("STRLEN", key)
                .thenCompose(length -> length.isError(WRONG_TYPE)
                        ? type(key).thenApply(type -> new Kind(type, 0))
                        : CompletableFuture.completedFuture(new Kind(
                                Kind.STRING,
                                require(ReplyType.NUMBER, "STRLEN", length).number())));
    }

    CompletableFuture<Boolean> hasString(byte[] key) {
        return type(key).thenApply(Kind.STRING::equals);
    }

    private CompletableFuture<String> type(byte[] key) {
        return ask(ReplyType.STRING, "TYPE", key).thenApply(RedisReply::text);
    }

    /** Completes with a key's value and TTL; empty if the key is no longer a string. */
    CompletableFuture<Optional<Entry>> entry(byte[] key) {
        CompletableFuture<RedisReply> value = send("GET", key);
        return ask(ReplyType.NUMBER, "PTTL", key).thenCombine(value, (lives, found) -> {
            if (found.type() == ReplyType.NIL || found.isError(WRONG_TYPE)) {
                return Optional.empty();
            }
            byte[] bytes = require(ReplyType.STRING, "GET", found).bytes();
            return lives.number() == GONE
                    ? Optional.empty()
                    : Optional.of(Entry.of(bytes, lives.number()));
        });
    }

    private CompletableFuture<RedisReply> ask(
            ReplyType expected, String command, byte[]... arguments) {
        return send(command, arguments).thenApply(reply -> require(expected, command, reply));
    }

    private CompletableFuture<RedisReply> send(String command, byte[]... arguments) {
        byte[][] words = new byte[arguments.length + 1][];
        words[0] = bytes(command);
        System.arraycopy(arguments, 0, words, 1, arguments.length);
        return connection.ask(words);
    }

    private RedisReply require(ReplyType expected, String command, RedisReply reply) {
        if (reply.type() == expected) {
            return reply;
        }
        throw reply.type() == ReplyType.ERROR ? refused(reply) : unexpected(command);
    }

    private CommandException refused(RedisReply error) {
        String said = address + " refuses: " + error.text().replaceFirst("\\.$", "");
        if (error.isError("NOPERM")) {
            return new CommandException(
                    ExitCode.NOT_ALLOWED,
                    said
                            + "; the Redis user needs the permissions ~* +scan +type +strlen +get +pttl"
                            + (address.database() > 0 ? " +select" : ""));
        }
        if (error.isError("NOAUTH") || error.isError("WRONGPASS")) {
            return new CommandException(
                    ExitCode.NOT_ALLOWED,
                    said + "; give the password by --redis-password-file or $"
                            + RedisOptions.PASSWORD);
        }
        return new CommandException(ExitCode.REJECTED, said);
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
