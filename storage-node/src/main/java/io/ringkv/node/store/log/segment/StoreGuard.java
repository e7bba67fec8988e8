package io.ringkv.node.store.log.segment;

import io.ringkv.node.port.StoreException;
import io.ringkv.node.store.StoreErrors;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;

/** Fails all calls after the store was closed, and after the first failed write or sync. Any thread may use it. */
public final class StoreGuard {
    private final Path directory;
    private volatile @Nullable StoreException refusal;
    private boolean closed;

    public StoreGuard(Path directory) {
        this.directory = directory;
    }

    public void check() {
        StoreException reason = refusal;
        if (reason != null) {
            throw new StoreException(reason.kind(), String.valueOf(reason.getMessage()), reason);
        }
    }

    /** Records a failure and returns the exception to throw. Later calls report the first failure. */
    public synchronized StoreException failed(String action, IOException cause) {
        StoreException failure = StoreErrors.of(action, directory, cause);
        return failed(
                failure.kind() != StoreException.Kind.FULL
                        ? failure
                        : new StoreException(
                                failure.kind(),
                                failure.getMessage() + "; make room, and restart this node",
                                cause));
    }

    public synchronized StoreException failed(StoreException failure) {
        if (refusal == null) {
            refusal = new StoreException(
                    failure.kind(), "the store failed before: " + failure.getMessage(), failure);
        }
        return failure;
    }

    /** Returns whether this call closes the store. */
    public synchronized boolean close() {
        if (closed) {
            return false;
        }
        closed = true;
        refusal = new StoreException(
                StoreException.Kind.IO, "the store at " + directory + " is closed");
        return true;
    }

    public StoreException corrupt(String what) {
        return new StoreException(
                StoreException.Kind.CORRUPT, "the store at " + directory + " is corrupt: " + what);
    }
}
