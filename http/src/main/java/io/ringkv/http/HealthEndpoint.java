package io.ringkv.http;

import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.transport.ActorLoop;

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
    private static final long TURN_SECONDS_MAX = 60;
    private static final int SECONDS_MAX = 2;

    private final ActorLoop loop;
    private final Request question;
    private final Function<Reply, String> problem;
    private volatile boolean stopping;

    /**
     * @param question the request that probes readiness
     * @param problem returns why the process is not ready, given the probe's reply; empty if it is ready
     */
    public HealthEndpoint(ActorLoop loop, Request question, Function<Reply, String> problem) {
        this.loop = loop;
        this.question = question;
        this.problem = problem;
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
    public CompletionStage<Answer> answer(Question of) {
        if (!of.method().equals("GET")) {
            return CompletableFuture.completedStage(Answer.onlyGet());
        }
        return of.path().equals(LIVE) ? CompletableFuture.completedStage(live()) : ready();
    }

    private Answer live() {
        long seconds = TimeUnit.NANOSECONDS.toSeconds(loop.turnAgeNanos());
        return seconds <= TURN_SECONDS_MAX
                ? Answer.text(200, "live")
                : Answer.text(
                        503,
                        "the event loop has been stalled for " + seconds + " s");
    }

    private CompletionStage<Answer> ready() {
        if (stopping) {
            return CompletableFuture.completedStage(Answer.text(503, "this process is stopping"));
        }
        return loop.ask(question)
                .thenApply(problem)
                .completeOnTimeout(
                        "it does not answer within " + SECONDS_MAX + " s",
                        SECONDS_MAX,
                        TimeUnit.SECONDS)
                .thenApply(why -> why.isEmpty()
                        ? Answer.text(200, "ready")
                        : Answer.text(503, "not ready: " + why));
    }
}
