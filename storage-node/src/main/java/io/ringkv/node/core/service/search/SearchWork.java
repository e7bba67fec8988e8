package io.ringkv.node.core.service.search;

import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.node.core.service.index.LocalIndex;
import io.ringkv.node.core.service.index.Outcome;
import io.ringkv.search.document.Budget;
import io.ringkv.search.index.Snapshot;
import io.ringkv.search.query.SearchException;

import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The memory and the background work of one command, or of one primary's part of it. It has one piece of work at a time, which
 * stops once this is closed.
 */
final class SearchWork implements Budget {
    /** Less than this is faster on the event loop than on another thread. */
    private static final int INLINE_BYTES_MAX = 64 << 10;

    private final Workers workers;
    private final Reservation memory;
    private volatile boolean isClosed;
    private boolean isRunning;

    SearchWork(Workers workers, MemoryAccount account) {
        this.workers = workers;
        this.memory = account.reservation(Purpose.SEARCHES);
    }

    @Override
    public void spend(long steps) {
        if (isClosed) {
            throw new SearchException("ERR the search has ended");
        }
    }

    @Override
    public void reserve(long bytes) {
        if (!memory.tryAdd(bytes)) {
            throw new SearchException("TRYAGAIN " + memory.refuse().text());
        }
    }

    /** Makes this the whole memory. Throws if that is more than before, and does not fit. */
    void resize(long bytes) {
        reserve(bytes - memory.bytes());
    }

    /** Releases all memory, while no work runs. */
    void release() {
        memory.releaseAll();
    }

    boolean isRunning() {
        return isRunning;
    }

    /** Runs work that is proportional to this many bytes, on another thread unless they are few. */
    <T> void run(long now, long bytes, Supplier<T> work, Outcome<T> outcome) {
        if (bytes <= INLINE_BYTES_MAX) {
            outcome.of(work).accept(now);
        } else {
            runInBackground(work, outcome);
        }
    }

    <T> void runInBackground(Supplier<T> work, Outcome<T> outcome) {
        workers.run(work, tracked(outcome));
    }

    <T> void read(LocalIndex index, Function<Snapshot, T> reader, Outcome<T> outcome) {
        index.read(reader, workers.counted(tracked(outcome)));
    }

    private <T> Outcome<T> tracked(Outcome<T> outcome) {
        isRunning = true;
        return outcome.through(this::finish);
    }

    private void finish(Runnable report) {
        isRunning = false;
        if (isClosed) {
            memory.releaseAll();
        } else {
            report.run();
        }
    }

    boolean isClosed() {
        return isClosed;
    }

    void close() {
        isClosed = true;
        if (!isRunning) {
            memory.releaseAll();
        }
    }
}
