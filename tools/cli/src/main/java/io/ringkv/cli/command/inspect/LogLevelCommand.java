package io.ringkv.cli.command.inspect;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.cluster.Servers;
import io.ringkv.cli.command.invocation.Bounds;
import io.ringkv.cli.command.invocation.FailureMessage;
import io.ringkv.cli.command.output.Report;
import io.ringkv.client.KvException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.util.ArrayList;
import java.util.List;

/** {@code kv log-level}: changes the servers' log level at runtime. */
@Command(
        name = "log-level",
        description = "Sets the log level of every server, or of one node, and shows the old "
                + "and the new level.",
        footer = {
            "",
            "It lasts until the server exits. Servers accept it from their own machine only.",
            "Example: kv log-level debug --logger io.ringkv.transport --node n2"
        })
public final class LogLevelCommand extends InspectCommand {
    @Parameters(
            paramLabel = "off|error|warn|info|debug|trace",
            description = "Events of this level and above are logged.")
    private Level level = Level.info;

    /** The levels, named as in the text protocol. */
    private enum Level {
        off,
        error,
        warn,
        info,
        debug,
        trace
    }

    @Option(
            names = "--logger",
            paramLabel = "NAME",
            description = "A package or class, or root (default: io.ringkv, all of RingKV).")
    private @Nullable String logger;

    @Option(
            names = "--node",
            paramLabel = "ID",
            description = "Only this node (default: every server).")
    private @Nullable String node;

    @Override
    public int inspect(ClusterClient cluster) {
        Bounds.text("--logger", logger, "[A-Za-z0-9_.$]+", "a package, a class, or root");
        Bounds.text("--node", node, "[A-Za-z0-9._-]{1,64}", "an id as kv nodes lists them");
        List<Servers.Server> servers = node == null
                ? Servers.all(cluster, options().servers())
                : List.of(Servers.node(cluster, node));
        Report report = new Report("servers", List.of("server", "logger", "old", "new"));
        List<KvException> failures = new ArrayList<>();
        for (Servers.Server server : servers) {
            try {
                Reply reply = cluster.sendChecked(request(), server.address());
                report.row(
                        server.name(),
                        Report.orDash(reply.field("logger")),
                        Report.orDash(reply.field("old")),
                        Report.orDash(reply.field("new")));
            } catch (KvException e) {
                if (e.errorClass() == ErrorClass.FATAL) {
                    // The request itself is invalid, so every server would refuse it.
                    throw e;
                }
                failures.add(e);
            }
        }
        String outcome = failures.size() == servers.size()
                ? "no level was changed"
                : "the other servers were updated";
        failures.forEach(e -> warn(FailureMessage.text(e, outcome)));
        if (failures.size() < servers.size()) {
            write(report);
        }
        return failures.isEmpty() ? ExitCode.OK : ExitCode.of(failures.get(failures.size() - 1));
    }

    private Request request() {
        Request.Builder request = Request.builder(Verb.LOG_LEVEL);
        if (logger != null) {
            request.argument(logger);
        }
        return request.argument(level.name()).build();
    }
}
