package io.ringkv.runtime.auth;

import io.ringkv.runtime.process.DaemonThreads;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Hashes passwords on a separate thread, one at a time, so that other requests never wait for hashing, and guessing is slow.
 * Client addresses take turns, so one that tries many passwords delays another by one check. For the event loop thread only.
 */
public final class PasswordWorker implements AutoCloseable {
    private static final int WAITING_MAX = 2_500;
    private static final int WAITING_PER_ADDRESS_MAX = 1_000;

    /** The last places are kept for addresses with few jobs, so that two long queues lock nobody out. */
    private static final int RESERVED = 500;

    private static final int FEW_JOBS = 4;
    private static final long IDLE_SECONDS = 10;

    /** @param work returns its callback */
    private record Job(Supplier<Runnable> work, BooleanSupplier mayHaveLeft, Runnable onDropped) {}

    private final Executor loop;
    private final ThreadPoolExecutor thread;

    /** The addresses in the order of their turns. The first job of the first one is running. */
    private final Map<String, Deque<Job>> waiting = new LinkedHashMap<>();

    private int allWaiting;

    /** @param loop runs the callbacks on the event loop thread */
    public PasswordWorker(Executor loop) {
        this.loop = loop;
        this.thread = new ThreadPoolExecutor(
                1,
                1,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                work -> DaemonThreads.create("passwords", work));
        thread.allowCoreThreadTimeOut(true);
    }

    /**
     * Returns false, and does nothing, if the queue or this address's share of it is full.
     *
     * @param mayHaveLeft whether the client has closed its output
     * @param onDropped runs instead of the work if many such clients are waiting
     */
    <T> boolean submit(
            String address,
            Supplier<T> work,
            Consumer<T> callback,
            BooleanSupplier mayHaveLeft,
            Runnable onDropped) {
        int own = waiting.containsKey(address) ? waiting.get(address).size() : 0;
        if (own >= WAITING_PER_ADDRESS_MAX
                || allWaiting >= WAITING_MAX - (own < FEW_JOBS ? 0 : RESERVED)) {
            return false;
        }
        Supplier<Runnable> withCallback = () -> {
            T result = work.get();
            return () -> callback.accept(result);
        };
        waiting.computeIfAbsent(address, any -> new ArrayDeque<>())
                .add(new Job(withCallback, mayHaveLeft, onDropped));
        if (++allWaiting == 1) {
            startNext();
        }
        return true;
    }

    private void startNext() {
        String address = waiting.keySet().iterator().next();
        Supplier<Runnable> job = waiting.values().iterator().next().element().work;
        thread.execute(() -> {
            Runnable callback = resultOf(job);
            loop.execute(() -> {
                endTurnOf(address);
                callback.run();
            });
        });
    }

    /** A bug is thrown on the event loop. On this thread it would leave all later jobs waiting, unnoticed. */
    private static Runnable resultOf(Supplier<Runnable> job) {
        try {
            return job.get();
        } catch (RuntimeException bug) {
            return () -> {
                throw bug;
            };
        }
    }

    private void endTurnOf(String address) {
        Deque<Job> jobs = Objects.requireNonNull(waiting.remove(address));
        jobs.remove();
        List<Job> dropped = removeAbandoned(jobs);
        if (!jobs.isEmpty()) {
            waiting.put(address, jobs);
        }
        allWaiting -= 1 + dropped.size();
        if (allWaiting > 0) {
            startNext();
        }
        dropped.forEach(job -> job.onDropped.run());
    }

    /** A few stay, because a program like netcat closes its output and still reads the replies. */
    private static List<Job> removeAbandoned(Deque<Job> jobs) {
        List<Job> removed = new ArrayList<>();
        int seen = 0;
        for (int i = jobs.size(); i > 0; i--) {
            Job job = jobs.remove();
            (job.mayHaveLeft.getAsBoolean() && ++seen > FEW_JOBS ? removed : jobs).add(job);
        }
        return removed;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
