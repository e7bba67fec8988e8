package io.ringkv.search.index;

import io.ringkv.search.document.Document;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** An index in the heap that scans its documents: the simulator's index, and the reference in tests. */
public final class ScanIndex implements IndexStore {
    /** What survives a restart. */
    public record Commit(long checkpoint, List<Document> documents) {
        public static final Commit EMPTY = new Commit(NO_CHECKPOINT, List.of());
    }

    private final Map<byte[], Document> documents = new TreeMap<>(Arrays::compareUnsigned);
    private final Consumer<Commit> disk;
    private long checkpoint;
    private long changes;

    public ScanIndex(Commit last, Consumer<Commit> disk) {
        this.disk = disk;
        this.checkpoint = last.checkpoint;
        last.documents.forEach(this::put);
    }

    @Override
    public long checkpoint() {
        return checkpoint;
    }

    @Override
    public void put(Document document) {
        changes++;
        documents.put(document.id().key(), document);
    }

    @Override
    public void remove(byte[] key) {
        changes++;
        documents.remove(key);
    }

    @Override
    public Snapshot snapshot() {
        return Snapshot.of(documents.values());
    }

    @Override
    public Runnable prepareCommit(long next, boolean isLast) {
        long changesBefore = changes;
        return () -> {
            checkpoint = changes == changesBefore ? next : NO_CHECKPOINT;
            disk.accept(new Commit(checkpoint, List.copyOf(documents.values())));
        };
    }

    @Override
    public void verify() {
        // The heap has no checksums.
    }

    @Override
    public long heapBytes() {
        return 0;
    }

    @Override
    public void releaseMemory() {
        // Its documents stand for files.
    }

    @Override
    public long diskBytes() {
        return documents.values().stream().mapToLong(Document::bytes).sum();
    }

    @Override
    public void close() {
        // There is nothing to release.
    }
}
