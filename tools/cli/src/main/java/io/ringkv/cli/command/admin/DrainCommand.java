package io.ringkv.cli.command.admin;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.cluster.ProgressWaiter;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv drain}: moves a node's data to the others, so that the node can be stopped. */
@Command(
        name = "drain",
        description = {
            "Moves everything off a node, so that it can be stopped; waits until that is done.",
            "It stays a member until kv remove. Ctrl-C does not cancel the drain."
        },
        footer = {
            "",
            "Example: kv drain n2",
            "It waits as long as necessary; --timeout applies to each request.",
            "kv drain n2 --cancel cancels a drain or a removal; moved data comes back."
        })
public final class DrainCommand extends InspectCommand {
    @Parameters(paramLabel = "NODE", description = "The node's id; kv nodes lists them.")
    private String node = "";

    @Option(names = "--cancel", description = "Cancels the drain: the node stays. Does not wait.")
    private boolean cancel;

    @Mixin
    private final PlannedChange change = new PlannedChange();

    @Override
    public int inspect(ClusterClient cluster) {
        change.validate();
        if (!change.waits() && cancel) {
            throw CommandException.usage(
                    "--no-wait does nothing with --cancel, which does not wait; leave one of the"
                            + " two out");
        }
        Request.Builder request = change.addedTo(Request.builder(Verb.DRAIN).argument(node));
        NodeDrain drain = new NodeDrain(cluster, node);
        if (cancel) {
            request.option(io.ringkv.protocol.Option.CANCEL);
        }
        if (change.isPlan()) {
            write(drain.planned(request));
            return ExitCode.OK;
        }
        drain.begin(request.build());
        String hint = "; kv drain " + node + " waits for it, and with --cancel cancels it";
        NodeDrain.Snapshot snapshot = drain.poll();
        String message = cancel
                ? node
                        + " stays in the cluster, and its slots move back to it; see: kv rebalance status"
                : "the drain of " + node + " continues" + hint
                        + snapshot.pendingMoves().pausedNote();
        if (!cancel && change.waits()) {
            snapshot =
                    drain.await(new ProgressWaiter(options(), message), NodeDrain.Snapshot::empty);
            message = node + " holds nothing, and can be stopped now; "
                    + (snapshot.removed()
                            ? "it is out of the cluster already"
                            : "kv remove " + node + " takes it out of the cluster");
        }
        write(snapshot.report().footer(message));
        return ExitCode.OK;
    }
}
