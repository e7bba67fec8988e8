package io.ringkv.node.core.request.forward;

import io.ringkv.node.core.request.retry.Attempt;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

/**
 * What a node adds to a request that it forwards. A frame has these as fields, and the text protocol as options.
 *
 * @param epoch that of the sender's view
 * @param attempt null unless the request uses the reply cache
 * @param confirms whether the sender's node had promised no later epoch when it sent the request
 */
public record Forwarded(
        long epoch, long timeoutNanos, @Nullable Attempt attempt, boolean confirms) {

    public Forwarded(long epoch, long timeoutNanos, @Nullable Attempt attempt) {
        this(epoch, timeoutNanos, attempt, false);
    }

    int timeoutMs() {
        return (int) Math.max(1, timeoutNanos / 1_000_000);
    }

    public Request addTo(Request request) {
        Request.Builder forwarded = request.toBuilder()
                .option(Option.FORWARDED)
                .option(Option.TIMEOUT, timeoutMs() + "ms")
                .option(Option.EPOCH, epoch);
        return (attempt == null ? forwarded : forwarded.option(Option.ATTEMPT, attempt.toOption()))
                .build();
    }

    /** Returns null for the request of a client. */
    public static @Nullable Forwarded of(Request request, long defaultTimeoutNanos) {
        if (!request.has(Option.FORWARDED) || !request.has(Option.EPOCH)) {
            return null;
        }
        String attempt = request.option(Option.ATTEMPT);
        return new Forwarded(
                request.longOption(Option.EPOCH, 0),
                request.nanosOption(Option.TIMEOUT, defaultTimeoutNanos),
                attempt == null ? null : Attempt.ofOption(attempt));
    }
}
