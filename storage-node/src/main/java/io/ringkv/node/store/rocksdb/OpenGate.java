package io.ringkv.node.store.rocksdb;

import io.ringkv.node.port.StoreException;

import java.util.concurrent.locks.ReentrantReadWriteLock;

/**
 * Keeps calls out of a closed native store, where they would crash the process. Calls run in parallel, and closing
 * waits for them.
 */
final class OpenGate {

    private final ReentrantReadWriteLock lock = new ReentrantReadWriteLock();
    private final String name;
    private boolean closed;

    OpenGate(String name) {
        this.name = name;
    }

    /** Begins a call; {@link #leave} ends it. */
    void enter() {
        lock.readLock().lock();
        if (closed) {
            lock.readLock().unlock();
            throw new StoreException(StoreException.Kind.IO, name + " is closed");
        }
    }

    void leave() {
        lock.readLock().unlock();
    }

    /** Runs the action once, without calls in parallel. Later calls of this method do nothing. */
    void closeOnce(Runnable action) {
        lock.writeLock().lock();
        try {
            if (!closed) {
                closed = true;
                action.run();
            }
        } finally {
            lock.writeLock().unlock();
        }
    }

    /** Runs the action unless the store has been closed. Closing has then done the action already. */
    void ifOpen(Runnable action) {
        lock.readLock().lock();
        try {
            if (!closed) {
                action.run();
            }
        } finally {
            lock.readLock().unlock();
        }
    }
}
