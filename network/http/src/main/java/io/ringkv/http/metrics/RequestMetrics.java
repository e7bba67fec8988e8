package io.ringkv.http.metrics;

import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.stats.LoopStats;

import java.util.concurrent.CompletionStage;

/** The outcomes and latencies of a node's client requests. */
public final class RequestMetrics implements MetricSource {
    private static final double NANOS_PER_SECOND = 1e9;
    private static final String COMMAND = "command";

    private final ServerLoop loop;

    public RequestMetrics(ServerLoop loop) {
        this.loop = loop;
    }

    @Override
    public CompletionStage<Metrics> read() {
        // Off the event loop: formatting must not delay requests.
        return loop.stats().thenApplyAsync(RequestMetrics::metrics);
    }

    private static Metrics metrics(LoopStats stats) {
        Metrics.Points requests = new Metrics.Points();
        Metrics.Durations durations = new Metrics.Durations(LoopStats.BOUNDS_MICROS);
        for (LoopStats.CommandStats command : stats.commands()) {
            command.outcomes()
                    .forEach((outcome, count) ->
                            requests.with(count, COMMAND, command.name(), "outcome", outcome));
            durations.with(
                    command.buckets(), command.nanos() / NANOS_PER_SECOND, COMMAND, command.name());
        }
        return new Metrics()
                .counter("requests", "Client requests for keys, by command and outcome.", requests)
                .durations(
                        "request_duration_seconds",
                        "Time from reading a key request to its reply.",
                        durations);
    }
}
