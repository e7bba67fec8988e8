package io.ringkv.client.core;

import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.RequestId;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The newest session that a server issued to this client. It numbers the client's writes, and tracks the sequence
 * number up to which the client can acknowledge them ({@code --settled}). Servers recognise a session's ids only for a
 * limited time, so the client renews it early, and never uses it near its expiry.
 */
final class Session {
    private static final long DEFAULT_LIFETIME_MS = 600_000;
    private static final long RENEW_RETRY_NANOS = 1_000_000_000L;

    private @Nullable String name;
    /** The last sequence number. It grows across sessions, so that each number belongs to one session. */
    private long number;

    /** The sequence numbers of this session's in-flight writes, in ascending order. */
    private final Set<Long> inFlight = new LinkedHashSet<>();
    /** The first write of this session that ended with an unknown outcome. It can never be acknowledged. */
    private long firstUnknown = Long.MAX_VALUE;

    private long renewAt = Long.MAX_VALUE;
    private long usableUntil;

    /** @param hello the reply to a HELLO, which may come from a server that issues no sessions */
    void adopt(long now, Reply hello) {
        String issued = hello.field("session");
        if (issued != null && !issued.equals(name) && RequestId.parse(issued + "-0") != null) {
            long lifetimeNanos = hello.longField("session-ms", DEFAULT_LIFETIME_MS) * 1_000_000;
            name = issued;
            inFlight.clear();
            firstUnknown = Long.MAX_VALUE;
            renewAt = now + lifetimeNanos / 4;
            usableUntil = now + lifetimeNanos / 2;
        }
    }

    /**
     * Returns true if a new session should be requested now. If none is issued, it returns true again a second later.
     */
    boolean claimRenewal(long now) {
        boolean due = now >= renewAt;
        renewAt = due ? now + RENEW_RETRY_NANOS : renewAt;
        return due;
    }

    /** Assigns a write an unused request id, if the session is still valid for long enough. */
    void assignRequestId(long now, Call call) {
        if (name != null && now < usableUntil) {
            long settled = settled();
            inFlight.add(++number);
            call.assignRequestId(number, name + "-" + number, settled);
        }
    }

    /**
     * Records that a write has its outcome.
     *
     * @param settled whether every attempt got a definite reply, so that none is still in flight
     */
    void ended(long sequence, boolean settled) {
        if (inFlight.remove(sequence) && !settled) {
            // The servers would keep the ids of all later writes of this session.
            renewAt = firstUnknown == Long.MAX_VALUE ? Long.MIN_VALUE : renewAt;
            firstUnknown = Math.min(firstUnknown, sequence);
        }
    }

    /** Returns the sequence number up to which all writes of this session can be acknowledged. */
    private long settled() {
        long firstInFlight =
                inFlight.isEmpty() ? number + 1 : inFlight.iterator().next();
        return Math.min(firstInFlight, firstUnknown) - 1;
    }
}
