package io.ringkv.client.command.bulk;


import io.ringkv.client.KvException;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.command.cluster.LargeValues;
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
public final class RequestsUnderWay {
    private static final int OPEN_MAX = 1_000;
    private static final long OPEN_BYTES_MAX = 16 << 20;

    private record Sent(CompletableFuture<Reply> reply, long bytes, List<ByteBuffer> keys) {}

    /** Receives the outcomes. Either method may throw to abort the command. */
    public interface Taker {
        /** Receives a reply, which may be an error reply. */
        void answered(Reply reply);

        /** Called when a request got no reply. */
        void failed(KvException why);
    }

    private final Duration timeout;
    private final Taker taker;
    private final Deque<Sent> open = new ArrayDeque<>();
    private final Set<ByteBuffer> openKeys = new HashSet<>();
    private long openBytes;

    public RequestsUnderWay(Duration timeout, Taker taker) {
        this.timeout = timeout;
        this.taker = taker;
    }

    /**
     * Sends a request, and waits for the oldest one if the pipeline is full. Requests for the same key are never in
     * flight together, because a retry of the earlier one could reorder them.
     */
    public void send(RingKvClient client, Request request) {
        boolean aboutAnyKey = !request.hasKey() || request.verb() == Verb.EVAL;
        List<ByteBuffer> keys = request.keys().stream().map(ByteBuffer::wrap).toList();
        while (aboutAnyKey ? !open.isEmpty() : !Collections.disjoint(openKeys, keys)) {
            takeOldest();
        }
        openBytes += request.valueBytes();
        Duration allowed = LargeValues.timeout(timeout, openBytes);
        open.add(new Sent(client.request(request, allowed), request.valueBytes(), keys));
        openKeys.addAll(keys);
        while (aboutAnyKey
                ? !open.isEmpty()
                : open.size() >= OPEN_MAX || openBytes >= OPEN_BYTES_MAX) {
            takeOldest();
        }
    }

    /** Waits for all replies. */
    public void finish() {
        while (!open.isEmpty()) {
            takeOldest();
        }
    }

    private void takeOldest() {
        Sent oldest = open.remove();
        openBytes -= oldest.bytes;
        oldest.keys.forEach(openKeys::remove);
        Reply reply;
        try {
            reply = oldest.reply.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof KvException failure) {
                taker.failed(failure);
                return;
            }
            throw e;
        }
        taker.answered(reply);
    }
}
