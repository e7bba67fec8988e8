package io.ringkv.runtime.stats;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The metrics of an event loop since its start.
 *
 * @param clients open connections of clients
 * @param servers open connections to and from other servers
 * @param connectionsMax the connection limit
 * @param loops how many event loops these are the sums of
 * @param cpuNanos the CPU time of their threads; negative if the JVM cannot measure it
 * @param failedLogins the number of failed logins, by reason
 */
public record LoopStats(
        int clients,
        int servers,
        int connectionsMax,
        int loops,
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
            String name, Map<String, Long> outcomes, long[] buckets, long nanos) {
        private CommandStats plus(CommandStats other) {
            long[] sums = new long[buckets.length];
            Arrays.setAll(sums, i -> buckets[i] + other.buckets[i]);
            return new CommandStats(name, sum(outcomes, other.outcomes), sums, nanos + other.nanos);
        }
    }

    /** Adds the metrics of another loop of the same process. */
    public LoopStats plus(LoopStats other) {
        Map<String, CommandStats> byName = new LinkedHashMap<>();
        commands.forEach(command -> byName.put(command.name, command));
        other.commands.forEach(command -> byName.merge(command.name, command, CommandStats::plus));
        return new LoopStats(
                clients + other.clients,
                servers + other.servers,
                connectionsMax,
                loops + other.loops,
                cpuNanos + other.cpuNanos,
                List.copyOf(byName.values()),
                sum(failedLogins, other.failedLogins));
    }

    private static Map<String, Long> sum(Map<String, Long> one, Map<String, Long> other) {
        Map<String, Long> sum = new LinkedHashMap<>(one);
        other.forEach((name, count) -> sum.merge(name, count, Long::sum));
        return sum;
    }
}
