package io.ringkv.node.core.service.index;

import io.ringkv.model.index.IndexDefinition;
import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.node.port.SearchPort;
import io.ringkv.search.document.Document;
import io.ringkv.search.document.Source;
import io.ringkv.search.index.IndexStore;
import io.ringkv.search.index.Snapshot;
import io.ringkv.search.schema.Schema;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;

/** Runs the calls of one {@link IndexStore} outside the event loop, in order, from its opening to its end. */
final class IndexWorker {
    /** @param source null if the key has no document */
    record Change(byte[] key, @Nullable Source source) {}

    private final SearchPort port;
    private final SearchPort.Lane lane;
    private final IndexDefinition definition;
    private final Schema schema;
    private final ObjLongConsumer<Throwable> onFailure;
    private volatile long diskBytes;
    private volatile boolean awaitsDiskSpace;
    private boolean isClosed;

    // Only for the lane
    private final Reservation memory;
    private @Nullable IndexStore store;
    private @Nullable Analysis analysis;
    /** Those of the sources since the memory was last counted. */
    private long uncountedBytes;

    /** Once a change is lost, no later snapshot or checkpoint is valid. */
    private boolean hasFailed;

    /** @param onFailure learns that the store must be rebuilt */
    IndexWorker(
            SearchPort port,
            SearchPort.Lane lane,
            IndexDefinition definition,
            Schema schema,
            MemoryAccount account,
            ObjLongConsumer<Throwable> onFailure) {
        this.port = port;
        this.lane = lane;
        this.definition = definition;
        this.schema = schema;
        this.memory = account.reservation(Purpose.INDEXES);
        this.onFailure = onFailure;
    }

    long diskBytes() {
        return diskBytes;
    }

    boolean awaitsDiskSpace() {
        return awaitsDiskSpace;
    }

    /** @param onOpened gets the checkpoint of the last commit */
    void open(ObjLongConsumer<Long> onOpened) {
        inOrder(
                () -> {
                    store = port.openStore(definition, schema);
                    analysis = new Analysis(schema, port, memory.budget());
                    diskBytes = store().diskBytes();
                    return store().checkpoint();
                },
                onOpened);
    }

    void apply(List<Change> changes, LongConsumer onApplied) {
        inOrder(
                () -> {
                    for (Change change : changes) {
                        Source source = change.source;
                        if (source == null) {
                            store().remove(change.key);
                        } else {
                            Objects.requireNonNull(analysis)
                                    .analyze(source, document -> put(document, source.bytes()));
                        }
                    }
                    limitMemory();
                    return true;
                },
                (done, now) -> onApplied.accept(now));
    }

    private void put(Document document, long sourceBytes) {
        store().put(document);
        uncountedBytes += sourceBytes;
        if (uncountedBytes >= Analysis.LARGE_BYTES) {
            limitMemory();
        }
    }

    private void limitMemory() {
        uncountedBytes = 0;
        memory.resize(store().heapBytes());
        if (memory.mustShrink()) {
            store().releaseMemory();
            memory.resize(store().heapBytes());
        }
    }

    /** Reads a snapshot with all earlier changes, beside the later ones. The outcome is always reported. */
    <T> void read(Function<Snapshot, T> reader, Outcome<T> outcome) {
        inOrderThenBeside(
                () -> store().snapshot(),
                snapshot -> {
                    try (snapshot) {
                        return reader.apply(snapshot);
                    }
                },
                outcome);
    }

    void verify() {
        inOrder(
                () -> {
                    store().verify();
                    return true;
                },
                (done, now) -> {});
    }

    void commit(long checkpoint, LongConsumer onCommitted) {
        inOrderThenBeside(
                () -> {
                    Runnable prepared = store().prepareCommit(checkpoint, false);
                    diskBytes = store().diskBytes();
                    awaitsDiskSpace = store().awaitsDiskSpace();
                    limitMemory();
                    return prepared;
                },
                prepared -> {
                    prepared.run();
                    return true;
                },
                unlessClosed((done, now) -> onCommitted.accept(now)));
    }

    /** Commits, and closes the store. The event loop has stopped, so a failure is thrown to the port. */
    void shutDown(long checkpoint) {
        lane.submit(() -> {
            try {
                if (!hasFailed) {
                    store().prepareCommit(checkpoint, true).run();
                }
            } finally {
                closeStore();
            }
            return null;
        });
    }

    /** Closes the store, and deletes its files. */
    void delete(Consumer<Throwable> onProblem) {
        isClosed = true;
        Outcome<Boolean> outcome =
                new Outcome<>((done, now) -> {}, (failure, now) -> onProblem.accept(failure));
        lane.submit(() -> {
            port.runOnLoop(outcome.of(() -> {
                try {
                    closeStore();
                } finally {
                    port.deleteStore(definition);
                }
                return true;
            }));
            return null;
        });
    }

    private void closeStore() {
        hasFailed = true;
        memory.releaseAll();
        if (store != null) {
            store.close();
        }
    }

    private IndexStore store() {
        return Objects.requireNonNull(store);
    }

    private <T> void inOrder(Supplier<T> work, ObjLongConsumer<T> onResult) {
        Outcome<T> outcome = unlessClosed(onResult);
        lane.submit(() -> {
            port.runOnLoop(outcome.of(() -> guarded(work)));
            return null;
        });
    }

    /** Runs the first piece of work in order, and the rest beside the later calls. */
    private <P, T> void inOrderThenBeside(
            Supplier<P> first, Function<P, T> rest, Outcome<T> outcome) {
        lane.submit(() -> {
            try {
                P prepared = guarded(first);
                return () -> port.runOnLoop(outcome.of(() -> rest.apply(prepared)));
            } catch (RuntimeException | InternalError failure) {
                port.runOnLoop(now -> {
                    fail(failure, now);
                    outcome.onFailure().accept(new IndexUnavailableException(), now);
                });
                return null;
            }
        });
    }

    private <T> T guarded(Supplier<T> work) {
        if (hasFailed) {
            throw new IndexUnavailableException();
        }
        hasFailed = true;
        T result = work.get();
        hasFailed = false;
        return result;
    }

    private <T> Outcome<T> unlessClosed(ObjLongConsumer<T> onResult) {
        return new Outcome<>(
                (result, now) -> {
                    if (!isClosed) {
                        onResult.accept(result, now);
                    }
                },
                this::fail);
    }

    /** Has the store rebuilt, unless it is deleted already. */
    void fail(Throwable failure, long now) {
        if (!isClosed) {
            onFailure.accept(failure, now);
        }
    }
}
