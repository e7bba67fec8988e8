package io.ringkv.runtime;

import io.ringkv.protocol.AnyRequest;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.Args;

/** The state of {@code CLIENT PAUSE} on one event loop. */
final class ClientPause {
    private boolean isActive;
    private boolean holdsReads;
    private long endsAt;

    /** As in Redis, a pause is never shortened or relaxed by another one. A time of 0 ends it. */
    void start(long now, long nanos, boolean onlyWrites) {
        boolean isExtension = isActive && nanos > 0;
        endsAt = isExtension && endsAt - now > nanos ? endsAt : now + nanos;
        holdsReads = isExtension && holdsReads || !onlyWrites && nanos > 0;
        isActive |= nanos > 0;
    }

    /** Returns true if the pause has just ended. */
    boolean endIfDue(long now) {
        boolean ends = isActive && now - endsAt >= 0;
        isActive &= !ends;
        return ends;
    }

    boolean isActive() {
        return isActive;
    }

    /** Whether a client's request must wait. Operators can still inspect the cluster, and end the pause. */
    boolean holds(Inbound found, boolean isRedisClient) {
        if (!isActive) {
            return false;
        }

        if (!(found instanceof AnyRequest request)) {
            return holdsReads && isRedisClient;
        }
        if (request.invocation() instanceof Args args && args.name().equals("client|unpause")) {
            return false;
        }
        Verb verb = request.verb();
        if (verb == Verb.AUTH) {
            return false;
        }
        boolean accessesData = verb.isData()
                || verb == Verb.SCAN
                || verb == Verb.COUNT
                || verb == Verb.DELETE_ALL
                || verb == Verb.LIBRARIES;
        return holdsReads ? accessesData || isRedisClient : accessesData && request.changes();
    }
}
