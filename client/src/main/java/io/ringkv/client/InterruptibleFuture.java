package io.ringkv.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A future that is cancelled if a thread is interrupted in {@code get}. Otherwise the blocking command of a stopped worker
 * would still take the next element.
 */
final class InterruptibleFuture<T> extends CompletableFuture<T> {
    @Override
    public T get() throws InterruptedException, ExecutionException {
        try {
            return super.get();
        } catch (InterruptedException e) {
            return cancelOrGet(e);
        }
    }

    @Override
    public T get(long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        try {
            return super.get(timeout, unit);
        } catch (InterruptedException e) {
            return cancelOrGet(e);
        }
    }

    /** A result that arrived just in time is returned, and the thread stays interrupted. */
    private T cancelOrGet(InterruptedException interrupt)
            throws InterruptedException, ExecutionException {
        if (cancel(false)) {
            throw interrupt;
        }
        Thread.currentThread().interrupt();
        return super.get();
    }
}
