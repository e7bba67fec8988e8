package io.ringkv.node.core.service.transaction.manager;

import io.ringkv.model.record.StoredRequestId;
import io.ringkv.node.core.execution.buffer.NewestRows;
import io.ringkv.node.core.request.pending.RequestIds;
import io.ringkv.node.core.service.transaction.wire.LockReply;
import io.ringkv.node.core.service.transaction.wire.LockRequest;
import io.ringkv.node.core.service.transaction.wire.LockResult;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.RequestId;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Locks the slots of a batch and fetches their rows, with one message for each node. */
public final class RowFetcher {
    private static final int HINTED_SLOTS_MAX = 256;
    private static final int HINTED_PAGES_MAX = 32;

    /** A primary reads the rows of one fetch in one turn. */
    private static final int KEYS_MAX = 2_048;

    /** Reading a row costs about as much as this many locks. */
    private static final int LOCKS_PER_KEY = 4;

    private final Participants participants;
    private final RequestIds requestIds;

    /** The pages that the last batch with each slot has used. A busy queue would otherwise need a pass for each level. */
    private final Map<Integer, List<Key>> hints = new LinkedHashMap<>();

    public RowFetcher(Participants participants, RequestIds requestIds) {
        this.participants = participants;
        this.requestIds = requestIds;
    }

    /** @param starting the transactions whose request ids are to be looked up */
    void fetch(long now, LockedSlots slots, List<Transaction> starting) {
        Map<Integer, List<Transaction>> idsBySlot = new LinkedHashMap<>();
        for (Transaction each : starting) {
            if (each.id != null) {
                idsBySlot
                        .computeIfAbsent(each.firstSlot, any -> new ArrayList<>())
                        .add(each);
            }
        }
        Map<String, List<LockRequest>> byNode = new TreeMap<>();
        // The first fetch must have all request ids. The size of a batch bounds it.
        int workLeft = starting.isEmpty() ? KEYS_MAX * LOCKS_PER_KEY : Integer.MAX_VALUE;
        for (Iterator<LockedSlot> all = slots.wanting.iterator(); workLeft > 0 && all.hasNext(); ) {
            LockedSlot slot = all.next();
            if (!slot.wantsRows()) {
                all.remove();
                continue;
            }
            if (slot.node == null) {
                slot.node = participants.primaryOf(slot.number);
                slot.wanted.addAll(hints.getOrDefault(slot.number, List.of()));
            } else if (!isLocal(slot)) {
                slots.readAhead(slot);
            }
            slot.isUnavailable = slot.node == null;
            if (slot.node != null) {
                byNode.computeIfAbsent(slot.node, any -> new ArrayList<>())
                        .add(request(slot, idsBySlot.getOrDefault(slot.number, List.of())));
                workLeft -= Math.max(1, slot.wanted.size() * LOCKS_PER_KEY);
            }
        }
        byNode.forEach((node, requests) -> participants.lock(
                now,
                node,
                slots.batch,
                requests,
                slots.nextFetchBytes() / byNode.size(),
                result -> accept(now, slots, requests, result, idsBySlot)));
    }

    /** Fetches the slot's wanted rows at once if this node is its primary. */
    void fetchIfLocal(long now, LockedSlots slots, LockedSlot slot) {
        if (slot.node == null && participants.isLocal(slot.number)) {
            slot.node = participants.self();
        }
        if (isLocal(slot)) {
            fetchLocally(now, slots, request(slot, List.of()), slots.nextFetchBytes());
        }
    }

    /** Whether this node has been asked for the slot's lock. Its pages need no round trip, and so no guesses by {@link ReadAhead}. */
    boolean isLocal(LockedSlot slot) {
        return participants.self().equals(slot.node);
    }

    /** Fetches the first of a local slot's pages at once, unless memory is short. */
    void fetchLocalPages(long now, LockedSlots slots, LockedSlot slot, List<Key> pages) {
        if (slots.tryReserveFetch()) {
            fetchLocally(
                    now,
                    slots,
                    new LockRequest(slot.number, pages, List.of()),
                    NewestRows.READ_AHEAD_BYTES);
            slots.endFetch();
        }
    }

    private void fetchLocally(long now, LockedSlots slots, LockRequest request, long bytesMax) {
        List<LockRequest> requests = List.of(request);
        participants.lock(
                now,
                participants.self(),
                slots.batch,
                requests,
                bytesMax,
                result -> accept(now, slots, requests, result, Collections.emptyMap()));
    }

    /** The replies are in the order of the requests. */
    private void accept(
            long now,
            LockedSlots slots,
            List<LockRequest> requests,
            LockResult result,
            Map<Integer, List<Transaction>> idsBySlot) {
        List<LockReply> replies = result.locked();
        int next = 0;
        for (LockRequest request : requests) {
            boolean isLocked = next < replies.size() && replies.get(next).slot() == request.slot();
            LockReply reply = isLocked ? replies.get(next++) : null;
            if (acceptRows(slots, request, reply) && reply != null) {
                acceptResults(now, idsBySlot.getOrDefault(request.slot(), List.of()), reply);
            }
        }
        result.busy().forEach(slot -> slots.get(slot).isBusy = true);
    }

    private static LockRequest request(LockedSlot slot, List<Transaction> withIds) {
        List<LockRequest.IdQuery> ids = new ArrayList<>(withIds.size());
        for (Transaction each : withIds) {
            ids.add(new LockRequest.IdQuery(
                    each.firstKey.bytes(),
                    Objects.requireNonNull(each.id),
                    Math.max(0, each.request.settled())));
        }
        return new LockRequest(slot.number, slot.firstWanted(KEYS_MAX), ids);
    }

    /** A slot that has changed since its first reply has lost its lock, and its rows would not fit together. */
    private static boolean acceptRows(
            LockedSlots slots, LockRequest request, @Nullable LockReply reply) {
        LockedSlot slot = slots.get(request.slot());
        if (reply == null
                || slot.state != null && !slot.state.position().equals(reply.position())) {
            slot.isUnavailable = true;
            return false;
        }
        // The batch accounts only for the rows that it keeps.
        slot.state = reply.withoutRows();
        for (int i = 0; i < reply.rows().size(); i++) {
            slots.addFetched(slot, request.keys().get(i), reply.rows().get(i));
        }
        return true;
    }

    private void acceptResults(long now, List<Transaction> transactions, LockReply reply) {
        for (int i = 0; i < transactions.size(); i++) {
            Transaction each = transactions.get(i);
            RequestId id = Objects.requireNonNull(each.id);
            byte[] stored = reply.results().get(i);
            Reply refusal = requestIds.refusal(each.request, reply.floorMs());
            each.earlierReply = refusal != null
                    ? refusal
                    : stored.length > 0
                            ? RequestIds.replayStoredReply(
                                    each.request.action(), StoredRequestId.decode(stored))
                            : requestIds.validateNew(now, id);
        }
    }

    /** Remembers the pages of other nodes that a batch has used. */
    void learnFrom(LockedSlots slots) {
        for (LockedSlot slot : slots.all()) {
            hints.remove(slot.number);
            if (!isLocal(slot)
                    && !slot.usedPages.isEmpty()
                    && slot.usedPages.size() <= HINTED_PAGES_MAX) {
                hints.put(slot.number, List.copyOf(slot.usedPages));
            }
            if (hints.size() > HINTED_SLOTS_MAX) {
                hints.remove(hints.keySet().iterator().next());
            }
        }
    }
}
