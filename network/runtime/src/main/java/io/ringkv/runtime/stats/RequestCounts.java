package io.ringkv.runtime.stats;

import io.ringkv.protocol.AnyRequest;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.Invocation;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.RunAction;
import io.ringkv.redis.wire.RespValue;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Counts the outcomes and latencies of data requests since the process started. Must be used only on the event loop
 * thread.
 */
public final class RequestCounts {
    private static final long[] BUCKET_BOUNDS_MICROS =
            LoopStats.BOUNDS_MICROS.stream().mapToLong(Long::longValue).toArray();

    private static final List<String> VERB_NAMES =
            Stream.of(Verb.values()).map(RequestCounts::lower).toList();

    private final @Nullable CommandCounters[] byVerb =
            new @Nullable CommandCounters[Verb.values().length];

    /**
     * The counters of all Redis commands and verbs, by name. A command and a verb with the same name share their
     * counters.
     */
    private final Map<String, CommandCounters> byName = new LinkedHashMap<>();

    /**
     * @param preregistered verbs whose counters are reported from the start, at zero, so that their first request shows as an
     *     increase
     */
    public RequestCounts(Verb... preregistered) {
        for (Verb verb : preregistered) {
            of(verb);
        }
    }

    private static final class CommandCounters {
        final long[] statuses = new long[Status.values().length];
        final long[] errors = new long[ErrorClass.values().length];
        final long[] buckets = new long[BUCKET_BOUNDS_MICROS.length + 1];
        long nanos;
    }

    private CommandCounters of(Verb verb) {
        CommandCounters counts = byVerb[verb.ordinal()];
        if (counts == null) {
            counts = named(lower(verb));
            byVerb[verb.ordinal()] = counts;
        }
        return counts;
    }

    private CommandCounters named(String name) {
        return byName.computeIfAbsent(name, any -> new CommandCounters());
    }

    void record(AnyRequest request, Reply reply, long tookNanos) {
        Invocation command = request.invocation();
        if (command != null) {
            record(named(command.name()), reply, true, tookNanos, 1);
        } else if (request instanceof DataRequest onKeys
                && onKeys.action() instanceof RunAction run) {
            recordRun(run, reply, tookNanos);
        } else {
            record(of(request.verb()), reply, false, tookNanos, 1);
        }
    }

    private void recordRun(RunAction run, Reply reply, long tookNanos) {
        boolean haveOneOutcome = reply.block() != null && reply.field(RunAction.STATUSES) == null;
        run.countParts(
                haveOneOutcome,
                (i, times) -> record(
                        named(nameOf(run.parts().get(i))),
                        run.replyTo(i, reply),
                        !run.hasVerbs(),
                        tookNanos,
                        times));
    }

    private static String nameOf(Action part) {
        return part instanceof CommandAction command
                ? command.args().name()
                : VERB_NAMES.get(part.verb().ordinal());
    }

    private static void record(
            CommandCounters counts, Reply reply, boolean hasRespReply, long tookNanos, int times) {
        Status status = reply.status();
        ErrorClass error = status == Status.ERR ? reply.errorClass() : null;
        if (error == null && hasRespReply && RespValue.errorIn(reply.block()) != null) {
            error = ErrorClass.FATAL;
        }
        if (error == null) {
            counts.statuses[status.ordinal()] += times;
        } else {
            counts.errors[error.ordinal()] += times;
        }
        counts.buckets[bucketOf(tookNanos)] += times;
        counts.nanos += times * tookNanos;
    }

    static int bucketOf(long tookNanos) {
        long micros = tookNanos / 1_000;
        int bucket = 0;
        while (bucket < BUCKET_BOUNDS_MICROS.length && micros > BUCKET_BOUNDS_MICROS[bucket]) {
            bucket++;
        }
        return bucket;
    }

    public long total() {
        return byName.values().stream()
                .flatMapToLong(counts -> LongStream.of(counts.buckets))
                .sum();
    }

    public List<LoopStats.CommandStats> read() {
        List<LoopStats.CommandStats> read = new ArrayList<>();
        byName.forEach((name, counts) -> read.add(new LoopStats.CommandStats(
                name, outcomes(counts), counts.buckets.clone(), counts.nanos)));
        return read;
    }

    /** Returns the counts of successes and of every error class, and of the other statuses that have occurred. */
    private static Map<String, Long> outcomes(CommandCounters counts) {
        Map<String, Long> outcomes = new LinkedHashMap<>();
        outcomes.put("ok", 0L);
        for (Status status : Status.values()) {
            boolean isSuccess = status == Status.OK || status == Status.VALUE;
            long count = counts.statuses[status.ordinal()];
            if (count > 0) {
                outcomes.merge(isSuccess ? "ok" : lower(status), count, Long::sum);
            }
        }
        for (ErrorClass error : ErrorClass.values()) {
            outcomes.put(lower(error), counts.errors[error.ordinal()]);
        }
        return outcomes;
    }

    private static String lower(Enum<?> name) {
        return name.name().toLowerCase(Locale.ROOT);
    }
}
