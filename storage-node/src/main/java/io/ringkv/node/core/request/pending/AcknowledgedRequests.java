package io.ringkv.node.core.request.pending;

import io.ringkv.protocol.record.RequestId;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * For each session, the request number up to which the client has acknowledged its requests with {@code --settled}. The
 * client has then received a reply from every server that it sent the request to, so no duplicate can still arrive.
 * Acknowledged ids are not kept once their records are overwritten. After a restart, or if this cache has evicted the
 * session, the ids are simply kept.
 */
final class AcknowledgedRequests {
    static final int SESSIONS_MAX = 10_000;

    private record Session(long createdMs, long random) {
        static Session of(RequestId id) {
            return new Session(id.sessionCreatedMs(), id.sessionRandom());
        }
    }

    /** An LRU cache of sessions, with the most recently used last. */
    private final Map<Session, Long> numbers = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Session, Long> eldest) {
            return size() > SESSIONS_MAX;
        }
    };

    /** @param number the value of {@code --settled} in a request of this session */
    void acknowledgeUpTo(RequestId id, long number) {
        numbers.merge(Session.of(id), number, Math::max);
    }

    boolean has(RequestId id) {
        Long number = numbers.get(Session.of(id));
        return number != null && id.number() <= number;
    }
}
