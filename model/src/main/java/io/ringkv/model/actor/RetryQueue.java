package io.ringkv.model.actor;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * Requests from their arrival to their final reply. Each is unsent, in flight, or has failed and waits for a retry. Whatever the
 * order in which they fail, they are retried in their original order, and before those that are still unsent. The owner decides when.
 *
 * <p>The requests are the nodes of a linked list, so that one that succeeds allocates nothing here.
 */
public final class RetryQueue<T extends RetryQueue.Entry<T>> {
    private enum State {
        REMOVED,
        UNSENT,
        IN_FLIGHT,
        FAILED
    }

    /** A request, which can be in one queue at a time. */
    public abstract static class Entry<T extends Entry<T>> {
        private State state = State.REMOVED;
        private @Nullable T previous;
        private @Nullable T next;

        public final boolean isInFlight() {
            return state == State.IN_FLIGHT;
        }

        public final boolean hasFailed() {
            return state == State.FAILED;
        }

        /** Returns the request after this one in the queue. */
        public final @Nullable T next() {
            return next;
        }
    }

    private @Nullable T first;
    private @Nullable T last;

    /** All after it are unsent too. */
    private @Nullable T firstUnsent;

    private int unsent;
    private int inFlight;
    private int failed;

    public int size() {
        return unsent + inFlight + failed;
    }

    public boolean isEmpty() {
        return first == null;
    }

    public int unsentCount() {
        return unsent;
    }

    public boolean hasInFlight() {
        return inFlight > 0;
    }

    public boolean hasFailures() {
        return failed > 0;
    }

    /** Adds an unsent request after all others. */
    public void add(T request) {
        require(request, State.REMOVED);
        link(request, null);
        firstUnsent = firstUnsent == null ? request : firstUnsent;
        setState(request, State.UNSENT);
    }

    /** Adds a request that is sent at once. No other one may be unsent. */
    public void addSent(T request) {
        add(request);
        markSent(request);
    }

    /** Returns the request to send next; null if there is none. */
    public @Nullable T nextUnsent() {
        return firstUnsent;
    }

    /** Records that the {@linkplain #nextUnsent next request} is in flight. */
    public void markSent(T request) {
        if (!request.equals(firstUnsent)) {
            throw new IllegalStateException("a request is sent out of order");
        }
        firstUnsent = request.next();
        setState(request, State.IN_FLIGHT);
    }

    /** Makes a request in flight wait for {@link #retryFailed}. */
    public void markFailed(T request) {
        require(request, State.IN_FLIGHT);
        setState(request, State.FAILED);
    }

    /** Makes the failed requests unsent again. They follow those that are still in flight. */
    public void retryFailed() {
        T request = firstUnsent == null ? last : entry(firstUnsent).previous;
        while (request != null && failed > 0) {
            T earlier = entry(request).previous;
            if (request.hasFailed()) {
                unlink(request);
                link(request, firstUnsent);
                firstUnsent = request;
                setState(request, State.UNSENT);
            }
            request = earlier;
        }
    }

    /** Removes a request in any state. */
    public void remove(T request) {
        if (entry(request).state == State.REMOVED) {
            throw new IllegalStateException("a request is removed twice");
        }
        firstUnsent = request.equals(firstUnsent) ? request.next() : firstUnsent;
        unlink(request);
        setState(request, State.REMOVED);
    }

    /** Returns a copy, in order. */
    public List<T> toList() {
        List<T> all = new ArrayList<>(size());
        for (T request = first; request != null; request = request.next()) {
            all.add(request);
        }
        return all;
    }

    /** @param successor null for the end */
    private void link(T request, @Nullable T successor) {
        connect(successor == null ? last : entry(successor).previous, request);
        connect(request, successor);
    }

    private void unlink(Entry<T> request) {
        connect(request.previous, request.next);
        request.previous = null;
        request.next = null;
    }

    private void connect(@Nullable T earlier, @Nullable T later) {
        if (earlier == null) {
            first = later;
        } else {
            entry(earlier).next = later;
        }
        if (later == null) {
            last = earlier;
        } else {
            entry(later).previous = earlier;
        }
    }

    private void setState(Entry<T> request, State state) {
        count(request.state, -1);
        count(state, 1);
        request.state = state;
    }

    private void count(State state, int change) {
        unsent += state == State.UNSENT ? change : 0;
        inFlight += state == State.IN_FLIGHT ? change : 0;
        failed += state == State.FAILED ? change : 0;
    }

    private void require(Entry<T> request, State expected) {
        if (request.state != expected) {
            throw new IllegalStateException("a request is " + request.state + ", not " + expected);
        }
    }

    /** Private fields cannot be reached through a type variable. */
    private Entry<T> entry(T request) {
        return request;
    }
}
