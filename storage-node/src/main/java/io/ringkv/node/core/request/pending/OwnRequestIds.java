package io.ringkv.node.core.request.pending;

import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.config.NodeTiming;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.redis.request.Deduplication;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * The request ids under which this node repeats writes for its clients (rule K3). Each slot has its own session, so that
 * a write which waits for one slot does not keep the ids of others from being acknowledged.
 */
public final class OwnRequestIds {
    private static final class Session {
        final long createdMs;
        final long random;

        /** The numbers of the writes that have no final reply yet. */
        final NavigableSet<Long> open = new TreeSet<>();

        long lastNumber;
        boolean isRetired;

        Session(long createdMs, long random) {
            this.createdMs = createdMs;
            this.random = random;
        }
    }

    static final class Id {
        private final Session session;
        private final long number;

        private Id(Session session) {
            this.session = session;
            this.number = ++session.lastNumber;
            session.open.add(number);
        }

        Deduplication deduplication() {
            return new Deduplication(
                    new RequestId(session.createdMs, session.random, number),
                    session.open.first() - 1);
        }

        /** An id that is never acknowledged would keep the later ones of its session from that too. */
        void retireSession() {
            session.isRetired = true;
        }

        /** Lets the next write of the slot acknowledge this one. */
        void acknowledge() {
            session.open.remove(number);
        }
    }

    private final ClusterClock clock;
    private final RandomGenerator random;
    private final long renewalMs;
    private final Map<Integer, Session> bySlot = new LinkedHashMap<>();

    public OwnRequestIds(ClusterClock clock, RandomGenerator random, NodeTiming timing) {
        this.clock = clock;
        this.random = random;
        this.renewalMs = timing.housekeeping().sessionLifeNanos() / 1_000_000 / 4;
    }

    public RetryState next(long now, int slot) {
        long nowMs = clock.millisForSession(now);
        Session session = bySlot.get(slot);
        if (session == null
                || session.isRetired
                || Math.abs(nowMs - session.createdMs) > renewalMs) {
            session = new Session(nowMs, random.nextLong());
            bySlot.put(slot, session);
        }
        return new RetryState(0, new Id(session), null);
    }
}
