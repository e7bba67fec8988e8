package io.ringkv.runtime.stats;

import io.ringkv.protocol.AnyRequest;
import io.ringkv.protocol.Invocation;
import io.ringkv.protocol.KeyRequest;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.RunAction;
import io.ringkv.redis.wire.RespValue;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Records, in a ring buffer, when each pending request of one connection reached the actor. It feeds the latency
 * statistics and the {@link SlowLog}. A fast request allocates nothing here, and the actor holds the pending requests
 * anyway.
 */
public final class RequestTimes {
    /** Must be a power of two. Most connections have one request in flight at a time. */
    private static final int INITIAL_CAPACITY = 4;

    /** {@code PUT} counts as {@code SET}, whose permission it needs too. */
    private static final List<String> VERB_NAMES = Stream.of(Verb.values())
            .map(verb -> verb == Verb.PUT ? "set" : verb.name().toLowerCase(Locale.ROOT))
            .toList();

    private final SlowLog log;
    private final Latencies latencies;
    private final RequestCounts counts;
    private final CommandCounts commandCounts;
    private final CommandTimes commands;
    private final Activity activity;
    private final String from;
    private @Nullable AnyRequest[] requests = new @Nullable AnyRequest[INITIAL_CAPACITY];
    private long[] started = new long[INITIAL_CAPACITY];
    private long first;
    private long next;
    private int inFlight;
    private boolean fromServer;

    /** @param from the client's address */
    public RequestTimes(
            SlowLog log,
            Latencies latencies,
            RequestCounts counts,
            CommandCounts commandCounts,
            Activity activity,
            String from) {
        this.activity = activity;
        this.log = log;
        this.latencies = latencies;
        this.counts = counts;
        this.commandCounts = commandCounts;
        this.commands = new CommandTimes(log, commandCounts);
        this.from = from;
    }

    /** The requests that are started there too are logged and counted as their command. */
    public CommandTimes commands() {
        return commands;
    }

    /** Marks the connection as coming from another server, which has already counted the requests that it forwards. */
    public void fromServer() {
        fromServer = true;
    }

    /** Records the start of a request. Sequences only increase, with gaps for requests that are not timed. */
    public void started(long sequence, long now, AnyRequest request) {
        if (inFlight == 0) {
            first = sequence;
        }
        next = sequence + 1;
        while (next - first > requests.length) {
            grow();
        }
        requests[indexOf(sequence)] = request;
        started[indexOf(sequence)] = now;
        inFlight++;
    }

    /** Returns the request with this sequence while it is in flight; otherwise null. */
    public @Nullable AnyRequest inFlight(long sequence) {
        return sequence >= first && sequence < next ? requests[indexOf(sequence)] : null;
    }

    /** Records that the actor has replied. The time that the reply then waits for earlier replies does not count. */
    public void finished(long sequence, long now, Reply reply) {
        AnyRequest finished = inFlight(sequence);
        if (finished == null) {
            return;
        }
        requests[indexOf(sequence)] = null;
        inFlight--;
        long took = now - started[indexOf(sequence)];
        commands.finished(sequence, took);
        record(now, finished, reply, took, !commands.has(sequence));
        while (first < next && requests[indexOf(first)] == null) {
            first++;
        }
    }

    private void recordSpike(long took) {
        if (activity.server().latency().isSpike(took / 1_000_000)) {
            activity.server().latency().add(System.currentTimeMillis(), took / 1_000_000);
        }
    }

    /** @param isOwn false for a part of a command */
    private void record(long now, AnyRequest request, Reply reply, long took, boolean isOwn) {
        if (request.verb().isData()) {
            latencies.add(now, took, request.commandCount());
            if (!fromServer) {
                counts.record(request, reply, took);
                if (isOwn) {
                    countAsCommands(request, reply, took);
                }
                if (request instanceof DataRequest onKeys) {
                    activity.hotKeys().sample(now, onKeys);
                    activity.prefixes().sample(now, onKeys, reply);
                }
                recordSpike(took);
            }
        }
        if (isOwn && log.isSlow(took)) {
            logEach(request, took, reply);
        }
    }

    /** @param reply null if the client has left */
    private void logEach(AnyRequest request, long took, @Nullable Reply reply) {
        if (request instanceof DataRequest onKeys && onKeys.action() instanceof RunAction run) {
            for (int i = 0; i < run.parts().size(); i++) {
                logEach(run.requestOf(i), took, reply == null ? null : run.replyTo(i, reply));
            }
        } else {
            log(
                    request,
                    took,
                    reply == null ? SlowRequest.CLIENT_LEFT : SlowRequest.statusOf(reply),
                    false);
        }
    }

    /** Records a request that another node has forwarded in a frame. */
    public void recordForwarded(long now, long arrivedAt, KeyRequest request, Reply reply) {
        long took = now - arrivedAt;
        latencies.add(now, took, 1);
        if (log.isSlow(took)) {
            log(request, took, SlowRequest.statusOf(reply), true);
        }
    }

    private void log(AnyRequest request, long took, String status, boolean isInFrame) {
        log.add(SlowRequest.of(
                activity.server().nextSlowLogId(),
                request.toText(),
                took,
                status,
                from,
                isInFrame));
    }

    private void countAsCommands(AnyRequest request, Reply reply, long took) {
        if (request instanceof DataRequest onKeys && onKeys.action() instanceof RunAction run) {
            boolean hasSucceeded = reply.block() != null;
            run.countParts(
                    hasSucceeded,
                    (i, times) -> commandCounts.record(
                            VERB_NAMES.get(run.parts().get(i).verb().ordinal()),
                            took,
                            !hasSucceeded && run.replyTo(i, reply).isError(),
                            times));
            return;
        }
        Invocation command = request.invocation();
        boolean hasRespReply = command != null || request.verb() == Verb.EVAL;
        commandCounts.record(
                command == null ? VERB_NAMES.get(request.verb().ordinal()) : command.name(),
                took,
                reply.isError() || hasRespReply && RespValue.errorIn(reply.block()) != null);
    }

    /** Returns how long the oldest pending request has waited; 0 if there is none. */
    public long longestWaitNanos() {
        return inFlight == 0 ? 0 : System.nanoTime() - started[indexOf(first)];
    }

    /** Logs the slow requests that were pending when the client disconnected, because operators look for those. */
    public void clientDisconnected() {
        long now = System.nanoTime();
        for (long sequence = first; inFlight > 0 && sequence < next; sequence++) {
            AnyRequest pending = requests[indexOf(sequence)];
            if (pending != null) {
                inFlight--;
                requests[indexOf(sequence)] = null;
                long took = now - started[indexOf(sequence)];
                if (!commands.has(sequence) && log.isSlow(took)) {
                    logEach(pending, took, null);
                }
            }
        }
    }

    private int indexOf(long sequence) {
        return (int) sequence & requests.length - 1;
    }

    private void grow() {
        @Nullable AnyRequest[] oldRequests = requests;
        long[] oldStarted = started;
        int mask = oldRequests.length - 1;
        requests = new @Nullable AnyRequest[2 * oldRequests.length];
        started = new long[2 * oldStarted.length];
        for (long sequence = first; sequence < first + oldRequests.length; sequence++) {
            requests[indexOf(sequence)] = oldRequests[(int) sequence & mask];
            started[indexOf(sequence)] = oldStarted[(int) sequence & mask];
        }
    }
}
