package io.ringkv.search.lucene;

import org.apache.lucene.util.IOSupplier;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Makes Lucene's exceptions unchecked. */
final class Io {
    @FunctionalInterface
    interface Action {
        void run() throws IOException;
    }

    private Io() {}

    static void run(Action action) {
        try {
            action.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static <T> T get(IOSupplier<T> supplier) {
        try {
            return supplier.get();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
