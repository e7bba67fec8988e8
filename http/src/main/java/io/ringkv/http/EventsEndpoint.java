package io.ringkv.http;

import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.transport.ActorLoop;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** {@code /v1/events}: the most recent events that this process has logged, such as a node going down or a new term. */
public final class EventsEndpoint implements Endpoint {
    private static final int EVENTS_MAX = 200;
    private static final int CHARS_MAX = 1_000;

    private record Event(long number, long atMs, String text) {}

    private final ActorLoop loop;
    private final Deque<Event> newest = new ArrayDeque<>();
    private long count;

    public EventsEndpoint(ActorLoop loop) {
        this.loop = loop;
    }

    public synchronized void add(String text) {
        if (newest.size() == EVENTS_MAX) {
            newest.removeLast();
        }
        String truncated = text.substring(0, Math.min(text.length(), CHARS_MAX));
        newest.addFirst(new Event(++count, System.currentTimeMillis(), truncated));
    }

    private synchronized List<Event> newest() {
        return List.copyOf(newest);
    }

    @Override
    public boolean serves(String path) {
        return path.equals("/v1/events");
    }

    @Override
    public CompletionStage<HttpReply> handle(HttpCall httpRequest) {
        if (!httpRequest.method().equals("GET")) {
            return CompletableFuture.completedStage(HttpReply.methodNotAllowed());
        }
        try {
            Parameters.check(httpRequest);
        } catch (IllegalArgumentException invalid) {
            return CompletableFuture.completedStage(Problem.of(invalid));
        }
        // Traced requests are events too, and reveal their keys. So events need the same permission
        // as the slow log.
        return BasicLogin.executeAsUser(loop, Request.of(Verb.SLOWLOG), httpRequest)
                .completeOnTimeout(
                        ClusterEndpoint.timeoutReply(),
                        ClusterEndpoint.TIMEOUT_SECONDS,
                        TimeUnit.SECONDS)
                .thenApplyAsync(reply -> reply.isError() ? Problem.of(reply) : list());
    }

    private HttpReply list() {
        return JsonText.response(json -> {
            json.writeArrayFieldStart("events");
            for (Event event : newest()) {
                json.writeStartObject();
                json.writeNumberField("number", event.number);
                json.writeNumberField("at-ms", event.atMs);
                json.writeStringField("text", event.text);
                json.writeEndObject();
            }
            json.writeEndArray();
        });
    }
}
