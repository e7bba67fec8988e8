package io.ringkv.node.store.rocksdb;

import io.ringkv.node.port.StoreException;

import org.jspecify.annotations.Nullable;

/**
 * The first failed write or sync of a store. All later calls fail with it. RocksDB may report a follow-up error to one
 * thread before another thread has returned with the root cause. The first thread then waits, so that the error that
 * stops the process names the root cause.
 */
final class FirstFailure {

    /** RocksDB's whole message for a log that failed in an earlier call. */
    private static final String FOLLOW_UP_ERROR = "has previous error";

    private int activeCalls;
    private int waiting;
    private @Nullable StoreException first;

    /** Starts a call that may fail. Throws if an earlier call has failed. {@link #leave} finishes the call. */
    synchronized void enter() {
        if (first != null) {
            throw refusal(first);
        }
        activeCalls++;
    }

    synchronized void leave() {
        activeCalls--;
        notifyAll();
    }

    /** Returns the exception to throw for a failed call. Call it before {@link #leave}. */
    synchronized StoreException of(StoreException reason) {
        if (String.valueOf(reason.getMessage()).contains(FOLLOW_UP_ERROR)) {
            waiting++;
            notifyAll();
            awaitFirst();
            waiting--;
        }
        if (first == null) {
            first = reason;
            notifyAll();
        }
        return first == reason ? reason : refusal(first);
    }

    /** Waits until the cause is known or no other call could still report it. */
    private void awaitFirst() {
        boolean interrupted = false;
        while (first == null && activeCalls > waiting) {
            try {
                wait();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private static StoreException refusal(StoreException first) {
        return new StoreException(
                first.kind(), "the store failed before: " + first.getMessage(), first);
    }
}
