package io.ringkv.node.core.service.search;

import io.ringkv.node.core.service.index.Outcome;
import io.ringkv.node.port.SearchPort;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;

/** Limits how much work of searches runs at a time, so that it leaves the processors to the event loop as well. */
final class Workers {
    private static final int RUNNING_MAX = 8;

    private final SearchPort port;

    /** At most one for each command and each part. */
    private final Deque<Runnable> waiting = new ArrayDeque<>();

    private int running;

    Workers(SearchPort port) {
        this.port = port;
    }

    boolean hasCapacity() {
        return running < RUNNING_MAX;
    }

    <T> void run(Supplier<T> work, Outcome<T> outcome) {
        waiting.add(() -> {
            Outcome<T> counted = counted(outcome);
            port.run(() -> port.runOnLoop(counted.of(work)));
        });
        startWaiting();
    }

    /** Counts work as running until the returned outcome is reported. */
    <T> Outcome<T> counted(Outcome<T> outcome) {
        running++;
        return outcome.through(this::finish);
    }

    private void finish(Runnable report) {
        running--;
        startWaiting();
        report.run();
    }

    private void startWaiting() {
        while (hasCapacity() && !waiting.isEmpty()) {
            waiting.remove().run();
        }
    }
}
