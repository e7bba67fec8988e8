package io.ringkv.redis.server;

import static io.ringkv.redis.command.Declaration.container;
import static io.ringkv.redis.command.Flag.ADMIN;
import static io.ringkv.redis.command.Flag.LOADING;
import static io.ringkv.redis.command.Flag.NOSCRIPT;
import static io.ringkv.redis.command.Flag.STALE;
import static io.ringkv.redis.session.SessionHandler.session;

import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.value.WholeNumber;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;
import io.ringkv.redis.session.Call;
import io.ringkv.redis.session.ReplyHandlers;
import io.ringkv.redis.state.LatencyMonitor;
import io.ringkv.redis.state.NodeReport;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** {@code LATENCY} and {@code SLOWLOG}: how long the requests to this node have taken. */
public final class LatencyCommands {
    public static final List<Command> ALL = CommandGroup.SERVER.of(
            container(
                            "SLOWLOG",
                            session("GET [count]", -2, LatencyCommands::slowlogGet)
                                    .flags(ADMIN)
                                    .summary("Lists slow commands."),
                            session("LEN", 2, LatencyCommands::slowlogLength)
                                    .flags(ADMIN)
                                    .summary("Returns the length of the slow log."),
                            session(
                                            "RESET",
                                            2,
                                            call -> call.send(
                                                    Request.builder(Verb.SLOWLOG)
                                                            .argument("RESET"),
                                                    ReplyHandlers.OK))
                                    .flags(ADMIN)
                                    .summary("Clears the slow log."))
                    .flags(LOADING, STALE)
                    .summary("Reads the slow log of this node."),
            container(
                            "LATENCY",
                            session("LATEST", 2, LatencyCommands::latest)
                                    .flags(ADMIN)
                                    .summary("Returns the latest and the longest latency spike."),
                            session("HISTORY event", 3, LatencyCommands::history)
                                    .flags(ADMIN)
                                    .summary(
                                            "Returns the recent latency spikes of the event command."),
                            session("DOCTOR", 2, LatencyCommands::doctor)
                                    .flags(ADMIN)
                                    .summary("Describes the recent latency spikes."),
                            session("RESET [event...]", -2, LatencyCommands::reset)
                                    .flags(ADMIN)
                                    .summary("Forgets the latency spikes."),
                            session("HISTOGRAM [command...]", -2, LatencyCommands::histogram)
                                    .flags(ADMIN)
                                    .summary(
                                            "Returns the cumulative latency distribution of commands."))
                    .flags(NOSCRIPT, LOADING, STALE)
                    .summary("Reads the latency monitor of this node."));

    /** The prefix of a counter of the requests that took at most as many microseconds as the rest of its name says. */
    public static final String BUCKET_PREFIX = "le-";

    /** The only kind of event that is monitored. */
    private static final String EVENT = "command";

    private static final int SLOWLOG_DEFAULT_COUNT = 10;

    private LatencyCommands() {}

    private static void latest(Call call) {
        LatencyMonitor monitor = call.client().server().latency();
        call.reply(out -> {
            List<LatencyMonitor.Sample> samples = monitor.samples();
            out.array(samples.isEmpty() ? 0 : 1);
            if (!samples.isEmpty()) {
                LatencyMonitor.Sample last = samples.get(samples.size() - 1);
                out.array(4);
                out.bulk(EVENT);
                out.integer(last.second());
                out.integer(last.millis());
                out.integer(monitor.longestMs());
            }
        });
    }

    private static void history(Call call) {
        LatencyMonitor monitor = call.client().server().latency();
        call.reply(out -> {
            List<LatencyMonitor.Sample> samples =
                    call.text(2).equals(EVENT) ? monitor.samples() : List.of();
            out.array(samples.size());
            for (LatencyMonitor.Sample sample : samples) {
                out.array(2);
                out.integer(sample.second());
                out.integer(sample.millis());
            }
        });
    }

    private static void doctor(Call call) {
        LatencyMonitor monitor = call.client().server().latency();
        call.reply(out -> {
            LongSummaryStatistics spikes = monitor.samples().stream()
                    .mapToLong(LatencyMonitor.Sample::millis)
                    .summaryStatistics();
            out.verbatim(
                    spikes.getCount() == 0
                            ? "No latency spike has been recorded. Check that latency-monitor-threshold is above 0.\n"
                            : String.format(
                                    Locale.ROOT,
                                    "%s: %d latency spikes (average %.0f ms). Worst all time event %d ms. SLOWLOG GET lists the slow commands.\n",
                                    EVENT,
                                    spikes.getCount(),
                                    spikes.getAverage(),
                                    monitor.longestMs()));
        });
    }

    private static void reset(Call call) {
        call.reply(out -> out.integer(
                selects(call, EVENT) && call.client().server().latency().clear()));
    }

    /** Whether the arguments have this name, or none. */
    private static boolean selects(Call call, String name) {
        return call.count() == 2
                || IntStream.range(2, call.count()).anyMatch(i -> call.args().is(i, name, 0));
    }

    private static void histogram(Call call) throws RespException {
        call.send(NodeReport.REQUESTS, call.gather(NodeReport.REQUESTS, (replies, out) -> {
            NodeReport node = new NodeReport(replies);
            NodeReport atReset = call.client().server().atReset();
            List<String> commands = node.commands().stream()
                    .filter(command ->
                            selects(call, command) && node.since(atReset, command, "calls") > 0)
                    .toList();
            out.map(commands.size());
            commands.forEach(command -> writeHistogram(command, node, atReset, out));
        }));
    }

    private static void writeHistogram(
            String command, NodeReport node, NodeReport atReset, RespWriter out) {
        Map<Long, Long> buckets = new TreeMap<>();
        for (String counter : node.countersOf(command)) {
            long count = node.since(atReset, command, counter);
            if (counter.startsWith(BUCKET_PREFIX) && count > 0) {
                buckets.put(Long.parseLong(counter.substring(BUCKET_PREFIX.length())), count);
            }
        }
        out.bulk(command);
        out.map(2);
        out.bulk("calls");
        out.integer(node.since(atReset, command, "calls"));
        out.bulk("histogram_usec");
        out.map(buckets.size());
        long sum = 0;
        for (Map.Entry<Long, Long> bucket : buckets.entrySet()) {
            sum += bucket.getValue();
            out.integer(bucket.getKey());
            out.integer(sum);
        }
    }

    private static Request.Builder slowlog() {
        return Request.builder(Verb.SLOWLOG).option(Option.PACKED);
    }

    private static void slowlogLength(Call call) {
        call.send(
                slowlog(),
                ReplyHandlers.single((reply, out) -> out.integer(reply.items().size())));
    }

    private static void slowlogGet(Call call) throws RespException {
        if (call.count() > 3) {
            throw RespException.wrongArity(call.args().name());
        }
        if (call.count() == 3 && (!WholeNumber.isNumber(call.bytes(2)) || call.integer(2) < -1)) {
            throw new RespException("ERR count should be greater than or equal to -1");
        }
        long count = call.count() == 2 ? SLOWLOG_DEFAULT_COUNT : call.integer(2);
        Request.Builder request = slowlog();
        call.send(
                count < 0 ? request : request.argument(Long.toString(Math.min(count, 999_999))),
                ReplyHandlers.single((reply, out) -> {
                    out.array(reply.items().size());
                    reply.items().forEach(entry -> writeSlowlogEntry(entry, out));
                }));
    }

    /** The fields are id, time, duration, command, client address and client name. */
    private static void writeSlowlogEntry(Item entry, RespWriter out) {
        long atMs = entry.longField("at-ms", 0);
        out.array(6);
        out.integer(entry.longField("id", atMs));
        out.integer(atMs / 1000);
        out.integer(entry.longField("took-us", 0));
        byte[] command = entry.block();
        if (command == null) {
            out.array(entry.words().size());
            entry.words().forEach(out::bulk);
        } else {
            out.raw(command, 0, command.length);
        }
        out.bulk(Objects.requireNonNullElse(entry.field("from"), ""));
        out.bulk(Objects.requireNonNullElse(entry.field("name"), ""));
    }
}
