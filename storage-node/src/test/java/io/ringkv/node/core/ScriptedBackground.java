package io.ringkv.node.core;

import io.ringkv.node.port.Background;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/** Runs background work when the test says so. Work times out after too many cancellation checks. */
public final class ScriptedBackground implements Background {
    private static final int CHECKS_MAX = 2_000;

    private final Consumer<Runnable> turn;
    private final Deque<Running> submitted = new ArrayDeque<>();
    private final Deque<Running> finished = new ArrayDeque<>();

    /** @param turn runs an input of the core as an event loop turn of its own */
    ScriptedBackground(Consumer<Runnable> turn) {
        this.turn = turn;
    }

    @Override
    public int concurrency() {
        return 2;
    }

    @Override
    public WorkHandle submit(Work work) {
        Running running = new Running(work);
        submitted.add(running);
        return running;
    }

    /** Returns the number of tasks that have not been run. */
    public int waiting() {
        return submitted.size();
    }

    /** Runs the oldest task, without notifying the core yet. */
    public void runNext() {
        Running next = submitted.remove();
        next.work.run(next);
        finished.add(next);
    }

    /** Notifies the core that the task which ran first has finished. */
    public void notifyFinished(long now) {
        Running next = finished.remove();
        turn.accept(() -> next.work.onFinished(now));
    }

    private final class Running implements CoreAccess, WorkHandle {
        private final Work work;
        private int checks;

        Running(Work work) {
            this.work = work;
        }

        @Override
        public void runOnLoop(Runnable action) {
            if (isCancelled()) {
                throw new WorkCancelledException();
            }
            turn.accept(action);
        }

        @Override
        public void suspend(Consumer<Runnable> takeContinuation) {
            throw new AssertionError("only the simulator can suspend work");
        }

        @Override
        public boolean isCancelled() {
            return ++checks > CHECKS_MAX;
        }

        @Override
        public void cancel() {
            checks = CHECKS_MAX;
        }
    }
}
