package io.ringkv.node.server;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Tells a new user whose disk syncs slowly, as on some laptops, why a single client is slower than with Redis' defaults. */
final class SyncCost {
    private static final int SYNCS = 5;
    private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(3);

    private SyncCost() {}

    /** Returns one line if syncs are slow. It takes the fastest, because a start keeps the disk busy. */
    static Optional<String> noticeFor(Path directory, LongSupplier clock) throws IOException {
        long fastest = Long.MAX_VALUE;
        try (FileChannel file = FileChannel.open(
                directory.resolve(".sync-probe"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            for (int i = 0; i < SYNCS && fastest >= SLOW_NANOS; i++) {
                file.write(ByteBuffer.allocate(1), 0);
                long start = clock.getAsLong();
                file.force(false);
                fastest = Math.min(fastest, clock.getAsLong() - start);
            }
        }
        return fastest < SLOW_NANOS
                ? Optional.empty()
                : Optional.of(
                        "a sync of this disk takes " + TimeUnit.NANOSECONDS.toMillis(fastest)
                                + " ms, so a client that waits for each write gets at most "
                                + TimeUnit.SECONDS.toNanos(1) / fastest
                                + " writes/s; pipelines and concurrent clients share syncs, and --durability interval does not wait for them");
    }
}
