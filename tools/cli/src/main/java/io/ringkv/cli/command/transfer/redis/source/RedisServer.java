package io.ringkv.cli.command.transfer.redis.source;

import io.ringkv.cli.command.transfer.content.KeyCalls;
import io.ringkv.cli.command.transfer.content.Window;
import io.ringkv.client.Tls;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.redis.wire.RespValue;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** An authenticated connection to one Redis server. */
public final class RedisServer implements AutoCloseable {
    private final RedisAddress address;
    private final @Nullable Tls tls;
    private final Duration timeout;
    private volatile RedisConnection connection;

    /** @param tls null for none */
    RedisServer(RedisAddress address, @Nullable Tls tls, Duration timeout) {
        this.address = address;
        this.tls = tls;
        this.timeout = timeout;
        connection = new RedisConnection(address.server(), tls, timeout);
        logIn();
    }

    /**
     * Returns the reply, if necessary from a new connection. Not for commands that read keys, because the server may have
     * restarted without its data.
     */
    public synchronized RespValue callReconnecting(Object... command) {
        try {
            return Window.await(send(KeyCalls.words(command)));
        } catch (CommandException connectionLost) {
            connection.close();
            connection = new RedisConnection(address.server(), tls, timeout);
            logIn();
            return Window.await(send(KeyCalls.words(command)));
        }
    }

    private void logIn() {
        try {
            if (!address.password().isEmpty()) {
                Window.await(expect(RespValue.Type.BULK, address.authCommand().toArray()));
            }
            if (address.database() > 0) {
                Window.await(expect(RespValue.Type.BULK, "SELECT", address.database()));
            }
        } catch (RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    public RedisAddress address() {
        return address;
    }

    public boolean isValkey() {
        return info("server").orElse("").contains("valkey_version:");
    }

    boolean isClusterNode() {
        return info("cluster")
                .map(text -> text.contains("cluster_enabled:1"))
                .orElseGet(() -> helloHas("cluster"));
    }

    /** Refuses a replica that has lost its primary, because it goes on serving the data that it had. */
    void requireCurrentData() {
        Optional<String> replication = info("replication");
        if (replication.isEmpty() && helloHas("replica")) {
            throw new CommandException(
                    ExitCode.NOT_ALLOWED,
                    address
                            + " is a replica, and only INFO tells whether its data is current; give the Redis user +info, or copy from the primary");
        }
        if (replication.orElse("").contains("master_link_status:down")) {
            throw new CommandException(
                    ExitCode.REJECTED,
                    address
                            + " is a replica without a link to its primary, so its data may be stale; copy from the primary");
        }
    }

    /** HELLO needs no permission, but servers before Redis 6 lack it. */
    private boolean helloHas(String value) {
        return Window.await(expect(RespValue.Type.ARRAY, "HELLO", 2)).elements().stream()
                .anyMatch(field -> field.text().equals(value));
    }

    /** Returns a section of INFO; empty if the command is forbidden or disabled. */
    Optional<String> info(String section) {
        RespValue reply = Window.await(send(KeyCalls.words("INFO", section)));
        return reply.isError("NOPERM") || reply.isError("ERR unknown command")
                ? Optional.empty()
                : Optional.of(require(RespValue.Type.BULK, "INFO", reply).text());
    }

    public CompletableFuture<RespValue> send(List<byte[]> command) {
        return connection.send(command);
    }

    /** Completes with a reply of this type, and fails for any other. */
    CompletableFuture<RespValue> expect(RespValue.Type expected, Object... command) {
        return send(KeyCalls.words(command))
                .thenApply(reply -> require(expected, command[0].toString(), reply));
    }

    public RespValue require(RespValue.Type expected, String command, RespValue reply) {
        if (reply.type() == expected) {
            return reply;
        }
        throw reply.type() == RespValue.Type.ERROR ? refused(reply.text()) : unexpected(command);
    }

    public CommandException refused(String error) {
        String message = address + " refuses: " + error.replaceFirst("\\.$", "");
        if (error.startsWith("NOPERM")) {
            return new CommandException(
                    ExitCode.NOT_ALLOWED,
                    message
                            + "; the Redis user needs the permissions ~* +scan +type +strlen +get +pttl"
                            + " +hscan +sscan +zscan +lrange +xrange +xinfo +xpending +info"
                            + (address.database() > 0 ? " +select" : "")
                            + ", in a cluster +cluster|slots +cluster|nodes, and for --live +psync +replconf +select");
        }
        if (error.startsWith("NOAUTH") || error.startsWith("WRONGPASS")) {
            return new CommandException(
                    ExitCode.NOT_ALLOWED,
                    message + "; give the password by --redis-password-file or $"
                            + RedisAddress.PASSWORD_VARIABLE);
        }
        boolean hasMoved = error.startsWith("MOVED") || error.startsWith("ASK");
        return new CommandException(
                ExitCode.REJECTED,
                message
                        + (hasMoved
                                ? "; wait until the Redis Cluster has stopped moving slots"
                                : ""));
    }

    public CommandException unexpected(String command) {
        return new CommandException(
                ExitCode.REJECTED,
                address + " sent an unexpected reply to " + command + "; check that it is a Redis");
    }

    @Override
    public void close() {
        connection.close();
    }
}
