package io.ringkv.node.core.request.pending;

import io.ringkv.model.record.ReplicatedRecord;
import io.ringkv.model.record.RequestResult;
import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.record.RequestId;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Tracks the request ids that a slot stored in separate rows during the current term. Once the client has acknowledged
 * a request, the next record for the same key deletes its row. Otherwise, a key with concurrent writers would
 * accumulate ids until their sessions expire.
 */
public final class StoredRequestIds {
    /** Ids beyond this number are not tracked, and stay until their session expires. */
    static final int IDS_MAX = 10_000;

    /** A slot that is not written again tracks its last ids for minutes, so longer replies stay only in the store. */
    private static final int REPLY_BYTES_MAX = 256;

    private final Map<Key, Deque<StoredRequestId>> idsByKey = new LinkedHashMap<>(0);
    private int count;

    public void add(Key key, StoredRequestId id) {
        if (count < IDS_MAX) {
            idsByKey.computeIfAbsent(key, any -> new ArrayDeque<>(2)).add(withoutLongReply(id));
            count++;
        }
    }

    private static StoredRequestId withoutLongReply(StoredRequestId id) {
        byte[] reply = id.reply();
        return reply == null || reply.length <= REPLY_BYTES_MAX
                ? id
                : new StoredRequestId(id.id(), id.version(), id.result());
    }

    /**
     * Removes and returns some of the key's acknowledged ids, whose rows are no longer needed.
     *
     * @param findRow reads an id with its reply from the store
     */
    public List<StoredRequestId> takeAcknowledged(
            Key key,
            Predicate<StoredRequestId> isAcknowledged,
            Function<RequestId, @Nullable StoredRequestId> findRow) {
        Deque<StoredRequestId> stored = count == 0 ? null : idsByKey.get(key);
        if (stored == null) {
            return List.of();
        }
        List<StoredRequestId> acknowledged = new ArrayList<>(2);
        for (int i = Math.min(stored.size(), ReplicatedRecord.DROPPED_IDS_MAX); i > 0; i--) {
            StoredRequestId id = stored.remove();
            if (isAcknowledged.test(id)) {
                boolean lacksReply = id.result() == RequestResult.REPLIED && id.reply() == null;
                StoredRequestId whole = lacksReply ? findRow.apply(id.id()) : id;
                if (whole != null) {
                    acknowledged.add(whole);
                }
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
