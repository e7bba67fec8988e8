package io.ringkv.http.metrics;

import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.model.memory.Purpose;
import io.ringkv.runtime.ServerLoop;
import io.ringkv.runtime.process.Version;
import io.ringkv.runtime.stats.LoopStats;

import java.util.concurrent.CompletionStage;

/** The metrics of every process: its version, its connections and its event loop's CPU time. */
public final class LoopMetrics implements MetricSource {
    private static final double NANOS_PER_SECOND = 1e9;

    private final String version = Version.number();
    private final String role;
    private final ServerLoop loop;

    /** @param role {@code node} or {@code coordinator} */
    public LoopMetrics(String role, ServerLoop loop) {
        this.role = role;
        this.loop = loop;
    }

    @Override
    public CompletionStage<Metrics> read() {
        // Off the event loop: formatting must not delay requests.
        return loop.stats().thenApplyAsync(this::metrics);
    }

    private Metrics metrics(LoopStats stats) {
        Metrics.Points failures = new Metrics.Points();
        stats.failedLogins().forEach((reason, count) -> failures.with(count, "reason", reason));
        MemoryBudget memory = loop.memory().budget();
        Metrics.Points reserved = new Metrics.Points();
        for (Purpose purpose : Purpose.values()) {
            reserved.with(memory.used(purpose), "purpose", purpose.label());
        }
        return new Metrics()
                .gauge(
                        "memory_budget_bytes",
                        "Size of the memory budget of this process.",
                        memory.totalBytes())
                .gauge(
                        "memory_reserved_bytes",
                        "Memory that is reserved from the budget, by purpose.",
                        reserved)
                .counter(
                        "memory_waits",
                        "Times that a request has waited for memory.",
                        memory.waits())
                .counter(
                        "memory_refusals",
                        "Requests refused and connections closed for lack of memory.",
                        memory.refusals())
                .counter(
                        "auth_failures",
                        "Logins that failed: wrong passwords, unknown users, too many concurrent attempts.",
                        failures)
                .gauge(
                        "build_info",
                        "The version of this process.",
                        new Metrics.Points().with(1, "version", version, "role", role))
                .gauge(
                        "connections",
                        "Open connections.",
                        new Metrics.Points()
                                .with(stats.clients(), "kind", "client")
                                .with(stats.servers(), "kind", "server"))
                .gauge(
                        "connections_limit",
                        "The maximum number of client connections.",
                        stats.connectionsMax())
                .counter(
                        "loop_busy_seconds",
                        "Mean CPU time of the event loop threads; a rate of 1 means that they are saturated.",
                        stats.cpuNanos() / NANOS_PER_SECOND / stats.loops());
    }
}
