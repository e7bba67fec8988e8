package io.ringkv.node.core.blocking;

import io.ringkv.node.core.cluster.ClusterClock;
import io.ringkv.node.core.config.NodeTiming;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.record.RequestId;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * The request ids of the pops that this node sends for blocked clients (rule K3). Each slot has its own session, so that
 * a pop which waits for one slot does not keep the ids of others from being acknowledged.
 */
final class PopIds {
    /** The pops of a session that have no final reply yet. */
    static final class Session {
        private final long createdMs;
        private final long random;
        private final NavigableSet<Long> open = new TreeSet<>();
        private long lastNumber;
        private boolean isRetired;

        private Session(long createdMs, long random) {
            this.createdMs = createdMs;
            this.random = random;
        }
    }

    record PopId(Session session, long number) {
        Request.Builder addTo(Request.Builder request) {
            return request.option(Option.REQUEST_ID, new RequestId(session.createdMs, session.random, number).toString())
                    .option(Option.SETTLED, session.open.first() - 1);
        }

        /** Lets the next pop acknowledge this one, unless the session is retired. */
        void finish() {
            if (!session.isRetired) {
                session.open.remove(number);
            }
        }

        /** Keeps the id stored until its session expires, because a copy of the request may still be on its way. */
        void retire() {
            session.isRetired = true;
        }
    }

    private final ClusterClock clock;
    private final RandomGenerator random;
    private final long renewalMs;
    private final Map<Integer, Session> bySlot = new LinkedHashMap<>();

    PopIds(ClusterClock clock, RandomGenerator random, NodeTiming timing) {
        this.clock = clock;
        this.random = random;
        this.renewalMs = timing.housekeeping().sessionLifeNanos() / 1_000_000 / 4;
    }

    PopId next(long now, int slot) {
        long nowMs = clock.millis(now);
        Session session = bySlot.get(slot);
        if (session == null || session.isRetired || Math.abs(nowMs - session.createdMs) > renewalMs) {
            session = new Session(nowMs, random.nextLong());
            bySlot.put(slot, session);
        }
        session.open.add(++session.lastNumber);
        return new PopId(session, session.lastNumber);
    }
}
