package io.ringkv.http;

import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.runtime.ServerLoop;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * {@code /livez} and {@code /readyz}. A supervisor restarts a process that is not live, so liveness depends on nothing
 * that a restart cannot fix: neither disks nor other processes. Load balancers use readiness.
 */
public final class HealthEndpoint implements Endpoint {
    private static final String LIVE = "/livez";
    private static final String READY = "/readyz";
    private static final long STALL_SECONDS_MAX = 60;
    private static final int TIMEOUT_SECONDS = 2;

    /** A stopping process waits only for a load balancer that probes at least this often. */
    private static final long PROBE_INTERVAL_NANOS_MAX = 1_000_000_000L;

    private final ServerLoop loop;
    private final Request readinessProbe;
    private final Function<Reply, String> notReadyReason;
    private volatile boolean stopping;
    private volatile long probedAt = System.nanoTime() - PROBE_INTERVAL_NANOS_MAX;

    /**
     * @param readinessProbe the request that probes readiness
     * @param notReadyReason returns why the process is not ready, given the probe's reply; empty if it is ready
     */
    public HealthEndpoint(
            ServerLoop loop, Request readinessProbe, Function<Reply, String> notReadyReason) {
        this.loop = loop;
        this.readinessProbe = readinessProbe;
        this.notReadyReason = notReadyReason;
    }

    /** Reports "not ready" from now on, so that requests go to other processes. */
    public void stopping() {
        stopping = true;
    }

    @Override
    public boolean serves(String path) {
        return path.equals(LIVE) || path.equals(READY);
    }

    @Override
    public CompletionStage<HttpReply> handle(HttpCall httpRequest) {
        if (!httpRequest.method().equals("GET")) {
            return CompletableFuture.completedStage(HttpReply.methodNotAllowed());
        }
        return httpRequest.path().equals(LIVE) ? CompletableFuture.completedStage(live()) : ready();
    }

    private HttpReply live() {
        long seconds = TimeUnit.NANOSECONDS.toSeconds(loop.longestTurnAgeNanos());
        return seconds <= STALL_SECONDS_MAX
                ? HttpReply.text(200, "live")
                : HttpReply.text(503, "the event loop has been stalled for " + seconds + " s");
    }

    /** Returns how long a load balancer needs to notice a change of readiness; 0 if none is probing. */
    public long noticeNanos() {
        return System.nanoTime() - probedAt < PROBE_INTERVAL_NANOS_MAX
                ? PROBE_INTERVAL_NANOS_MAX
                : 0;
    }

    private CompletionStage<HttpReply> ready() {
        probedAt = System.nanoTime();
        if (stopping) {
            return CompletableFuture.completedStage(
                    HttpReply.text(503, "this process is stopping"));
        }
        return loop.submit(readinessProbe)
                .thenApply(notReadyReason)
                .completeOnTimeout(
                        "no response within " + TIMEOUT_SECONDS + " s",
                        TIMEOUT_SECONDS,
                        TimeUnit.SECONDS)
                .thenApply(why -> why.isEmpty()
                        ? HttpReply.text(200, "ready")
                        : HttpReply.text(503, "not ready: " + why));
    }
}
