package io.ringkv.transport.stats;

import java.util.List;
import java.util.Map;

/**
 * The metrics of an event loop since its start.
 *
 * @param clients open connections of clients
 * @param servers open connections to and from other servers
 * @param connectionsMax the connection limit
 * @param cpuNanos the CPU time of the event loop thread; -1 if the JVM cannot measure it
 * @param failedLogins the number of failed logins, by reason
 */
public record LoopStats(
        int clients,
        int servers,
        int connectionsMax,
        long cpuNanos,
        List<CommandStats> commands,
        Map<String, Long> failedLogins) {

    /** The upper bounds of the latency histogram's buckets. One more bucket counts all slower requests. */
    public static final List<Long> BOUNDS_MICROS = List.of(
            100L,
            250L,
            500L,
            1_000L,
            2_500L,
            5_000L,
            10_000L,
            25_000L,
            50_000L,
            100_000L,
            250_000L,
            1_000_000L,
            5_000_000L);

    /**
     * The metrics of one verb.
     *
     * @param outcomes the number of requests that succeeded, had another status, or failed with each error class
     * @param buckets the latency histogram, by {@link #BOUNDS_MICROS}
     */
    public record CommandStats(
            String name, Map<String, Long> outcomes, long[] buckets, long nanos) {}
}
