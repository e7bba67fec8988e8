package io.ringkv.cli.command.check;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.cluster.ProgressWaiter;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.util.List;

/** {@code kv repair}: shows the nodes' scrubs (sweeps, in the output), or starts a full-speed scrub. */
@Command(
        name = "repair",
        description = {
            "Shows or starts scrubs (sweeps, in the output), in which nodes compare their slots with all replicas.",
            "Scrubs also run slowly in the background. A replica that differs gets a full sync."
        },
        footer = {
            "",
            "  status  shows each node's scrub, and what the last one found",
            "  start   scrubs each node at full speed; refused while a manual scrub runs",
            "",
            "The read-... counts cover replicas compared after reads with --level all,",
            "over all nodes, each since its start.",
            "",
            "Example: kv repair start --wait",
            "kv verify starts scrubs, waits for them, and checks their results."
        })
public final class RepairCommand extends InspectCommand {
    /** The actions, named as in the text protocol. */
    private enum Action {
        status,
        start
    }

    @Parameters(paramLabel = "status|start", description = "What to show, or to do.")
    private Action action = Action.status;

    @Option(
            names = "--wait",
            description = "With start: wait until all scrubs have ended, including earlier ones.")
    private boolean wait;

    @Override
    public int inspect(ClusterClient cluster) {
        if (wait && action == Action.status) {
            throw CommandException.usage(
                    "--wait goes with start, and does nothing for status; leave one of the two out");
        }
        ClusterScrub scrubs = new ClusterScrub(cluster);
        List<String> refused = List.of();
        if (action == Action.status) {
            scrubs.poll();
        } else {
            refused = scrubs.start();
        }
        if (wait) {
            scrubs.joinRunning();
            scrubs = new ProgressWaiter(
                            options(), "the scrubs continue; kv repair status shows their progress")
                    .until(scrubs::advance, ClusterScrub::finished);
        } else {
            refused.forEach(this::warn);
        }
        scrubs.unreachable().forEach(this::warn);
        write(scrubs.report()
                .field("read-match", scrubs.total("read-match"))
                .field("read-repaired", scrubs.total("read-repaired"))
                .field("read-not-comparable", scrubs.total("read-not-comparable")));
        if (!scrubs.unreachable().isEmpty()) {
            return ExitCode.CANNOT_CONNECT;
        }
        return refused.isEmpty() || wait ? ExitCode.OK : ExitCode.REJECTED;
    }
}
