package io.ringkv.redis;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Flag;

import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;

/**
 * Defers a push to a list or stream until the earlier writes of its connection have their replies, so that a worker finds
 * the data of its job. Later requests for other slots go ahead, so a pipeline of many jobs still takes only two round trips.
 */
public final class PushOrder {

    /** A request waits for the earlier ones of the lower kinds. */
    private enum Kind {
        READ,
        DATA,
        /** A script, or a transaction that has both data and a push. */
        MIXED,
        PUSH
    }

    private record Deferred(long sequence, Request request, Kind kind, int slot) {}

    /** The sequences of the requests of one kind that have no reply yet. The pipeline depth bounds their range. */
    private static final class Window {
        private static final int SHIFT_MIN = 4_096;

        private BitSet open = new BitSet();
        private long base;

        void add(long sequence) {
            if (open.isEmpty()) {
                base = sequence;
            } else if (sequence - base > 2 * SHIFT_MIN && open.nextSetBit(0) >= SHIFT_MIN) {
                open = open.get(SHIFT_MIN, open.length());
                base += SHIFT_MIN;
            }
            open.set((int) (sequence - base));
        }

        void remove(long sequence) {
            if (sequence >= base && sequence - base < open.length()) {
                open.clear((int) (sequence - base));
            }
        }

        boolean hasAnyBefore(long sequence) {
            return !open.isEmpty() && base + open.nextSetBit(0) < sequence;
        }
    }

    private final Window data = new Window();
    private final Window mixed = new Window();
    private final Deque<Deferred> deferred = new ArrayDeque<>(0);
    private final Map<Integer, Integer> deferredBySlot = new LinkedHashMap<>(0);

    /** The database of all writes without a reply, if that is a single slot, which keeps their order; otherwise 0. */
    private int database;

    /** Whether the request can be deferred, or go ahead of deferred ones, because its slot is all that it depends on. */
    static boolean isOrderedBySlot(Request request) {
        return request.verb().isData()
                && request.hasKey()
                && !request.has(Option.CROSS_SLOT)
                && !(request.invocation() instanceof Args args && args.command().blocking() != null)
                && request.isIn(request.slot());
    }

    private static Kind kindOf(Request request) {
        if (!request.writes()) {
            return Kind.READ;
        }
        return switch (request.verb()) {
            case EVAL -> Kind.MIXED;
            case BATCH ->
                request.parts().stream()
                        .map(PushOrder::kindOf)
                        .filter(kind -> kind != Kind.READ)
                        .reduce((one, other) -> one == other ? one : Kind.MIXED)
                        .orElse(Kind.READ);
            default ->
                request.invocation() instanceof Args args && args.command().has(Flag.PUSH)
                        ? Kind.PUSH
                        : Kind.DATA;
        };
    }

    /** Returns whether the request may start. If not, it is kept for {@link #startReady}. */
    public boolean tryStart(long sequence, Request request) {
        Kind kind = kindOf(request);
        if (kind != Kind.READ) {
            boolean isFirst = data.open.isEmpty() && mixed.open.isEmpty();
            database = isFirst || database == request.database() ? request.database() : 0;
        }
        if (kind == Kind.DATA || kind == Kind.MIXED) {
            (kind == Kind.DATA ? data : mixed).add(sequence);
        }
        boolean waits = database == 0 && mustWait(kind, sequence);
        if (!waits && deferred.isEmpty() || !isOrderedBySlot(request)) {
            return true;
        }
        int slot = request.slot();
        if (!waits && !deferredBySlot.containsKey(slot)) {
            return true;
        }
        deferred.add(new Deferred(sequence, request, kind, slot));
        deferredBySlot.merge(slot, 1, Integer::sum);
        return false;
    }

    private boolean mustWait(Kind kind, long sequence) {
        return kind.compareTo(Kind.DATA) > 0 && data.hasAnyBefore(sequence)
                || kind == Kind.PUSH && mixed.hasAnyBefore(sequence);
    }

    public void replied(long sequence) {
        data.remove(sequence);
        mixed.remove(sequence);
    }

    boolean hasDeferred() {
        return !deferred.isEmpty();
    }

    public boolean hasReady() {
        return hasDeferred() && !mustWait(deferred.element().kind, deferred.element().sequence);
    }

    /** Passes on the deferred requests that may start now, with their sequences. */
    public void startReady(ObjLongConsumer<Request> start) {
        while (hasReady()) {
            Deferred next = remove();
            start.accept(next.request, next.sequence);
        }
    }

    /** Drops the deferred requests, and passes on their sequences. */
    public void abandon(LongConsumer dropped) {
        while (hasDeferred()) {
            dropped.accept(remove().sequence);
        }
    }

    private Deferred remove() {
        Deferred first = deferred.remove();
        deferredBySlot.computeIfPresent(first.slot, (slot, count) -> count == 1 ? null : count - 1);
        return first;
    }
}
