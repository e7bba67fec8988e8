package io.ringkv.node.core.service.search;

import io.ringkv.node.core.service.rounds.Primaries;
import io.ringkv.node.core.service.rounds.Round;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;

/** Sends one request to all primaries of database 0, and sends it to all again if one of them fails. */
final class Gather {

    /** The primaries' timeouts come first, because they know the reason. */
    private static final long MARGIN_NANOS_MAX = 100_000_000L;

    private final Primaries primaries;
    private final PartRequest request;
    private final long id;
    private final long revision;
    private final long deadline;

    /** How long the request is repeated while a primary cannot be reached. */
    private final long unavailableNanosMax;

    private Round round;
    private long availableAt;

    /** Sends the request. */
    Gather(
            long now,
            SearchContext context,
            Primaries primaries,
            PartRequest request,
            long revision,
            long deadline) {
        this.primaries = primaries;
        this.request = request;
        this.id = context.ports().random().nextLong();
        this.revision = revision;
        this.deadline = deadline;
        this.unavailableNanosMax = context.config().timing().requestTimeoutNanos();
        availableAt = now;
        round = ask(now);
    }

    private Round ask(long now) {
        long left = deadline - now;
        Request part = request.toRequest(new PartRequest.Header(
                id, revision, primaries.epoch(), left - Math.min(MARGIN_NANOS_MAX, left / 10)));
        return primaries.ask(now, primaries.ofDatabase0(), node -> part);
    }

    /** Returns null until all primaries have replied in one round. */
    @Nullable
    List<byte[]> parts() {
        return round.hasSucceeded()
                ? round.replies().stream()
                        .map(reply -> Objects.requireNonNull(reply.block()))
                        .toList()
                : null;
    }

    /** Returns the error that ends the command; null if there is none. */
    @Nullable
    Reply failure(long now) {
        Reply error = round.error();
        boolean isFinal = error != null
                && (error.errorClass() != ErrorClass.RETRY
                        || now >= deadline
                        || error.isError(ErrorCode.UNAVAILABLE)
                                && now - availableAt >= unavailableNanosMax);
        return isFinal ? error : null;
    }

    /** Stops the primaries that are still working. One that misses this stops at the deadline. */
    void cancel(long now) {
        if (!round.isComplete()) {
            round.nodes()
                    .forEach(node ->
                            primaries.send(now, node, PartRequest.cancellation(id), reply -> {}));
        }
    }

    void retryIfFailed(long now) {
        Reply error = round.error();
        if (round.isComplete() && error != null && failure(now) == null) {
            availableAt = error.isError(ErrorCode.UNAVAILABLE) ? availableAt : now;
            round = ask(now);
        }
    }
}
