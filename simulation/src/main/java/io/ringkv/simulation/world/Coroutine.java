package io.ringkv.simulation.world;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;

/** Code that can pause in the middle of a call. It has a thread for its stack, but never runs at the same time as its caller. */
final class Coroutine {
    private static final ExecutorService THREADS = Executors.newCachedThreadPool(work -> {
        Thread thread = new Thread(work, "simulated background work");
        thread.setDaemon(true);
        return thread;
    });

    private final Semaphore ownTurn = new Semaphore(0);
    private final Semaphore callersTurn = new Semaphore(0);
    private @Nullable Runnable unstarted;
    private @Nullable Throwable failure;
    private boolean isFinished;

    Coroutine(Runnable body) {
        unstarted = body;
    }

    /** Runs the code until it pauses or ends, and throws what it has thrown. Returns whether it has ended. */
    boolean resume() {
        Runnable body = unstarted;
        unstarted = null;
        if (body == null) {
            ownTurn.release();
        } else {
            THREADS.execute(() -> run(body));
        }
        callersTurn.acquireUninterruptibly();
        if (failure instanceof RuntimeException exception) {
            throw exception;
        }
        if (failure instanceof Error error) {
            throw error;
        }
        return isFinished;
    }

    private void run(Runnable body) {
        try {
            body.run();
        } catch (RuntimeException | Error e) {
            failure = e;
        }
        isFinished = true;
        callersTurn.release();
    }

    /** Only the coroutine's own code may call this. */
    void pause() {
        callersTurn.release();
        ownTurn.acquireUninterruptibly();
    }
}
