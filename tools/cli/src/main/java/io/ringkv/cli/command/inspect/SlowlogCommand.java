package io.ringkv.cli.command.inspect;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.cluster.Servers;
import io.ringkv.cli.command.invocation.Bounds;
import io.ringkv.cli.command.invocation.FailureMessage;
import io.ringkv.cli.command.output.Report;
import io.ringkv.client.KvException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** {@code kv slowlog}: lists the recent slow requests of all servers, newest first. */
@Command(
        name = "slowlog",
        description = "Lists the last slow requests of every server, the newest first.",
        footer = {
            "",
            "Each server's option --slow-after sets the threshold (default: 100ms).",
            "A forwarded script or traced request appears at both servers."
        })
public final class SlowlogCommand extends InspectCommand {
    /** More entries than any cluster retains. */
    private static final int COUNT_MAX = 1_000_000;

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /** One slow request. The sort order is approximate, because the servers' clocks may differ. */
    private record Entry(String server, Item item) {
        long atMillis() {
            return item.longField("at-ms", 0);
        }

        void writeTo(Report report) {
            report.row(
                    TIME.format(Instant.ofEpochMilli(atMillis())),
                    server,
                    item.word(0),
                    item.word(1).isEmpty() ? "-" : item.word(1),
                    BigDecimal.valueOf(item.longField("took-us", 0), 3),
                    Report.orDash(item.field("status")),
                    Report.orDash(item.field("from")),
                    item.field("forwarded") == null ? "no" : "yes",
                    Report.orDash(item.field("trace")));
        }
    }

    @Option(
            names = "--count",
            paramLabel = "N",
            defaultValue = "20",
            description = "How many to list (default: 20); a server remembers the last 128.")
    private int count = 20;

    @Override
    public int inspect(ClusterClient cluster) {
        Bounds.number("--count", count, 1, COUNT_MAX);
        List<Servers.Server> servers = Servers.all(cluster, options().servers());
        List<Entry> entries = new ArrayList<>();
        int answered = 0;
        for (Servers.Server server : servers) {
            try {
                Request request = Request.builder(Verb.SLOWLOG)
                        .argument(Integer.toString(count))
                        .build();
                Reply reply = cluster.sendChecked(request, server.address());
                reply.items().forEach(item -> entries.add(new Entry(server.name(), item)));
                answered++;
            } catch (KvException e) {
                warn(FailureMessage.text(e, "the other servers are shown"));
            }
        }
        write(report(entries, answered));
        return answered == servers.size() ? ExitCode.OK : ExitCode.CANNOT_CONNECT;
    }

    private Report report(List<Entry> entries, int answered) {
        Report report = new Report(
                "requests",
                List.of(
                        "at",
                        "server",
                        "verb",
                        "key",
                        "took-ms",
                        "status",
                        "from",
                        "forwarded",
                        "trace"));
        report.field("servers", answered);
        entries.stream()
                .sorted(Comparator.comparingLong(Entry::atMillis).reversed())
                .limit(count)
                .forEach(entry -> entry.writeTo(report));
        return entries.isEmpty() ? report.footer("no request was slow") : report;
    }
}
