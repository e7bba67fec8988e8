package io.ringkv.cli.command.check;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.util.Map;

/** Checks from a node's fsync latency counters whether its disk is fast enough. */
final class FsyncCheck {
    /** A healthy disk takes a few ms. Far above that, writes and view changes wait for the disk. */
    private static final long P99_MICROS_MAX = 50_000;

    /** With fewer samples, the p99 may be a single slow sync at startup. */
    private static final long COUNT_MIN = 100;

    private FsyncCheck() {}

    /** Returns null if the node reports no syncs, such as with the memory store. */
    static @Nullable Finding of(String subject, Map<String, Long> counters) {
        long p99 = counters.getOrDefault("fsync-p99-us", 0L);
        long count = counters.getOrDefault("fsyncs", 0L);
        if (count == 0) {
            return null;
        }
        String text = "a sync of its disk takes " + millis(counters.get("fsync-p50-us"))
                + " (p50), " + millis(p99) + " (p99)";
        if (count < COUNT_MIN) {
            return Finding.fine(
                    subject,
                    text + "; measured over " + count
                            + " syncs, too few for a verdict, which needs " + COUNT_MIN);
        }
        text += "; up to " + millis(P99_MICROS_MAX) + " (p99) is fine";
        return p99 <= P99_MICROS_MAX
                ? Finding.fine(subject, text)
                : Finding.wrong(
                        subject,
                        text,
                        "give --data-dir a disk of its own, or a quicker one, and see what else writes to"
                                + " it: iostat -x 1");
    }

    private static String millis(@Nullable Long micros) {
        return BigDecimal.valueOf(micros == null ? 0 : micros, 3) + " ms";
    }
}
