package io.ringkv.cli.command.transfer.content;

import io.ringkv.client.ProtocolAccess;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.UnknownOutcomeException;
import io.ringkv.hashing.Slots;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Sends the writes of a load so that a failover does not end it. The library retries a write to a key under its request
 * id. Flushes and changes of function libraries and search indexes have no such id, but a load may repeat them, because it sends nothing else
 * while one is in flight.
 */
public final class LoadRequests {
    private static final int RETRIES_MAX = 3;

    private LoadRequests() {}

    /** Returns the timeout for a load that cannot resume, and may have taken hours. */
    public static Duration outlastingAFailover(Duration timeout) {
        return timeout.plusMinutes(1);
    }

    public static List<Integer> databasesWithKeys(RingKvClient client) {
        return IntStream.range(0, Slots.DATABASES)
                .filter(database -> Window.await(client.database(database).count()) > 0)
                .boxed()
                .toList();
    }

    public static CompletableFuture<Reply> send(
            RingKvClient client, Request request, Duration timeout) {
        CompletableFuture<Reply> reply = ProtocolAccess.send(client, request, timeout);
        for (int retry = 0; retry < RETRIES_MAX && isRepeatable(request); retry++) {
            reply = reply.exceptionallyCompose(failure -> isUnknownOutcome(failure)
                    ? ProtocolAccess.send(client, request, timeout)
                    : CompletableFuture.failedFuture(failure));
        }
        return reply;
    }

    private static boolean isRepeatable(Request request) {
        return !request.hasKey()
                && Stream.of("FLUSH", "FUNCTION", "FT.").anyMatch(request.name()::startsWith);
    }

    private static boolean isUnknownOutcome(Throwable failure) {
        return (failure instanceof CompletionException ? failure.getCause() : failure)
                instanceof UnknownOutcomeException;
    }
}
