package io.ringkv.search.lucene;

import org.apache.lucene.index.FilterMergePolicy;
import org.apache.lucene.index.MergePolicy;
import org.apache.lucene.index.MergeTrigger;
import org.apache.lucene.index.SegmentCommitInfo;
import org.apache.lucene.index.SegmentInfos;

import java.io.IOException;
import java.util.Collection;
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
        long room = spareDiskBytes.getAsLong() - liveBytes(context.getMergingSegments(), context);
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

    private long liveBytes(Collection<SegmentCommitInfo> segments, MergeContext context)
            throws IOException {
        long bytes = 0;
        for (SegmentCommitInfo segment : segments) {
            bytes += size(segment, context);
        }
        return bytes;
    }
}
