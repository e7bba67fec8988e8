package io.ringkv.cli.command.admin;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.ConfirmedChange;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.cluster.PendingMoves;
import io.ringkv.cli.command.cluster.ProgressWaiter;
import io.ringkv.cli.command.invocation.Confirmation;
import io.ringkv.cli.command.invocation.Prompter;
import io.ringkv.cli.command.output.Report;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Member;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code kv remove}: permanently removes a node from the cluster, once its data has moved. */
@Command(
        name = "remove",
        description = {
            "Moves everything off a node, then removes it permanently; waits until that is done.",
            "A node may be down: its data then comes from other replicas.",
            "Ctrl-C does not cancel the removal.",
            "--force: the node is permanently lost; slots without a majority keep what is left."
        },
        footer = {
            "",
            "Example: kv remove n2",
            "It waits as long as necessary; --timeout applies to each request.",
            "Until the node is REMOVED, kv drain n2 --cancel cancels the removal."
        })
public final class RemoveCommand extends InspectCommand {
    private static final String STILL_COORDINATOR =
            " is no longer a node, but still a coordinator: keep its process and its files "
                    + "until you have removed that too; see: kv coordinators remove";

    @Parameters(paramLabel = "NODE", description = "The node's id; kv nodes lists them.")
    private String node = "";

    @Option(
            names = "--yes",
            description = "Skips the confirmation. Without a terminal there is none.")
    private boolean yes;

    @Option(
            names = "--force",
            description =
                    "For a DOWN node that is permanently lost, with its disk; shows what may be "
                            + "lost, and asks.")
    private boolean force;

    @Option(
            names = "--losing",
            paramLabel = "SLOTS",
            description = "Confirms --force without a prompt: the number of slots that may "
                    + "lose writes.")
    private @Nullable String losing;

    @Mixin
    private final PlannedChange change = new PlannedChange();

    /** Asks for confirmation before a removal. Used for both the command and the protocol verb. */
    public static void confirm(Prompter prompter, String node, boolean byForce) {
        new Confirmation(prompter)
                .promptIfInteractive(
                        byForce
                                ? node + " and its disk are permanently abandoned, and slots that "
                                        + "thereby lost their majority continue with the remaining data"
                                : "all data of " + node + " moves to the other nodes, and "
                                        + "then the node leaves the cluster",
                        "nothing was changed");
    }

    @Override
    public int inspect(ClusterClient cluster) {
        change.validate();
        validateLosing();
        // A malformed request is refused before the user is asked.
        Request.Builder request = request();
        NodeDrain drain = new NodeDrain(cluster, node);
        if (change.isPlan()) {
            write(force ? forcedPlan(drain) : drain.planned(request));
            return ExitCode.OK;
        }
        String message = "the removal of " + node + " continues; kv remove " + node
                + " waits for it, kv drain " + node + " --cancel cancels it";
        long blockedSlots = 0;
        if (force) {
            blockedSlots = startForced(drain).blockedSlots();
            message = blockedSlots == 0
                    ? message
                    : SlotsAtRisk.blocked(blockedSlots) + ". Then " + message;
        } else {
            drain.begin(confirmedRequest(cluster.view().member(node)));
        }
        NodeDrain.Snapshot snapshot = drain.poll();
        if (change.waits() && blockedSlots == 0) {
            snapshot = drain.await(
                    new ProgressWaiter(options(), message), NodeDrain.Snapshot::removed);
        }
        message += snapshot.pendingMoves().pausedNote();
        if (snapshot.removed()) {
            message = isCoordinator(cluster) ? node + STILL_COORDINATOR : removedMessage();
        }
        write(snapshot.report().footer(message));
        return ExitCode.OK;
    }

    private String removedMessage() {
        return force
                ? node + " is out of the cluster, and can join again only with an empty data "
                        + "directory"
                : node + " is out of the cluster; its process can be stopped, and its files"
                        + " are not needed any more";
    }

    /** In {@code kv server}, both roles have the same id. */
    private boolean isCoordinator(ClusterClient cluster) {
        return cluster.sendChecked(Request.of(Verb.LIST_COORDINATORS)).items().stream()
                .anyMatch(item -> item.word(1).equals(node));
    }

    private void validateLosing() {
        if (losing != null && (!force || change.isPlan())) {
            throw CommandException.usage(
                    "--losing goes with --force, and not with --plan, which loses nothing; leave it"
                            + " out");
        }
        if (losing != null && !losing.matches("[0-9]{1,5}")) {
            throw CommandException.usage(
                    "--losing '" + losing + "' is not a number of slots; kv remove " + node
                            + " --force --plan says how many may lose writes");
        }
    }

    private Request.Builder request() {
        return change.addedTo(Request.builder(Verb.REMOVE_NODE).argument(node));
    }

    private Request confirmedRequest(@Nullable Member member) {
        if (!yes) {
            confirm(options().context().prompter(), node, false);
        }
        Request.Builder request = request();
        return member == null || member.dataId().isEmpty()
                ? request.build()
                : request.option(io.ringkv.protocol.Option.DATA_ID, member.dataId())
                        .build();
    }

    private Request.Builder forcedRequest(long epoch) {
        return request().option(io.ringkv.protocol.Option.FORCE, epoch);
    }

    private Report forcedPlan(NodeDrain drain) {
        Reply plan = drain.plan(forcedRequest(0));
        Report report = MovesReport.of(new PendingMoves(plan), -1);
        SlotsAtRisk.of(plan).addedTo(report);
        return report;
    }

    /** Shows which slots may lose writes, makes the user type their number, and starts the forced removal. */
    private SlotsAtRisk startForced(NodeDrain drain) {
        return ConfirmedChange.confirmAndApply(
                () -> SlotsAtRisk.of(drain.plan(forcedRequest(0))),
                SlotsAtRisk::isSameAs,
                this::confirmLoss,
                risk -> {
                    drain.begin(forcedRequest(risk.epoch()).build());
                    return risk;
                });
    }

    private void confirmLoss(SlotsAtRisk risk) {
        if (!risk.isNone()) {
            new Confirmation(options().context().prompter())
                    .requireTyped(
                            losing,
                            "--losing",
                            Long.toString(risk.slots()),
                            risk.warning(node),
                            "nothing was changed");
        } else if (!yes) {
            confirm(options().context().prompter(), node, true);
        }
    }
}
