package io.ringkv.cli.command.admin;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.CoordinatorStatus;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.cluster.PendingMoves;
import io.ringkv.cli.command.cluster.ProgressWaiter;
import io.ringkv.cli.command.output.Report;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.util.List;

/** {@code kv set-replicas}: sets the replication factor. */
@Command(
        name = "set-replicas",
        description = {
            "Sets the number of replicas of each key, 1 to 7, and waits for the moves.",
            "Each replica needs its own node. Ctrl-C does not cancel the change."
        },
        footer = {
            "",
            "Example: kv set-replicas 3",
            "It waits as long as necessary; --timeout applies to each request."
        })
public final class SetReplicasCommand extends InspectCommand {
    private static final int REPLICAS_MAX = 7;

    @Parameters(paramLabel = "N", description = "Replicas of each key.")
    private int replicas;

    @Mixin
    private final PlannedChange change = new PlannedChange();

    @Override
    public int inspect(ClusterClient cluster) {
        change.validate();
        if (replicas < 1 || replicas > REPLICAS_MAX) {
            throw CommandException.usage("'" + replicas + "' is not a number of replicas from 1 to "
                    + REPLICAS_MAX + ", each on a node of its own; write: kv set-replicas 3");
        }
        Request.Builder request = change.addedTo(
                Request.builder(Verb.SET_REPLICAS).argument(Integer.toString(replicas)));
        CoordinatorStatus coordinator = CoordinatorStatus.fetch(cluster).requireCoordinator();
        if (change.isPlan()) {
            write(MovesReport.planned(coordinator, request));
            return ExitCode.OK;
        }
        coordinator.sendChecked(request.build());
        String message = "the change continues until the cluster keeps " + replicas
                + " replicas of each key; kv rebalance status shows the progress";
        PendingMoves moves = PendingMoves.fetch(coordinator);
        if (change.waits()) {
            moves = new ProgressWaiter(options(), message)
                    .until(() -> PendingMoves.fetch(coordinator), PendingMoves::isEmpty);
            long current =
                    CoordinatorStatus.fetch(cluster).status().longField("replicas", replicas);
            if (current != replicas) {
                throw new CommandException(
                        ExitCode.NOT_FOUND,
                        "another command has set " + current
                                + " replicas of each key meanwhile; see: kv status");
            }
            message = "the cluster keeps " + replicas + " replicas of each key";
        }
        message += moves.pausedNote();
        write(new Report("replicas", List.of("replicas", "copies-to-move", "bytes"))
                .row(replicas, moves.transfers(), moves.bytes())
                .footer(message));
        return ExitCode.OK;
    }
}
