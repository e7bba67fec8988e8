package io.ringkv.node.core;

import io.ringkv.node.port.Background;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/** Runs background work when the test says so. Work times out after too many cancellation checks. */
public final class ScriptedBackground implements Background {
    private static final int ASKED_MAX = 2_000;

    private final Consumer<Runnable> turn;
    private final Deque<Running> begun = new ArrayDeque<>();
    private final Deque<Running> ran = new ArrayDeque<>();

    /** @param turn runs an input of the core as an event loop turn of its own */
    ScriptedBackground(Consumer<Runnable> turn) {
        this.turn = turn;
    }

    @Override
    public int places() {
        return 2;
    }

    @Override
    public Begun begin(Work work) {
        Running running = new Running(work);
        begun.add(running);
        return running;
    }

    /** Returns the number of tasks that have not been run. */
    public int waiting() {
        return begun.size();
    }

    /** Runs the oldest task, without notifying the core yet. */
    public void runs() {
        Running next = begun.remove();
        next.work.run(next);
        ran.add(next);
    }

    /** Notifies the core that the task which ran first has finished. */
    public void ends(long now) {
        Running next = ran.remove();
        turn.accept(() -> next.work.ended(now));
    }

    private final class Running implements Core, Begun {
        private final Work work;
        private int asked;

        Running(Work work) {
            this.work = work;
        }

        @Override
        public void ask(Runnable question) {
            if (isOver()) {
                throw new EndedException();
            }
            turn.accept(question);
        }

        @Override
        public boolean isOver() {
            return ++asked > ASKED_MAX;
        }

        @Override
        public void end() {
            asked = ASKED_MAX;
        }
    }
}
