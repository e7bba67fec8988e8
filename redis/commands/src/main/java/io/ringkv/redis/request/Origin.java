package io.ringkv.redis.request;

import org.jspecify.annotations.Nullable;

/**
 * What a primary must know about the sender of a request.
 *
 * @param trace the id under which the request is logged
 * @param writer the id of a client that wants no invalidations for its own writes; otherwise 0
 * @param touchesKeys whether the request counts as a use of its keys, for eviction
 * @param tracksKeys whether the client caches the reply to its blocking read; counts only on the client's node
 */
public record Origin(
        @Nullable Deduplication deduplication,
        @Nullable WaiterAttempt waiter,
        @Nullable String trace,
        long writer,
        boolean touchesKeys,
        boolean tracksKeys) {
    public static final Origin DEFAULT = new Origin(null, null, null, 0, true);
    public static final Origin MAINTENANCE = new Origin(null, null, null, 0, false);

    public Origin(
            @Nullable Deduplication deduplication,
            @Nullable WaiterAttempt waiter,
            @Nullable String trace,
            long writer,
            boolean touchesKeys) {
        this(deduplication, waiter, trace, writer, touchesKeys, false);
    }

    public boolean isDefault() {
        return deduplication == null
                && waiter == null
                && trace == null
                && writer == 0
                && touchesKeys;
    }

    public Origin with(Deduplication other) {
        return new Origin(other, waiter, trace, writer, touchesKeys, tracksKeys);
    }

    public Origin withWriter(long client) {
        return new Origin(deduplication, waiter, trace, client, touchesKeys, tracksKeys);
    }

    public Origin withTracking() {
        return new Origin(deduplication, waiter, trace, writer, touchesKeys, true);
    }
}
