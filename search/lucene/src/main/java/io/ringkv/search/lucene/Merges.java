package io.ringkv.search.lucene;

import io.ringkv.search.schema.Schema;

import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.index.TieredMergePolicy;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.function.LongSupplier;

/** Sets up the merges of an index, and watches over them. */
final class Merges {
    /** Each segment costs every search a lookup, so there are fewer than Lucene's ten. */
    private static final int SEGMENTS_PER_TIER = 5;

    /** Small segments are one file each, because a process can map only so many. */
    private static final int COMPOUND_MEGABYTES_MAX = 32;

    private final Schema schema;
    private final MergeThreads threads;
    private final TieredMergePolicy tiers =
            new TieredMergePolicy().setSegmentsPerTier(SEGMENTS_PER_TIER);
    private final @Nullable GraphMergePolicy graphs;
    private final FittingMergePolicy policy;
    private volatile boolean isAborted;
    private long changesReviewed;

    Merges(Schema schema, HeapShares heap, LongSupplier spareDiskBytes) {
        this.schema = schema;
        this.threads = new MergeThreads(spareDiskBytes);
        tiers.setNoCFSRatio(1);
        tiers.setMaxCFSSegmentSizeMB(COMPOUND_MEGABYTES_MAX);
        this.graphs = GraphMergePolicy.of(schema, tiers, heap);
        this.policy = new FittingMergePolicy(graphs == null ? tiers : graphs, spareDiskBytes);
    }

    IndexWriterConfig configure(IndexWriterConfig config) {
        return config.setCodec(VectorFormat.codec(schema, () -> isAborted))
                .setMergeScheduler(threads)
                .setMergePolicy(policy)
                .setMaxBufferedDocs(
                        graphs == null
                                ? IndexWriterConfig.DISABLE_AUTO_FLUSH
                                : graphs.documentsMax())
                .setMaxFullFlushMergeWaitMillis(0);
    }

    /**
     * Starts the merges that no flush has, such as those of an idle index. Call this periodically.
     *
     * @param changes their number since the index was opened
     */
    void review(IndexWriter writer, long changes) throws IOException {
        if (graphs != null) {
            graphs.endPeriod(changes - changesReviewed);
        }
        changesReviewed = changes;
        writer.maybeMerge();
    }

    boolean isRunning() {
        return threads.isRunning();
    }

    boolean awaitDiskSpace() {
        return policy.hasPostponed();
    }

    long heapBytes() {
        return graphs == null ? 0 : graphs.heapBytes();
    }

    void throwIfFailed() {
        threads.throwIfFailed();
    }

    /** Stops the building of graphs, which writes nothing for long and so misses Lucene's signal. */
    void abort() {
        isAborted = true;
    }
}
