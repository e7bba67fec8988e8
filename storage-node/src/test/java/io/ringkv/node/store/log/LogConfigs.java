package io.ringkv.node.store.log;

import java.util.concurrent.atomic.AtomicLong;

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
                () -> 1);
    }
}
