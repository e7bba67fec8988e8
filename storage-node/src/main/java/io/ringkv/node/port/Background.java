package io.ringkv.node.port;

/**
 * Runs work that would block the core's event loop for too long. The work runs outside the loop, possibly on another
 * thread, and may use only its own data. It reaches everything else through {@link Core#ask}.
 */
public interface Background {
    /** A long-running task and its completion callback. */
    interface Work {
        /** Runs outside the event loop. */
        void run(Core core);

        /** Runs on the event loop once {@link #run} has finished, successfully or not. */
        void ended(long now);
    }

    /** The access that running work has to the core. */
    interface Core {
        /**
         * Runs the action on the event loop and waits for it. Throws {@link EndedException} if the work is cancelled.
         */
        void ask(Runnable question);

        /** Whether the work has to stop, because it was cancelled or has timed out. */
        boolean isOver();
    }

    /** A handle to submitted work. */
    interface Begun {
        /** Requests cancellation. The call returns at once. */
        void end();
    }

    /** The work was cancelled, so the core runs no more of its actions. */
    final class EndedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        public EndedException() {
            super("the work was cancelled", null, false, false);
        }
    }

    /**
     * Returns how many operations can run at the same time. The core submits no more than that, plus one script
     * compilation.
     */
    int places();

    Begun begin(Work work);
}
