package io.ringkv.search.lucene;

import io.ringkv.search.document.Document;
import io.ringkv.search.index.IndexStore;
import io.ringkv.search.index.Snapshot;
import io.ringkv.search.schema.Schema;

import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.Term;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.IOUtils;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * An index in one directory. Changes go to Lucene at once, but making them visible there costs
 * milliseconds, so a {@link View} scans the recent ones.
 */
public final class LuceneIndex implements IndexStore {
    /** A strong reference: java.util.logging drops an unreferenced logger, and its level with it. */
    private static final Logger LUCENE_LOG = Logger.getLogger("org.apache.lucene");

    static {
        // Lucene reports which features of the JDK it uses, on the standard error.
        LUCENE_LOG.setLevel(Level.OFF);
    }

    private final IndexFiles files;
    private final HeapShares heap;
    private final Merges merges;
    private final IndexWriter writer;
    private final Commits commits;
    private final DocumentEncoder encoder;

    /** Null if the next snapshot needs a new reader. */
    private @Nullable View view;

    private LuceneIndex(
            IndexFiles files,
            Schema schema,
            String definition,
            HeapShares heap,
            LongSupplier spareDiskBytes)
            throws IOException {
        Commits.Label stored = files.lastLabel();
        boolean isNew = stored == null || !stored.isOf(definition);
        if (!isNew) {
            files.verify();
        }
        this.files = files;
        this.heap = heap;
        this.encoder = new DocumentEncoder(schema);
        this.merges = new Merges(schema, heap, spareDiskBytes);
        this.writer = new IndexWriter(files.directory(), merges.configure(config(isNew, heap)));
        this.commits = new Commits(
                writer, definition, isNew || stored == null ? NO_CHECKPOINT : stored.checkpoint());
        start(isNew);
    }

    /**
     * Opens or creates an index. Throws an unchecked exception if any of its files is damaged.
     *
     * @param definition identifies the schema. An index that was stored with another one starts empty.
     * @param spareDiskBytes returns the space that merges may take, on any thread
     */
    public static LuceneIndex open(
            Path directory,
            Schema schema,
            String definition,
            HeapShares heap,
            LongSupplier spareDiskBytes) {
        IndexFiles files = Io.get(() -> new IndexFiles(directory));
        LuceneIndex index = null;
        try {
            index = Io.get(() -> new LuceneIndex(files, schema, definition, heap, spareDiskBytes));
            return index;
        } finally {
            if (index == null) {
                IOUtils.closeWhileHandlingException(files.directory());
            }
        }
    }

    private static IndexWriterConfig config(boolean isNew, HeapShares heap) {
        IndexWriterConfig config = new IndexWriterConfig(null)
                .setOpenMode(
                        isNew
                                ? IndexWriterConfig.OpenMode.CREATE
                                : IndexWriterConfig.OpenMode.APPEND)
                .setCommitOnClose(false)
                .setRAMBufferSizeMB(heap.bufferMegabytes());
        // A put should not do the work of a commit that runs beside it.
        config.setCheckPendingFlushUpdate(false);
        return config;
    }

    private void start(boolean isNew) throws IOException {
        try {
            if (isNew) {
                commits.commitEmpty();
            }
            // Opening the segments also checks that their files belong together.
            view = new View(DirectoryReader.open(writer), heap.recentBytes());
        } catch (IOException | RuntimeException e) {
            IOUtils.closeWhileHandlingException(writer);
            throw e;
        }
    }

    @Override
    public long checkpoint() {
        return commits.checkpoint();
    }

    @Override
    public void put(Document document) {
        BytesRef key = beginChange(document.id().key());
        Io.run(() -> writer.updateDocument(new Term(FieldNames.ID, key), encoder.encode(document)));
        remember(key, document);
    }

    @Override
    public void remove(byte[] bytes) {
        BytesRef key = beginChange(bytes);
        Io.run(() -> writer.deleteDocuments(new Term(FieldNames.ID, key)));
        remember(key, null);
    }

    private BytesRef beginChange(byte[] key) {
        merges.throwIfFailed();
        commits.beginChange();
        return new BytesRef(key);
    }

    private void remember(BytesRef key, @Nullable Document document) {
        if (view != null && !view.add(key, document)) {
            dropView();
        }
    }

    private void dropView() {
        View dropped = view;
        view = null;
        if (dropped != null) {
            Io.run(dropped::close);
        }
    }

    @Override
    public Snapshot snapshot() {
        merges.throwIfFailed();
        if (view != null && view.isWorthRefreshing()) {
            dropView();
        }
        if (view == null) {
            view = new View(Io.get(() -> DirectoryReader.open(writer)), heap.recentBytes());
        }
        return Io.get(view::snapshot);
    }

    @Override
    public Runnable prepareCommit(long checkpoint, boolean isLast) {
        merges.throwIfFailed();
        // An outdated view holds documents in the heap, and replaced files on the disk.
        if (view != null && !Io.get(view::isCurrent)) {
            dropView();
        }
        if (!isLast) {
            Io.run(() -> merges.review(writer, commits.changes()));
        }
        return commits.prepare(checkpoint, isLast);
    }

    @Override
    public void verify() {
        if (writer.getTragicException() instanceof CorruptIndexException damage) {
            throw new UncheckedIOException(damage);
        }
        commits.runBetweenCommits(files::verify);
        if (view != null) {
            Io.run(view::verify);
        }
    }

    @Override
    public long heapBytes() {
        merges.throwIfFailed();
        return writer.ramBytesUsed() + merges.heapBytes() + (view == null ? 0 : view.heapBytes());
    }

    @Override
    public void releaseMemory() {
        merges.throwIfFailed();
        dropView();
        Io.run(writer::flush);
    }

    @Override
    public long diskBytes() {
        return Io.get(files::bytes);
    }

    @Override
    public boolean awaitsDiskSpace() {
        return merges.awaitDiskSpace();
    }

    boolean isMerging() {
        return merges.isRunning();
    }

    @Override
    public void close() {
        merges.abort();
        Io.run(() -> IOUtils.close(this::dropView, writer::rollback, files.directory()));
    }
}
