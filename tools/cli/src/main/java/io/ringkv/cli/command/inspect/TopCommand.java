package io.ringkv.cli.command.inspect;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.cluster.PendingMoves;
import io.ringkv.cli.command.cluster.Servers;
import io.ringkv.cli.command.invocation.Bounds;
import io.ringkv.cli.command.output.Output;
import io.ringkv.cli.command.output.OutputFormat;
import io.ringkv.cli.command.output.Report;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.util.List;
import java.util.concurrent.TimeUnit;

/** {@code kv top}: shows the live load of every node. */
@Command(
        name = "top",
        description = {
            "Shows live what each node does: operations/s, latencies, lagging replicas, moves.",
            "On a terminal until Ctrl-C; elsewhere once, or --count times."
        },
        footer = {
            "",
            "Latencies of the last 10 to 20 s, from request to reply at the receiving node.",
            "unacked: bytes that replicas have not acknowledged yet",
            "behind: replicas that are not in sync"
        })
public final class TopCommand extends InspectCommand {
    private static final String CLEAR_SCREEN = "\033[H\033[2J";
    private static final int COUNT_MAX = 1_000_000;
    private static final double SECOND = 1e9;

    private static final List<String> COLUMNS = List.of(
            "node",
            "writes/s",
            "reads/s",
            "forwarded/s",
            "applied/s",
            "p50-us",
            "p99-us",
            "max-us",
            "keys",
            "unacked",
            "behind");

    @Option(
            names = "--interval",
            paramLabel = "TIME",
            defaultValue = "1s",
            description = "Time between two updates: 500ms, 5s (default: 1s).")
    private String interval = "1s";

    @Option(names = "--count", paramLabel = "N", description = "Exit after this many updates.")
    private @Nullable Integer count;

    @Override
    public int inspect(ClusterClient cluster) {
        long pauseNanos = Bounds.duration("--interval", interval, "1s").toNanos();
        boolean live = options().context().stdoutIsTerminal() && format() == OutputFormat.table;
        int updateCount = updateCount(live);
        List<Servers.Server> nodes = Servers.nodes(cluster);
        Sample previous = Sample.take(cluster, nodes);
        for (int update = 0;
                update < updateCount && !Output.isBrokenPipe(options().streams().out());
                update++) {
            pause(pauseNanos);
            nodes = Servers.nodes(cluster);
            Sample current = Sample.take(cluster, nodes);
            if (live) {
                options().streams().out().print(CLEAR_SCREEN);
            }
            write(report(nodes, previous, current));
            if (live && update + 1 < updateCount) {
                options().streams().out().print("Ctrl-C exits\n");
                options().streams().out().flush();
            }
            previous = current;
        }
        return previous.nodes().size() == nodes.size() ? ExitCode.OK : ExitCode.CANNOT_CONNECT;
    }

    private int updateCount(boolean live) {
        if (count != null) {
            Bounds.number("--count", count, 1, COUNT_MAX);
            return count;
        }
        return live ? COUNT_MAX : 1;
    }

    private static void pause(long nanos) {
        try {
            TimeUnit.NANOSECONDS.sleep(nanos);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandException(ExitCode.INTERRUPTED, "interrupted");
        }
    }

    private static Report report(List<Servers.Server> nodes, Sample previous, Sample current) {
        Report report = new Report("nodes", COLUMNS);
        double seconds = (current.nanos() - previous.nanos()) / SECOND;
        long writes = 0;
        long reads = 0;
        for (Servers.Server server : nodes) {
            String node = server.name();
            if (!current.nodes().containsKey(node)) {
                report.row(node, "away", "-", "-", "-", "-", "-", "-", "-", "-", "-");
                continue;
            }
            report.row(
                    node,
                    rate(previous, current, node, "writes", seconds),
                    rate(previous, current, node, "reads", seconds),
                    rate(previous, current, node, "forwarded", seconds),
                    rate(previous, current, node, "records-applied", seconds),
                    current.count(node, "p50-us"),
                    current.count(node, "p99-us"),
                    current.count(node, "max-us"),
                    current.count(node, "keys-primary"),
                    current.count(node, "unacknowledged-bytes"),
                    current.count(node, "followers-out"));
            writes += rate(previous, current, node, "writes", seconds);
            reads += rate(previous, current, node, "reads", seconds);
        }
        report.field("health", current.health() == null ? "unknown" : current.health())
                .field("writes/s", writes)
                .field("reads/s", reads);
        return moves(report, previous, current, seconds);
    }

    /** Returns a counter's rate per second. The counters of a node that restarted between the samples start from 0. */
    private static long rate(
            Sample previous, Sample current, String node, String name, double seconds) {
        long previousCount = previous.count(node, name);
        long delta = current.count(node, name) - previousCount;
        return Math.round((delta < 0
                        ? current.count(node, name)
                        : previous.nodes().containsKey(node) ? delta : 0)
                / seconds);
    }

    private static Report moves(Report report, Sample previous, Sample current, double seconds) {
        PendingMoves pending = current.pendingMoves();
        PendingMoves pendingBefore = previous.pendingMoves();
        if (pending == null || pending.isEmpty()) {
            return report;
        }
        report.field("copies-to-move", pending.transfers()).field("bytes-to-move", pending.bytes());
        long done = pendingBefore == null ? 0 : pendingBefore.transfers() - pending.transfers();
        if (done <= 0) {
            return report.footer(pending.text());
        }
        long secondsLeft = Math.round(pending.transfers() * seconds / done);
        return report.field("seconds-to-move", secondsLeft)
                .footer(pending.text() + "; about " + secondsLeft + " s");
    }
}
