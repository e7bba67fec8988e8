package io.ringkv.redis.request;

import io.ringkv.protocol.DefaultTimeout;

/**
 * How long a request may take.
 *
 * @param nanos what the client has set; -1 if nothing
 * @param factor otherwise, how many default timeouts the request gets
 */
public record Timeout(long nanos, long factor) {
    /** The longest time of a request, with all extensions. A handoff of a slot waits for its requests to finish. */
    public static final long NANOS_MAX = 60_000_000_000L;

    public static final Timeout DEFAULT = new Timeout(-1, 1);

    public static Timeout of(long nanos) {
        return new Timeout(nanos, 1);
    }

    /** Returns the timeout of an action whose client has set none. */
    public static Timeout defaultFor(Action action) {
        long factor = DefaultTimeout.factorFor(
                action.keyCount(), action.wordCount(), action.bytes(), action.copiesValues());
        return factor == 1 ? DEFAULT : new Timeout(-1, factor);
    }

    public boolean isExplicit() {
        return nanos >= 0;
    }

    public long orDefault(long defaultNanos) {
        return isExplicit() ? nanos : factor * defaultNanos;
    }

    /** The default timeout is meant for faults, so a request that waits behind others may take up to this long instead. */
    public long queueNanos() {
        return isExplicit() ? 0 : NANOS_MAX;
    }
}
