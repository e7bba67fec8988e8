package io.ringkv.simulation.world;

import io.ringkv.node.port.Background;

import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Runs background work as a part of the simulator's events. The work runs at one random time, and the core is notified of
 * its completion at a later one. So any event can happen between its submission, its reads and its completion. Its
 * duration depends on the number of its cancellation checks.
 */
public final class SimBackground implements Background {
    private static final int CHECKS_MAX = 200;
    private static final long NANOS_PER_CHECK = 25_000_000L;
    private static final long RESUME_NANOS_MAX = 100_000L;
    private static final long EXIT_CHECK_NANOS = 1_000_000_000L;

    private final World world;
    private final SimHost host;
    private final SplittableRandom random;

    public SimBackground(World world, SimHost host) {
        this.world = world;
        this.host = host;
        this.random = world.stream("background of " + host.name() + " " + host.generation());
    }

    @Override
    public int concurrency() {
        return 2;
    }

    @Override
    public WorkHandle submit(Work work) {
        Running running = new Running(work);
        running.later(running::run);
        return running;
    }

    private final class Running implements CoreAccess, WorkHandle {
        private final Work work;
        private final long generation = host.generation();
        private final Coroutine coroutine;
        private boolean isSuspended;
        private boolean isWatched;
        private int cancellationChecks;
        private boolean cancelled;

        Running(Work work) {
            this.work = work;
            this.coroutine = new Coroutine(() -> work.run(this));
        }

        /** Runs an action in a later event loop turn of the process, unless the process exits first. */
        void later(Runnable action) {
            within((1 + cancellationChecks) * NANOS_PER_CHECK, action);
        }

        private void within(long nanos, Runnable action) {
            world.after(random.nextLong(nanos), () -> {
                if (host.generation() == generation) {
                    host.deliver(actor -> action.run());
                }
            });
        }

        void run() {
            isSuspended = !coroutine.resume();
            if (!isSuspended) {
                later(() -> work.onFinished(host.clock()));
            } else if (!isWatched) {
                isWatched = true;
                endIfProcessHasExited();
            }
        }

        /** Frees the thread of work that nobody will continue. */
        private void endIfProcessHasExited() {
            if (isSuspended && host.generation() != generation) {
                cancelled = true;
                coroutine.resume();
            } else if (isSuspended) {
                world.after(EXIT_CHECK_NANOS, this::endIfProcessHasExited);
            }
        }

        @Override
        public void suspend(Consumer<Runnable> takeContinuation) {
            runOnLoop(() -> takeContinuation.accept(() -> within(RESUME_NANOS_MAX, this::run)));
            coroutine.pause();
            if (cancelled) {
                throw new WorkCancelledException();
            }
        }

        @Override
        public void cancel() {
            cancelled = true;
        }

        @Override
        public void runOnLoop(Runnable query) {
            if (cancelled) {
                throw new WorkCancelledException();
            }
            query.run();
        }

        @Override
        public boolean isCancelled() {
            return cancelled || ++cancellationChecks > CHECKS_MAX;
        }
    }
}
