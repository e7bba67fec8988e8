package io.ringkv.search.lucene;

import org.apache.lucene.index.MergePolicy;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.FilterDirectory;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexOutput;
import org.apache.lucene.store.RateLimitedIndexOutput;
import org.apache.lucene.store.RateLimiter;

import java.io.IOException;
import java.util.function.LongSupplier;

/**
 * Fails the writes of a merge that has been aborted, so that closing an index need not wait. It also aborts a merge whose
 * disk space has been taken since it began.
 */
final class AbortableDirectory extends FilterDirectory {
    private static final long BYTES_BETWEEN_CHECKS = 1 << 20;

    private final MergePolicy.OneMerge merge;
    private final LongSupplier spareDiskBytes;

    AbortableDirectory(
            Directory directory, MergePolicy.OneMerge merge, LongSupplier spareDiskBytes) {
        super(directory);
        this.merge = merge;
        this.spareDiskBytes = spareDiskBytes;
    }

    @Override
    public IndexOutput createOutput(String name, IOContext context) throws IOException {
        checkAborted();
        return new RateLimitedIndexOutput(new AbortCheck(), in.createOutput(name, context));
    }

    @Override
    public IndexOutput createTempOutput(String prefix, String suffix, IOContext context)
            throws IOException {
        checkAborted();
        return new RateLimitedIndexOutput(
                new AbortCheck(), in.createTempOutput(prefix, suffix, context));
    }

    private void checkAborted() throws IOException {
        if (spareDiskBytes.getAsLong() <= 0) {
            merge.setAborted();
        }
        merge.checkAborted();
    }

    /** Limits no rate, but is called at regular distances. */
    private final class AbortCheck extends RateLimiter {
        @Override
        public long pause(long bytes) throws IOException {
            checkAborted();
            return 0;
        }

        @Override
        public long getMinPauseCheckBytes() {
            return BYTES_BETWEEN_CHECKS;
        }

        @Override
        public double getMBPerSec() {
            return Double.POSITIVE_INFINITY;
        }

        @Override
        public void setMBPerSec(double rate) {
            throw new UnsupportedOperationException();
        }
    }
}
