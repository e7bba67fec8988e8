package io.ringkv.cli.command.transfer.content;

import io.ringkv.cli.command.cluster.LargeValues;
import io.ringkv.cli.command.invocation.FailureMessage;
import io.ringkv.client.KvException;
import io.ringkv.client.RingKvClient;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.DefaultTimeout;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Pipelines requests, and delivers their replies in request order. */
public final class RequestPipeline {
    private static final int IN_FLIGHT_MAX = 1_000;
    private static final int IN_FLIGHT_KEYS_MAX = 4_000;
    private static final long IN_FLIGHT_BYTES_MAX = 16 << 20;

    private record Sent(
            CompletableFuture<Reply> reply, long bytes, int keyCount, List<ByteBuffer> keys) {}

    /** Receives the outcomes. Either method may throw to abort the command. */
    public interface ReplyHandler {
        /** Receives a reply, which may be an error reply. */
        void onReply(Reply reply);

        /** Called when a request got no reply. */
        void onFailure(int exitCode, String why);
    }

    private final Duration timeout;
    private final ReplyHandler handler;
    private final Deque<Sent> inFlight = new ArrayDeque<>();
    private final Set<ByteBuffer> inFlightKeys = new HashSet<>();
    private long inFlightBytes;
    private long inFlightKeyCount;

    public RequestPipeline(Duration timeout, ReplyHandler handler) {
        this.timeout = timeout;
        this.handler = handler;
    }

    /**
     * Sends a request, and waits for the oldest one if the pipeline is full. Requests for the same key are never in
     * flight together, because a retry of the earlier one could reorder them.
     */
    public void send(RingKvClient client, Request request) {
        send(client, request, request.keys().stream().map(ByteBuffer::wrap).toList());
    }

    /** Sends a request whose keys no other request has. */
    public void sendUnordered(RingKvClient client, Request request) {
        send(client, request, List.of());
    }

    private void send(RingKvClient client, Request request, List<ByteBuffer> keys) {
        boolean isBarrier = !request.hasKey() || request.verb() == Verb.EVAL || request.isLarge();

        while (isBarrier ? !inFlight.isEmpty() : !Collections.disjoint(inFlightKeys, keys)) {
            awaitOldest();
        }
        long bytes = request.valueBytes();
        inFlightBytes += bytes;
        inFlightKeyCount += request.keyCount();
        Duration requestTimeout = LargeValues.timeout(
                timeout.multipliedBy(DefaultTimeout.factorFor(request)), inFlightBytes);
        inFlight.add(new Sent(
                LoadRequests.send(client, request, requestTimeout),
                bytes,
                request.keyCount(),
                keys));
        inFlightKeys.addAll(keys);
        while (isBarrier
                ? !inFlight.isEmpty()
                : inFlight.size() >= IN_FLIGHT_MAX
                        || inFlightKeyCount >= IN_FLIGHT_KEYS_MAX
                        || inFlightBytes >= IN_FLIGHT_BYTES_MAX) {
            awaitOldest();
        }
    }

    /** Waits for the reply to the last request for this key. */
    public void await(byte[] key) {
        while (inFlightKeys.contains(ByteBuffer.wrap(key))) {
            awaitOldest();
        }
    }

    /** Waits for all replies. */
    public void finish() {
        while (!inFlight.isEmpty()) {
            awaitOldest();
        }
    }

    private void awaitOldest() {
        Sent oldest = inFlight.remove();
        inFlightBytes -= oldest.bytes;
        inFlightKeyCount -= oldest.keyCount;
        oldest.keys.forEach(inFlightKeys::remove);
        Reply reply;
        try {
            reply = oldest.reply.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof KvException failure) {
                handler.onFailure(ExitCode.of(failure), FailureMessage.text(failure));
                return;
            }
            throw e;
        }
        handler.onReply(reply);
    }
}
