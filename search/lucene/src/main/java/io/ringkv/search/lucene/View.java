package io.ringkv.search.lucene;

import io.ringkv.search.document.Document;
import io.ringkv.search.index.ScanSegment;
import io.ringkv.search.index.Segment;
import io.ringkv.search.index.Snapshot;

import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.SegmentReader;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A reader, and the changes since it was opened. It belongs to the thread of the index; its
 * snapshots share only what never changes.
 */
final class View {
    private static final int KEYS_MAX = 1_000;
    private static final int KEY_BYTES = 150;

    /** Scanning this many small documents takes about as long as opening a new reader. */
    private static final int REFRESH_COST = 40_000;

    /** A document counts once more for each of these. */
    private static final int BYTES_PER_COST = 2 << 10;

    private final DirectoryReader reader;
    private final long bytesMax;
    private final List<Leaf> leaves = new ArrayList<>();
    private final Set<BytesRef> changedKeys = new HashSet<>();
    private final List<BytesRef> keysToHide = new ArrayList<>();
    private final Map<BytesRef, Document> recent = new LinkedHashMap<>();
    private @Nullable ScanSegment recentSegment;
    private long bytes;
    private long scanCost;

    View(DirectoryReader reader, long bytesMax) {
        this.reader = reader;
        this.bytesMax = bytesMax;
        reader.leaves().forEach(context -> leaves.add(new Leaf((SegmentReader) context.reader())));
    }

    /**
     * Returns false if the view has become too large to keep.
     *
     * @param document null if the key has been removed
     */
    boolean add(BytesRef key, @Nullable Document document) {
        if (changedKeys.add(key)) {
            keysToHide.add(key);
            bytes += KEY_BYTES + key.length;
        }
        Document replaced = document == null ? recent.remove(key) : recent.put(key, document);
        bytes += bytesOf(document) - bytesOf(replaced);
        recentSegment = null;
        return changedKeys.size() <= KEYS_MAX && bytes <= bytesMax;
    }

    private static long bytesOf(@Nullable Document document) {
        return document == null ? 0 : document.bytes();
    }

    boolean isWorthRefreshing() {
        return scanCost >= REFRESH_COST;
    }

    Snapshot snapshot() throws IOException {
        hideOldVersions();
        List<Segment> segments = new ArrayList<>(leaves.size() + 1);
        leaves.forEach(leaf -> segments.add(leaf.open()));
        if (!recent.isEmpty()) {
            if (recentSegment == null) {
                recentSegment = new ScanSegment(recent.values());
            }
            segments.add(recentSegment);
            scanCost += recent.size() + bytes / BYTES_PER_COST;
        }
        return new Snapshot(segments, retain(reader));
    }

    /** A second release would unmap the files of other snapshots, so it does nothing. */
    private static Runnable retain(DirectoryReader reader) {
        reader.incRef();
        AtomicBoolean isReleased = new AtomicBoolean();
        return () -> {
            if (!isReleased.getAndSet(true)) {
                Io.run(reader::decRef);
            }
        };
    }

    private void hideOldVersions() throws IOException {
        for (BytesRef key : keysToHide) {
            for (Leaf leaf : leaves) {
                if (leaf.hide(key)) {
                    break;
                }
            }
        }
        keysToHide.clear();
    }

    /** Whether there has been neither a change nor a merge since the reader was opened. */
    boolean isCurrent() throws IOException {
        return changedKeys.isEmpty() && reader.isCurrent();
    }

    void verify() throws IOException {
        for (LeafReaderContext context : reader.leaves()) {
            context.reader().checkIntegrity();
        }
    }

    long heapBytes() {
        return bytes;
    }

    void close() throws IOException {
        reader.decRef();
    }
}
