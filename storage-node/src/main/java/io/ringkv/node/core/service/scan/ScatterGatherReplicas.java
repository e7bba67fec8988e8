package io.ringkv.node.core.service.scan;

import io.ringkv.model.request.ScanRequest;
import io.ringkv.node.core.service.rounds.Primaries;
import io.ringkv.protocol.Reply;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** {@code WAIT}. It ends when every primary reports enough replicas, or else at its deadline, with the best count so far. */
final class ScatterGatherReplicas extends ScatterGatherRequest {
    /** A primary keeps the part of a client that has left for no longer than this. */
    private static final long ROUND_NANOS_MAX = 1_000_000_000L;

    /** Leaves time for the read confirmation, and keeps the last rounds few. */
    private static final long ROUND_NANOS_MIN = 10_000_000L;

    private long replicas;

    ScatterGatherReplicas(Primaries primaries, ScanRequest request, long deadline) {
        super(primaries, request, deadline);
    }

    /** The counts must be back before the deadline, so each round takes only half of the remaining time. */
    @Override
    ScanRequest subRequest(ScanRequest part, int nodes) {
        return part.withTimeout(Math.max(
                ROUND_NANOS_MIN, Math.min(ROUND_NANOS_MAX, part.header().timeoutNanos() / 2)));
    }

    @Override
    @Nullable
    Reply merge(List<Reply> parts) {
        replicas = Math.max(replicas, ScatterGatherSync.lowest(parts, SyncWaits.REPLICAS_FIELD));
        return replicas >= request.replicas() ? resultOnTimeout() : null;
    }

    @Override
    Reply resultOnTimeout() {
        return Reply.ok().with(SyncWaits.REPLICAS_FIELD, replicas);
    }
}
