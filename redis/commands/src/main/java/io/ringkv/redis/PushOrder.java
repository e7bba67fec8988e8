package io.ringkv.redis;

import io.ringkv.hashing.Slots;
import io.ringkv.protocol.AnyRequest;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.BatchAction;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;

/**
 * Defers a push to a list or stream until the earlier writes of its connection to other slots have their replies, so that a worker finds
 * the data of its job. Later requests for other slots go ahead, so a pipeline of many jobs stays batched.
 */
final class PushOrder {

    /** Beyond this, the connection is not read until its requests have their replies. */
    private static final long DEFERRED_BYTES_MAX = 256 << 10;

    private static final int REQUEST_BYTES = 256;
    private static final int COMPACT_AFTER = 1_024;
    private static final int SEVERAL_SLOTS = Integer.MAX_VALUE;

    /** A request waits for the earlier writes of the lower kinds. */
    private enum Kind {
        /** Nothing waits for a read, or for the LTRIM or EXPIRE that follows a push. */
        NEUTRAL,
        DATA,
        SCRIPT,
        TRANSACTION_WITH_PUSH,
        PUSH
    }

    private static final class Entry {
        final long sequence;
        final DataRequest request;
        final Kind kind;
        private int slot = -1;

        Entry(long sequence, DataRequest request, Kind kind) {
            this.sequence = sequence;
            this.request = request;
            this.kind = kind;
        }

        /** Most pipelines have no push, and never need this. */
        int slot() {
            if (slot < 0) {
                slot = request.isPerPrimary() ? SEVERAL_SLOTS : request.slot();
            }
            return slot;
        }

        long bytes() {
            return REQUEST_BYTES + request.valueBytes();
        }
    }

    /** The writes that a push may have to wait for, by sequence. The pipeline depth bounds their range. */
    private final List<@Nullable Entry> open = new ArrayList<>(0);

    private final Deque<Entry> deferred = new ArrayDeque<>(0);
    private final Map<Integer, Integer> deferredBySlot = new LinkedHashMap<>(0);
    private long firstSequence;
    private int oldestOpen;
    private long deferredBytes;
    private byte @Nullable [] lastPushedKey;

    /** Whether the request must wait until all earlier ones have their replies, because it cannot be deferred. */
    boolean mustPauseFor(AnyRequest request) {
        if (!(request instanceof DataRequest onKeys)) {
            return !deferred.isEmpty();
        }
        // The attempts of a blocking command are requests of the node, which could overtake the
        // retry of a client's write.
        boolean mayWait = !deferred.isEmpty()
                || !open.isEmpty() && (isPush(onKeys.action()) || onKeys.blocks());
        return mayWait && (deferredBytes > DEFERRED_BYTES_MAX || !isOrderedBySlot(onKeys));
    }

    private boolean isOrderedBySlot(DataRequest request) {
        Action action = request.action();
        if (request.isPerPrimary()) {
            return action.keys().stream()
                    .noneMatch(
                            key -> deferredBySlot.containsKey(Slots.of(request.database(), key)));
        }
        return !request.isCrossSlot()
                && !(action instanceof CommandAction command
                        && command.args().command().blocking() != null)
                && action.isIn(request.slot());
    }

    private static boolean isPush(Action action) {
        return action instanceof CommandAction command
                && command.args().command().has(Flag.PUSH);
    }

    private Kind kindOf(DataRequest request) {
        Action action = request.action();
        if (!action.writes() || request.isCrossSlot()) {
            return Kind.NEUTRAL;
        }
        if (action instanceof BatchAction batch) {
            return batch.anyPart(PushOrder::isPush)
                    ? Kind.TRANSACTION_WITH_PUSH
                    : batch.hasScript() ? Kind.SCRIPT : Kind.DATA;
        }
        if (action.hasScript()) {
            return Kind.SCRIPT;
        }
        if (isPush(action)) {
            return Kind.PUSH;
        }
        return Arrays.equals(lastPushedKey, action.key()) && action.keyCount() == 1
                ? Kind.NEUTRAL
                : Kind.DATA;
    }

    /** Returns whether the request may start. If not, it is kept for {@link #startReady}. */
    boolean tryStart(long sequence, DataRequest request) {
        Kind kind = kindOf(request);
        if (kind == Kind.NEUTRAL && deferred.isEmpty()) {
            return true;
        }
        Entry entry = new Entry(sequence, request, kind);
        if (kind == Kind.PUSH) {
            lastPushedKey = request.action().key();
        } else if (kind != Kind.NEUTRAL) {
            addOpen(entry);
        }
        boolean waits =
                !deferred.isEmpty() && deferredBySlot.containsKey(entry.slot()) || mustWait(entry);
        if (waits) {
            deferred.add(entry);
            deferredBySlot.merge(entry.slot(), 1, Integer::sum);
            deferredBytes += entry.bytes();
        }
        return !waits;
    }

    private void addOpen(Entry write) {
        firstSequence = open.isEmpty() ? write.sequence : firstSequence;
        while (firstSequence + open.size() < write.sequence) {
            open.add(null);
        }
        open.add(write);
    }

    private boolean mustWait(Entry request) {
        long end = request.kind.compareTo(Kind.DATA) > 0
                ? Math.min(open.size(), request.sequence - firstSequence)
                : 0;
        for (int i = oldestOpen; i < end; i++) {
            Entry earlier = open.get(i);
            if (earlier != null
                    && earlier.kind.compareTo(request.kind) < 0
                    && earlier.slot() != request.slot()) {
                return true;
            }
        }
        return false;
    }

    void replied(long sequence) {
        if (sequence < firstSequence || sequence - firstSequence >= open.size()) {
            return;
        }
        open.set((int) (sequence - firstSequence), null);
        while (oldestOpen < open.size() && open.get(oldestOpen) == null) {
            oldestOpen++;
        }
        if (oldestOpen == open.size() || oldestOpen >= COMPACT_AFTER) {
            open.subList(0, oldestOpen).clear();
            firstSequence += oldestOpen;
            oldestOpen = 0;
        }
    }

    long deferredBytes() {
        return deferredBytes;
    }

    boolean hasReady() {
        return !deferred.isEmpty() && !mustWait(deferred.element());
    }

    /** Passes on the deferred requests that may start now, with their sequences. */
    void startReady(ObjLongConsumer<DataRequest> start) {
        while (hasReady()) {
            Entry next = remove();
            start.accept(next.request, next.sequence);
        }
    }

    /** Drops the deferred requests, and passes on their sequences. */
    void abandon(LongConsumer dropped) {
        while (!deferred.isEmpty()) {
            dropped.accept(remove().sequence);
        }
    }

    private Entry remove() {
        Entry first = deferred.remove();
        deferredBySlot.computeIfPresent(
                first.slot(), (slot, count) -> count == 1 ? null : count - 1);
        deferredBytes -= first.bytes();
        return first;
    }
}
