package io.ringkv.node.core.storage.slot;

import io.ringkv.protocol.record.RequestId;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The sessions whose request ids a slot stores, in rows of their own or in tombstones. For each session it knows the
 * highest id, which distinguishes new requests from retries without reading the disk. It has no false negatives, but
 * may report an id that is gone. Only the newest sessions are tracked; for older sessions, any id may be stored.
 */
public final class StoredSessions {
    static final int SESSIONS_MAX = 16;

    private final List<RequestId> highest = new ArrayList<>(0);
    private long oldestMs = Long.MAX_VALUE;
    private long newestMs;
    private long ids;
    /** All untracked sessions started at this time or earlier. */
    private long evictedThroughMs = -1;

    /** Returns a lower bound for the start of every session with a stored id. */
    public long oldestMs() {
        return oldestMs;
    }

    /** Returns false only if no row has this id. */
    public boolean mayHave(RequestId id) {
        if (id.sessionCreatedMs() <= evictedThroughMs) {
            // The session may be tracked again, but only with the ids since its eviction.
            return true;
        }
        int index = indexOf(id);
        return index < highest.size() && id.number() <= highest.get(index).number();
    }

    /** Returns an upper bound for the start of every session with a stored id; 0 if there never was one. */
    long newestMs() {
        return newestMs;
    }

    /**
     * Restores the bounds from a stored slot state. The sessions' ids are unknown, so any of their ids may be stored.
     */
    static StoredSessions of(SlotState state) {
        StoredSessions sessions = new StoredSessions();
        sessions.ids = state.ids();
        if (state.sessionsEndMs() > 0) {
            sessions.oldestMs = state.oldestSessionMs();
            sessions.newestMs = state.sessionsEndMs() - 1;
            sessions.evictedThroughMs = sessions.newestMs;
        }
        return sessions;
    }

    /** Returns the number of stored ids. It may still count ids that are gone. */
    public long ids() {
        return ids;
    }

    public void add(RequestId id) {
        ids++;
        oldestMs = Math.min(oldestMs, id.sessionCreatedMs());
        newestMs = Math.max(newestMs, id.sessionCreatedMs());
        int index = indexOf(id);
        if (index == highest.size()) {
            highest.add(id);
            evictIfTooMany();
        } else if (id.number() > highest.get(index).number()) {
            highest.set(index, id);
        }
    }

    /** Records that the row of an id that the client has acknowledged was deleted. */
    void removedId() {
        ids = Math.max(0, ids - 1);
    }

    /**
     * Forgets the sessions that started before the floor. The caller adds the remaining stored ids again.
     *
     * @param others the number of ids that may be stored but are not added again
     */
    void forgetBelow(long floorMs, long others) {
        highest.removeIf(id -> id.sessionCreatedMs() < floorMs);
        ids = Math.min(ids, others);
        evictedThroughMs = evictedThroughMs < floorMs ? -1 : evictedThroughMs;
        oldestMs = evictedThroughMs < 0
                ? highest.stream()
                        .mapToLong(RequestId::sessionCreatedMs)
                        .min()
                        .orElse(Long.MAX_VALUE)
                : floorMs;
    }

    private int indexOf(RequestId id) {
        int index = 0;
        while (index < highest.size() && !id.isOfSession(highest.get(index))) {
            index++;
        }
        return index;
    }

    private void evictIfTooMany() {
        if (highest.size() > SESSIONS_MAX) {
            RequestId first = highest.stream()
                    .min(Comparator.comparingLong(RequestId::sessionCreatedMs))
                    .orElseThrow();
            highest.remove(first);
            evictedThroughMs = Math.max(evictedThroughMs, first.sessionCreatedMs());
        }
    }
}
