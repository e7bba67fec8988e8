package io.ringkv.node.server.search;

import io.ringkv.node.port.SearchPort;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** A lane without a thread of its own. The thread that has run a task goes on with its rest, so a search wakes only one. */
final class OrderedTasks implements SearchPort.Lane {
    private final Executor threads;
    private final Deque<Supplier<@Nullable Runnable>> waiting = new ArrayDeque<>();
    private boolean isDraining;

    OrderedTasks(Executor threads) {
        this.threads = threads;
    }

    @Override
    public void submit(Supplier<@Nullable Runnable> task) {
        boolean starts;
        synchronized (this) {
            waiting.add(task);
            starts = !isDraining;
            isDraining = true;
        }
        if (starts) {
            threads.execute(this::drain);
        }
    }

    private void drain() {
        Runnable rest;
        boolean hasMore;
        do {
            rest = next().get();
            hasMore = continuesDraining();
        } while (hasMore && rest == null);
        if (hasMore) {
            threads.execute(this::drain);
        }
        if (rest != null) {
            rest.run();
        }
    }

    private synchronized Supplier<@Nullable Runnable> next() {
        return waiting.remove();
    }

    private synchronized boolean continuesDraining() {
        isDraining = !waiting.isEmpty();
        return isDraining;
    }
}
