package io.ringkv.node.core.request;

import org.jspecify.annotations.Nullable;
import java.util.Objects;

import io.ringkv.node.core.rows.Key;
import io.ringkv.protocol.record.RememberedId;
import io.ringkv.protocol.record.ReplicatedRecord;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Tracks the request ids that a slot stored in separate rows during the current term. Once the client has acknowledged
 * a request, the next record for the same key deletes its row. Otherwise, a key with concurrent writers would
 * accumulate ids until their sessions expire.
 */
public final class KeptIds {
    /** Ids beyond this number are not tracked, and stay until their session expires. */
    private static final int IDS_MAX = 10_000;

    private final Map<Key, Deque<RememberedId>> ofKeys = new LinkedHashMap<>(0);
    private int ids;

    public void add(Key key, RememberedId id) {
        if (ids < IDS_MAX) {
            ofKeys.computeIfAbsent(key, any -> new ArrayDeque<>(2)).add(id);
            ids++;
        }
    }

    /** Removes and returns some of the key's acknowledged ids, whose rows are no longer needed. */
    public List<RememberedId> take(Key key, Predicate<RememberedId> isSettled) {
        Deque<RememberedId> kept = ids == 0 ? null : ofKeys.get(key);
        if (kept == null) {
            return List.of();
        }
        List<RememberedId> settled = new ArrayList<>(2);
        for (int i = Math.min(kept.size(), ReplicatedRecord.FORGOTTEN_MAX); i > 0; i--) {
            RememberedId id = kept.remove();
            if (isSettled.test(id)) {
                settled.add(id);
                ids--;
            } else {
                kept.add(id);
            }
        }
        if (kept.isEmpty()) {
            ofKeys.remove(key);
        }
        return settled;
    }

    /**
     * Returns the key that has waited longest, if its oldest id is acknowledged. Otherwise moves that key to the end of
     * the queue, and returns null.
     */
    public @Nullable Key nextSettled(Predicate<RememberedId> isSettled) {
        if (ids == 0) {
            return null;
        }
        Key oldest = ofKeys.keySet().iterator().next();
        Deque<RememberedId> kept = Objects.requireNonNull(ofKeys.get(oldest));
        if (isSettled.test(kept.element())) {
            return oldest;
        }
        ofKeys.remove(oldest);
        ofKeys.put(oldest, kept);
        return null;
    }

    /**
     * Forgets the ids of sessions that were created before the slot's session floor, because their rows have been
     * deleted.
     */
    public void dropBelow(long floorMs) {
        ofKeys.values().removeIf(kept -> {
            int before = kept.size();
            kept.removeIf(id -> id.id().sessionCreatedMs() < floorMs);
            ids -= before - kept.size();
            return kept.isEmpty();
        });
    }
}
