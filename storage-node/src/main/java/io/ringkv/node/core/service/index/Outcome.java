package io.ringkv.node.core.service.index;

import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;

/** Receives the result of work, on the event loop. */
public record Outcome<T>(ObjLongConsumer<T> onSuccess, ObjLongConsumer<Throwable> onFailure) {

    /** Runs the work on the current thread, and returns the action that reports it. A truncated mapped file causes an
     * InternalError, and a JVM that Lucene does not support a LinkageError. */
    public LongConsumer of(Supplier<T> work) {
        try {
            T result = work.get();
            return now -> onSuccess.accept(result, now);
        } catch (RuntimeException | InternalError | LinkageError failure) {
            return now -> onFailure.accept(failure, now);
        }
    }

    /** Returns an outcome that passes each report to the gate, which may run or drop it. */
    public Outcome<T> through(Consumer<Runnable> gate) {
        return new Outcome<>(
                (result, now) -> gate.accept(() -> onSuccess.accept(result, now)),
                (failure, now) -> gate.accept(() -> onFailure.accept(failure, now)));
    }
}
