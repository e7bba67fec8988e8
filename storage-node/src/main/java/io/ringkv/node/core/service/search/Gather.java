package io.ringkv.node.core.service.search;

import io.ringkv.node.core.service.scan.Primaries;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Sends one request to all primaries of database 0, and sends it to all again if one of them fails. */
final class Gather {
    private static final Reply NO_PRIMARIES = Reply.error(
            ErrorCode.UNAVAILABLE,
            "the slots have no primaries yet; see the nodes with: kv status");

    /** The primaries' timeouts come first, because they know the reason. */
    private static final long MARGIN_NANOS_MAX = 100_000_000L;

    private final Primaries primaries;
    private final PartRequest request;
    private final long id;
    private final long revision;
    private final long deadline;
    private final long unavailableNanosMax;
    private final List<byte[]> parts = new ArrayList<>();
    private List<String> nodes = List.of();
    private int pendingReplies;
    private @Nullable Reply error;
    private long availableAt;

    /** @param unavailableNanosMax how long the request is repeated while a primary cannot be reached */
    Gather(
            Primaries primaries,
            PartRequest request,
            long id,
            long revision,
            long deadline,
            long unavailableNanosMax) {
        this.primaries = primaries;
        this.request = request;
        this.id = id;
        this.revision = revision;
        this.deadline = deadline;
        this.unavailableNanosMax = unavailableNanosMax;
    }

    void start(long now) {
        availableAt = error != null && error.isError(ErrorCode.UNAVAILABLE) ? availableAt : now;
        nodes = primaries.ofDatabase0();
        parts.clear();
        error = nodes.isEmpty() ? NO_PRIMARIES : null;
        pendingReplies = nodes.size();
        long left = deadline - now;
        Request part = request.toRequest(new PartRequest.Header(
                id, revision, primaries.epoch(), left - Math.min(MARGIN_NANOS_MAX, left / 10)));
        nodes.forEach(node -> primaries.send(now, node, part, this::onReply));
    }

    private void onReply(Reply reply) {
        pendingReplies--;
        if (!reply.isError()) {
            parts.add(Objects.requireNonNull(reply.block()));
        } else if (error == null || isRetryable(error)) {
            error = reply;
        }
    }

    private static boolean isRetryable(Reply reply) {
        return reply.errorClass() == ErrorClass.RETRY;
    }

    /** Returns null until all primaries have replied in one round. */
    @Nullable
    List<byte[]> parts() {
        return pendingReplies == 0 && error == null ? parts : null;
    }

    /** Returns the error that ends the command; null if there is none. */
    @Nullable
    Reply failure(long now) {
        boolean isFinal = error != null
                && (!isRetryable(error)
                        || now >= deadline
                        || error.isError(ErrorCode.UNAVAILABLE)
                                && now - availableAt >= unavailableNanosMax);
        return isFinal ? error : null;
    }

    /** Stops the primaries that are still working. One that misses this stops at the deadline. */
    void cancel(long now) {
        if (pendingReplies > 0) {
            nodes.forEach(
                    node -> primaries.send(now, node, PartRequest.cancellation(id), reply -> {}));
        }
    }

    void retryIfFailed(long now) {
        if (pendingReplies == 0 && error != null && failure(now) == null) {
            start(now);
        }
    }
}
