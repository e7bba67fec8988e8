package io.ringkv.search.lucene;

import org.apache.lucene.index.FilterMergePolicy;
import org.apache.lucene.index.MergePolicy;
import org.apache.lucene.index.MergeTrigger;
import org.apache.lucene.index.SegmentCommitInfo;
import org.apache.lucene.index.SegmentInfos;

import java.io.IOException;
import java.util.List;
import java.util.function.LongSupplier;

/** Postpones the merges for whose result the disk has no room. A merge frees its segments only when it has finished. */
final class FittingMergePolicy extends FilterMergePolicy {
    private final LongSupplier spareDiskBytes;
    private volatile boolean hasPostponed;

    FittingMergePolicy(MergePolicy wanted, LongSupplier spareDiskBytes) {
        super(wanted);
        this.spareDiskBytes = spareDiskBytes;
    }

    boolean hasPostponed() {
        return hasPostponed;
    }

    @Override
    public MergeSpecification findMerges(
            MergeTrigger trigger, SegmentInfos segments, MergeContext context) throws IOException {
        MergeSpecification wanted = in.findMerges(trigger, segments, context);
        MergeSpecification fitting = new MergeSpecification();
        hasPostponed = false;
        if (wanted == null) {
            return fitting;
        }
        // Lucene deletes the files of merged segments before it stops counting those as merging.
        List<SegmentCommitInfo> merging = segments.asList().stream()
                .filter(context.getMergingSegments()::contains)
                .toList();
        long room = spareDiskBytes.getAsLong() - liveBytes(merging, context);
        for (OneMerge merge : wanted.merges) {
            long bytes = liveBytes(merge.segments, context);
            if (bytes <= room) {
                room -= bytes;
                fitting.add(merge);
            } else {
                hasPostponed = true;
                merge.mergeFinished(false, false);
            }
        }
        return fitting;
    }

    private long liveBytes(List<SegmentCommitInfo> segments, MergeContext context)
            throws IOException {
        long bytes = 0;
        for (SegmentCommitInfo segment : segments) {
            bytes += size(segment, context);
        }
        return bytes;
    }
}
