package io.ringkv.cli.command.check;

import org.jspecify.annotations.Nullable;

import java.util.Map;

/** Checks from a node's counters whether it frees space as fast as clients delete data. */
final class BacklogCheck {
    /** A few large deletes in a row make the backlog grow for a shorter time. */
    private static final long GROWING_SECONDS_MAX = 120;

    private BacklogCheck() {}

    /** Returns null for a node of a release that does not report its backlog. */
    static @Nullable Finding of(String subject, Map<String, Long> counters) {
        Long rows = counters.get("maintenance-backlog");
        if (rows == null) {
            return null;
        }
        long seconds = counters.getOrDefault("maintenance-growing-s", 0L);
        String text = "its maintenance backlog is " + rows + " rows";
        return seconds <= GROWING_SECONDS_MAX
                ? Finding.fine(subject, text)
                : Finding.wrong(
                        subject,
                        text + ", and has been growing for " + seconds
                                + " s; deleted and expired keys still take space",
                        "check with kv status that every slot has a majority, and with kv stats"
                                + " --output=table that unacknowledged-bytes and slot-lock-oldest-ms stay low");
    }
}
