package io.ringkv.node.core.service.index;

import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;

/** Receives the result of work, on the event loop. */
public interface Outcome<T> {
    void succeeded(long now, T result);

    void failed(long now, Throwable failure);

    /** Runs the work on the current thread, and returns the action that reports it. A truncated mapped file causes an
     * InternalError, and a JVM that Lucene does not support a LinkageError. */
    default LongConsumer of(Supplier<T> work) {
        try {
            T result = work.get();
            return now -> succeeded(now, result);
        } catch (RuntimeException | InternalError | LinkageError failure) {
            return now -> failed(now, failure);
        }
    }

    static <T> Outcome<T> of(ObjLongConsumer<T> onSuccess, ObjLongConsumer<Throwable> onFailure) {
        return new Outcome<>() {
            @Override
            public void succeeded(long now, T result) {
                onSuccess.accept(result, now);
            }

            @Override
            public void failed(long now, Throwable failure) {
                onFailure.accept(failure, now);
            }
        };
    }
}
