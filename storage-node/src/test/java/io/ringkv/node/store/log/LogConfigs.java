package io.ringkv.node.store.log;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** Configures a store that shares neither its memory nor its disk. */
final class LogConfigs {
    private LogConfigs() {}

    static LogConfig of(
            long segmentBytesMin, long segmentBytesMax, int segmentsMin, long indexBytesMax) {
        return new LogConfig(
                segmentBytesMin,
                segmentBytesMax,
                segmentsMin,
                indexBytesMax,
                new AtomicLong(),
                new AtomicLong(),
                0,
                1,
                0,
                () -> false,
                () -> 1);
    }

    static LogConfig readingAhead(int threads) {
        return new LogConfig(
                1 << 20,
                1 << 20,
                2,
                64 << 20,
                new AtomicLong(),
                new AtomicLong(),
                0,
                1,
                threads,
                () -> false,
                () -> 1);
    }

    /** Configures a store for the default durability, with zeros ahead of batches of up to 256 bytes. */
    static LogConfig forFrequentSyncs(
            long segmentBytesMin, long segmentBytesMax, BooleanSupplier recycles) {
        return new LogConfig(
                segmentBytesMin,
                segmentBytesMax,
                2,
                64 << 20,
                new AtomicLong(),
                new AtomicLong(),
                4_096,
                4,
                0,
                recycles,
                () -> 1);
    }
}
