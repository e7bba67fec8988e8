package io.ringkv.node.core.request.pending;

import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.record.ReplicatedRecord;
import io.ringkv.protocol.record.StoredRequestId;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * Tracks the request ids that a slot stored in separate rows during the current term. Once the client has acknowledged
 * a request, the next record for the same key deletes its row. Otherwise, a key with concurrent writers would
 * accumulate ids until their sessions expire.
 */
public final class StoredRequestIds {
    /** Ids beyond this number are not tracked, and stay until their session expires. */
    static final int IDS_MAX = 10_000;

    private final Map<Key, Deque<StoredRequestId>> idsByKey = new LinkedHashMap<>(0);
    private int count;

    public void add(Key key, StoredRequestId id) {
        if (count < IDS_MAX) {
            idsByKey.computeIfAbsent(key, any -> new ArrayDeque<>(2)).add(id);
            count++;
        }
    }

    /** Removes and returns some of the key's acknowledged ids, whose rows are no longer needed. */
    public List<StoredRequestId> takeAcknowledged(
            Key key, Predicate<StoredRequestId> isAcknowledged) {
        Deque<StoredRequestId> stored = count == 0 ? null : idsByKey.get(key);
        if (stored == null) {
            return List.of();
        }
        List<StoredRequestId> acknowledged = new ArrayList<>(2);
        for (int i = Math.min(stored.size(), ReplicatedRecord.DROPPED_IDS_MAX); i > 0; i--) {
            StoredRequestId id = stored.remove();
            if (isAcknowledged.test(id)) {
                acknowledged.add(id);
                count--;
            } else {
                stored.add(id);
            }
        }
        if (stored.isEmpty()) {
            idsByKey.remove(key);
        }
        return acknowledged;
    }

    /**
     * Moves the key that has waited longest to the end of the queue. Returns it if its oldest id is acknowledged, and otherwise null.
     */
    public @Nullable Key nextAcknowledgedKey(Predicate<StoredRequestId> isAcknowledged) {
        if (count == 0) {
            return null;
        }
        Key oldest = idsByKey.keySet().iterator().next();
        Deque<StoredRequestId> stored = Objects.requireNonNull(idsByKey.get(oldest));
        idsByKey.remove(oldest);
        idsByKey.put(oldest, stored);
        return isAcknowledged.test(stored.element()) ? oldest : null;
    }

    /**
     * Forgets the ids of sessions that were created before the slot's session floor, because their rows have been
     * deleted.
     */
    public void dropBelow(long floorMs) {
        idsByKey.values().removeIf(stored -> {
            int before = stored.size();
            stored.removeIf(id -> id.id().sessionCreatedMs() < floorMs);
            count -= before - stored.size();
            return stored.isEmpty();
        });
    }
}
