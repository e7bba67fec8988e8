package io.ringkv.cli.command.transfer.content;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.client.ProtocolAccess;
import io.ringkv.client.RingKvClient;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.call.ClientCall;
import io.ringkv.redis.wire.RespValue;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** A server that executes Redis commands: a Redis, or a RingKV cluster. */
public interface CommandServer {
    /** Completes with the reply in RESP2, which may be an error. */
    CompletableFuture<RespValue> send(List<byte[]> command);

    /** Returns the exception for a reply that is an error, or has the wrong shape. */
    RuntimeException failure(String command, RespValue reply);

    /** Whether the server has {@code HPEXPIRETIME}. The first call may block. */
    boolean hasFieldExpiry(byte[] anyKey);

    static CommandServer of(RingKvClient client, Duration timeout) {
        return new CommandServer() {
            @Override
            public boolean hasFieldExpiry(byte[] anyKey) {
                return true;
            }

            @Override
            public CompletableFuture<RespValue> send(List<byte[]> command) {
                return ProtocolAccess.send(client, ClientCall.request(command), timeout)
                        .thenApply(reply -> parse(reply, reply.isError(ErrorCode.TOO_LARGE)));
            }

            @Override
            public RuntimeException failure(String command, RespValue reply) {
                return new CommandException(
                        ExitCode.REJECTED,
                        "the cluster's reply to " + command + " is: " + reply.text());
            }
        };
    }

    /** @param isCommandError whether the reply is an error that is returned; any other is thrown */
    static RespValue parse(Reply reply, boolean isCommandError) {
        return isCommandError
                ? new RespValue(
                        RespValue.Type.ERROR,
                        reply.text().getBytes(StandardCharsets.UTF_8),
                        List.of())
                : RespValue.parse(
                        Objects.requireNonNull(ClusterClient.throwIfError(reply).block()));
    }
}
