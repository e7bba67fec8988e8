package io.ringkv.client.command.admin;

import io.ringkv.client.command.cluster.Cluster;
import io.ringkv.client.command.cluster.CoordinatorStatus;
import io.ringkv.client.command.cluster.InspectCommand;
import io.ringkv.client.command.cluster.MovesLeft;
import io.ringkv.client.command.cluster.Waiting;
import io.ringkv.client.command.invocation.CommandException;
import io.ringkv.client.command.invocation.ExitCode;
import io.ringkv.client.command.output.Report;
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
    public int inspect(Cluster cluster) {
        change.refuseIdle();
        if (replicas < 1 || replicas > REPLICAS_MAX) {
            throw new CommandException(
                    ExitCode.USAGE,
                    "'" + replicas + "' is not a number of replicas from 1 to " + REPLICAS_MAX
                            + ", each on a node of its own; write: kv set-replicas 3");
        }
        Request.Builder request = change.addedTo(
                Request.builder(Verb.SET_REPLICAS).argument(Integer.toString(replicas)));
        if (change.isPlan()) {
            write(MovesReport.planned(cluster, request));
            return ExitCode.OK;
        }
        CoordinatorStatus word = CoordinatorStatus.ask(cluster).ofCoordinator();
        word.demand(cluster, request.build());
        String then = "the change goes on until the cluster keeps " + replicas
                + " replicas of each key; kv rebalance status shows the progress";
        MovesLeft left = MovesLeft.ask(cluster, word);
        if (change.waits()) {
            left = new Waiting(options(), then)
                    .until(() -> MovesLeft.ask(cluster, word), MovesLeft::nothing);
            long kept = CoordinatorStatus.ask(cluster).status().longField("replicas", replicas);
            if (kept != replicas) {
                throw new CommandException(
                        ExitCode.NOT_FOUND,
                        "another command has set " + kept
                                + " replicas of each key meanwhile; see: kv status");
            }
            then = "the cluster keeps " + replicas + " replicas of each key";
        }
        then += left.still();
        write(new Report("replicas", List.of("replicas", "copies-to-move", "bytes"))
                .row(replicas, left.copies(), left.bytes())
                .draw(then));
        return ExitCode.OK;
    }
}
