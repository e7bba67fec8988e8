package io.ringkv.node.port;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import java.util.function.Consumer;

/**
 * Runs work that would block the core's event loop for too long. The work runs outside the loop, possibly on another
 * thread, and may use only its own data. It reaches everything else through {@link CoreAccess#runOnLoop}.
 */
public interface Background {
    /** A long-running task and its completion callback. */
    interface Work {
        /** Runs outside the event loop. */
        void run(CoreAccess core);

        /** Runs on the event loop once {@link #run} has finished, successfully or not. */
        void onFinished(long now);

        /** Whether the work runs a user's code, and so has a time limit. */
        default boolean mayNotEnd() {
            return true;
        }
    }

    /** The access that running work has to the core. */
    interface CoreAccess {
        /**
         * Runs the action on the event loop and waits for it. Throws {@link WorkCancelledException} if the work is cancelled.
         */
        void runOnLoop(Runnable action);

        /** Like {@link #runOnLoop}, for a short read of the store. It may run on this thread while the event loop pauses. */
        default void read(Runnable action) {
            runOnLoop(action);
        }

        /** Like {@link #runOnLoop}, but waits until the core runs the continuation, which it must do even after a cancellation. */
        void suspend(Consumer<Runnable> takeContinuation);

        /** Sends a request to the whole node, as a client within its process would, and waits for the reply. */
        default Reply askNode(Request request) {
            return Reply.error(ErrorCode.UNAVAILABLE, "this node runs without a server");
        }

        /** Reports progress, after which the work has its whole time limit again. */
        default void restartTimeLimit() {}

        /** Whether the work has to stop, because it was cancelled or has timed out. */
        boolean isCancelled();
    }

    /** A handle to submitted work. */
    interface WorkHandle {
        /** Requests cancellation. The call returns at once. */
        void cancel();
    }

    /** The work was cancelled, so the core runs no more of its actions. */
    final class WorkCancelledException extends RuntimeException {
        private static final long serialVersionUID = 1;

        public WorkCancelledException() {
            super("the work was cancelled", null, false, false);
        }
    }

    /**
     * Returns how many operations can run at the same time. The core submits no more than that, plus one script compilation and one cross-slot transaction.
     */
    int concurrency();

    WorkHandle submit(Work work);
}
