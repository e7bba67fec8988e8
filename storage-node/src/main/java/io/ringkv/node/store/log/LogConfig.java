package io.ringkv.node.store.log;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/**
 * The sizes of a log store.
 *
 * @param segmentBytesMin size of a segment of a small store
 * @param segmentBytesMax size of a segment of a large store
 * @param segmentsMin compaction starts only at this number of segments
 * @param indexBytesMax direct memory up to which puts may grow the index; deletes may grow it to twice that
 * @param indexBytes the memory of the indexes of all open stores that share that limit
 * @param snapshotBytes the part of that memory that snapshots use; it does not count toward the limit
 * @param zeroFillBytes how many zeros are written ahead of small batches; 0 for none
 * @param concurrentSyncs how many syncs may be in flight
 * @param readAheadThreads how many rows may be read ahead at once; 0 for none
 * @param recycles whether the files of old segments may be overwritten by now
 * @param storesOnDisk how many shards of a node divide the space that one small store may take
 */
public record LogConfig(
        long segmentBytesMin,
        long segmentBytesMax,
        int segmentsMin,
        long indexBytesMax,
        AtomicLong indexBytes,
        AtomicLong snapshotBytes,
        int zeroFillBytes,
        int concurrentSyncs,
        int readAheadThreads,
        BooleanSupplier recycles,
        IntSupplier storesOnDisk) {
    /** The shards of a node have one limit, because their indexes differ in size while slots move between them. */
    private static final AtomicLong INDEX_BYTES_OF_PROCESS = new AtomicLong();

    private static final AtomicLong SNAPSHOT_BYTES_OF_PROCESS = new AtomicLong();

    private static final int ZERO_FILL_BYTES = 256 << 10;
    private static final int CONCURRENT_SYNCS = 4;

    /** On Windows, Java lets only one thread at a time read from a file. */
    private static final int READ_AHEAD_THREADS = File.separatorChar == '\\' ? 0 : 16;

    private static final int TARGET_SEGMENTS = 64;

    /** Each segment costs a file and its syncs, so they do not shrink further with more shards. */
    private static final int DIVISIONS_MAX = 8;

    /**
     * Frequently written rows are all overwritten after this many segments, which are then removed without being read.
     */
    private static final int SEGMENTS_MIN = 16;

    /** Several nodes may share a machine, and the page cache needs memory as well. */
    private static final int MACHINE_MEMORY_DIVISOR = 4;

    /** The heap has an entry for each page of the index. With a larger index, collecting garbage takes most of the time. */
    private static final int INDEX_BYTES_PER_HEAP_BYTE = 24;

    /** A deleted key has a second entry in the index until its tombstone is purged, and deletes are never refused. */
    private static final int GROWTH_BY_DELETES = 2;

    /** Reserved for connections and other users of off-heap memory. */
    private static final long OTHER_MEMORY_BYTES = 128L << 20;

    /** Returns this configuration for a store that is synced after nearly every batch. */
    public LogConfig forFrequentSyncs(BooleanSupplier mayRecycle) {
        return new LogConfig(
                segmentBytesMin,
                segmentBytesMax,
                segmentsMin,
                indexBytesMax,
                indexBytes,
                snapshotBytes,
                ZERO_FILL_BYTES,
                CONCURRENT_SYNCS,
                readAheadThreads,
                mayRecycle,
                storesOnDisk);
    }

    /**
     * Returns sizes for this process and its machine. A direct memory limit above the machine's memory counts as no
     * limit. The size of the heap limits the index too.
     */
    public static LogConfig ofThisProcess(IntSupplier shards) {
        long limit = directMemoryBytes();
        long machine = ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
                .getTotalMemorySize();
        long index = limit > machine
                ? machine / MACHINE_MEMORY_DIVISOR
                : Math.max(limit / 2, limit - OTHER_MEMORY_BYTES) / GROWTH_BY_DELETES;
        return new LogConfig(
                16L << 20,
                256L << 20,
                SEGMENTS_MIN,
                Math.min(index, INDEX_BYTES_PER_HEAP_BYTE * Runtime.getRuntime().maxMemory()),
                INDEX_BYTES_OF_PROCESS,
                SNAPSHOT_BYTES_OF_PROCESS,
                0,
                1,
                READ_AHEAD_THREADS,
                () -> false,
                shards);
    }

    /** Without an explicit limit, the JVM reports 0 and uses the maximum heap size. */
    private static long directMemoryBytes() {
        HotSpotDiagnosticMXBean jvm =
                ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        long configured = Long.parseLong(jvm.getVMOption("MaxDirectMemorySize").getValue());
        return configured > 0 ? configured : Runtime.getRuntime().maxMemory();
    }

    /** Returns how far puts may still grow the indexes. */
    long indexBytesLeft() {
        return indexBytesMax - (indexBytes.get() - snapshotBytes.get());
    }

    /**
     * Snapshots may borrow half of the memory that is reserved for deletes. They need about half as much for a key as
     * the index does, so nearly all keys of a full store may change during a backup. A store whose index has
     * taken that memory itself can still be backed up under a light load.
     */
    boolean hasMemoryForSnapshots() {
        return indexBytes.get() <= indexBytesMax + indexBytesMax / 2
                || snapshotBytes.get() <= Math.min(indexBytesMax / 16, OTHER_MEMORY_BYTES / 2);
    }

    /**
     * Returns the size of the next segment. A 64th of the live bytes keeps both the number of files and the work per
     * file small.
     */
    long segmentBytes(long liveBytes) {
        long smallest = segmentBytesMin / Math.min(DIVISIONS_MAX, storesOnDisk.getAsInt());
        return Math.max(smallest, Math.min(segmentBytesMax, liveBytes / TARGET_SEGMENTS));
    }
}
