package io.ringkv.node.server;

import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * Lets a background thread read many rows in quick succession. Passing each read to the event loop takes far longer than the
 * read itself, so the loop pauses for a millisecond between two turns, and the thread reads the store directly.
 */
final class LoopPauses {

    private static final long PAUSE_NANOS = 1_000_000;

    /** The loop pauses after this many reads that have each followed the last within {@link #GAP_NANOS}. */
    private static final int QUICK_READS_MIN = 16;

    private static final long GAP_NANOS = 100_000;

    /** Fair, so that the loop gets it after the current read. */
    private final ReentrantLock store = new ReentrantLock(true);

    private volatile boolean isPaused;
    private long lastReadAt;
    private int quickReads;

    /** @param onLoop passes an action to the event loop, and waits until that runs its continuation */
    void read(Runnable action, Consumer<Consumer<Runnable>> onLoop) {
        quickReads = System.nanoTime() - lastReadAt < GAP_NANOS ? quickReads + 1 : 0;
        if (!tryRead(action)) {
            boolean pauses = quickReads >= QUICK_READS_MIN;
            if (pauses) {
                // The loop would run the next pause right after the last, before it reads its
                // sockets.
                LockSupport.parkNanos(GAP_NANOS);
            }
            onLoop.accept(continuation -> {
                action.run();
                isPaused = pauses;
                continuation.run();
                if (pauses) {
                    pause();
                }
            });
        }
        lastReadAt = System.nanoTime();
    }

    private boolean tryRead(Runnable action) {
        store.lock();
        try {
            boolean mayRead = isPaused;
            if (mayRead) {
                action.run();
            }
            return mayRead;
        } finally {
            store.unlock();
        }
    }

    private void pause() {
        LockSupport.parkNanos(PAUSE_NANOS);
        store.lock();
        try {
            isPaused = false;
        } finally {
            store.unlock();
        }
    }
}
