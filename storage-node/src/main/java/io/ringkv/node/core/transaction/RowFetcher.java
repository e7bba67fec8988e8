package io.ringkv.node.core.transaction;

import io.ringkv.node.core.request.RequestIds;
import io.ringkv.node.core.rows.Key;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.StoredRequestId;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Locks the slots of a batch and fetches their rows, with one message for each node. */
final class RowFetcher {
    private static final int HINTED_SLOTS_MAX = 256;
    private static final int HINTED_PAGES_MAX = 32;

    private final Participants participants;
    private final RequestIds requestIds;

    /** The pages that the last batch with each slot has used. A busy queue would otherwise need a pass for each level. */
    private final Map<Integer, List<Key>> hints = new LinkedHashMap<>();

    RowFetcher(Participants participants, RequestIds requestIds) {
        this.participants = participants;
        this.requestIds = requestIds;
    }

    /** @param withIds the transactions whose request ids are to be looked up */
    void fetch(long now, Version batch, LockedSlots slots, List<Transaction> withIds) {
        Map<Integer, List<Transaction>> idsBySlot = new LinkedHashMap<>();
        withIds.forEach(each -> idsBySlot
                .computeIfAbsent(each.firstSlot, any -> new ArrayList<>())
                .add(each));
        Map<String, List<LockRequest>> byNode = new TreeMap<>();
        for (LockedSlot slot : slots.all()) {
            if (slot.isUnavailable || slot.state != null && slot.wanted.isEmpty()) {
                continue;
            }
            if (slot.node == null) {
                slot.node = participants.primaryOf(slot.number);
                hints.getOrDefault(slot.number, List.of()).forEach(slot::want);
            } else if (slots.hasSpaceToSpare()) {
                slot.readAhead();
            }
            slot.isUnavailable = slot.node == null;
            if (slot.node != null) {
                byNode.computeIfAbsent(slot.node, any -> new ArrayList<>())
                        .add(request(slot, idsBySlot.getOrDefault(slot.number, List.of())));
            }
        }
        long bytesMax = slots.nextFetchBytes();
        byNode.forEach((node, requests) -> participants.call(
                now,
                node,
                Step.LOCK
                        .request(batch, LockRequest.encode(requests))
                        .option(Option.COUNT, bytesMax / byNode.size())
                        .build(),
                block -> {
                    Map<Integer, LockReply> replies = new LinkedHashMap<>();
                    if (block != null) {
                        LockReply.decode(block).forEach(reply -> replies.put(reply.slot(), reply));
                    }
                    for (LockRequest request : requests) {
                        LockReply reply = replies.get(request.slot());
                        if (accept(slots, request, reply) && reply != null) {
                            acceptResults(
                                    now, idsBySlot.getOrDefault(request.slot(), List.of()), reply);
                        }
                    }
                }));
    }

    private static LockRequest request(LockedSlot slot, List<Transaction> withIds) {
        return new LockRequest(
                slot.number,
                slot.wanted.stream().map(Key::bytes).toList(),
                withIds.stream()
                        .map(each -> new LockRequest.IdQuery(
                                each.firstKey.bytes(),
                                Objects.requireNonNull(each.id),
                                each.request.longOption(Option.SETTLED, 0)))
                        .toList());
    }

    /** A slot that has changed since its first reply has lost its lock, and its rows would not fit together. */
    private static boolean accept(
            LockedSlots slots, LockRequest request, @Nullable LockReply reply) {
        LockedSlot slot = slots.get(request.slot());
        if (reply == null
                || slot.state != null && !slot.state.position().equals(reply.position())) {
            slot.isUnavailable = true;
            return false;
        }
        slot.state = reply;
        for (int i = 0; i < reply.rows().size(); i++) {
            slots.addFetched(
                    slot,
                    new Key(slot.number, request.keys().get(i)),
                    reply.rows().get(i));
        }
        return true;
    }

    private void acceptResults(long now, List<Transaction> transactions, LockReply reply) {
        for (int i = 0; i < transactions.size(); i++) {
            Transaction each = transactions.get(i);
            RequestId id = Objects.requireNonNull(each.id);
            byte[] stored = reply.results().get(i);
            Reply refusal = requestIds.refusal(each.request, id, reply.floorMs());
            each.earlierReply = refusal != null
                    ? refusal
                    : stored.length > 0
                            ? RequestIds.replayMultiKey(
                                    each.request, StoredRequestId.decode(stored))
                            : requestIds.validateNew(now, id);
        }
    }

    /** Remembers the pages that a batch has used. */
    void learnFrom(LockedSlots slots) {
        for (LockedSlot slot : slots.all()) {
            hints.remove(slot.number);
            if (!slot.usedPages.isEmpty() && slot.usedPages.size() <= HINTED_PAGES_MAX) {
                hints.put(slot.number, List.copyOf(slot.usedPages));
            }
            if (hints.size() > HINTED_SLOTS_MAX) {
                hints.remove(hints.keySet().iterator().next());
            }
        }
    }
}
