package io.ringkv.cli.command.admin;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.ConfirmedChange;
import io.ringkv.cli.command.cluster.CoordinatorStatus;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.invocation.Confirmation;
import io.ringkv.cli.command.output.Report;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.util.List;

/** {@code kv accept-loss}: stops waiting for stores that an operator declares lost. */
@Command(
        name = "accept-loss",
        description = {
            "Lets slots that permanently lost a majority of their stores continue with the rest.",
            "Writes that only the lost stores had are gone. Slots with a majority do not change,",
            "but a cross-slot transaction that was in flight may be left half applied."
        },
        footer = {
            "",
            "Before: start every node, with an empty directory if its disk is lost,",
            "and check kv status.",
            "After: kv status reports the possible loss until kv acknowledge-loss."
        })
public final class AcceptLossCommand extends InspectCommand {
    @Option(names = "--yes", description = "Skips the confirmation.")
    private boolean yes;

    @Override
    public int inspect(ClusterClient cluster) {
        Report report = new Report("losses", List.of("epoch", "slots", "what"));
        Loss first = Loss.read(cluster);
        if (first.slots() == 0) {
            write(report.footer("no slot has lost a majority of its stores"));
            return ExitCode.OK;
        }
        write(ConfirmedChange.confirmAndApply(
                () -> Loss.read(cluster),
                Loss::isSameAs,
                this::confirm,
                loss -> report.row(
                        loss.coordinator().status().longField("epoch", 0),
                        loss.accept().longField("slots", 0),
                        "accepted: these slots continue with the remaining stores")));
        return ExitCode.OK;
    }

    /** No prompt if the loss no longer exists; the coordinator reports that. */
    private void confirm(Loss loss) {
        if (loss.slots() == 0) {
            return;
        }
        new Confirmation(options().context().prompter())
                .require(
                        yes,
                        loss.description() + ": " + loss.slots()
                                + " slots continue with the remaining stores; writes that only the "
                                + "lost stores had are gone, and recent cross-slot transactions may be left half applied",
                        "nothing was changed");
    }

    /**
     * A lost majority, as a coordinator reports it.
     *
     * @param description describes the lost stores; empty if none are missing
     */
    private record Loss(CoordinatorStatus coordinator, String description, long slots) {
        static Loss read(ClusterClient cluster) {
            CoordinatorStatus coordinator = CoordinatorStatus.fetch(cluster).requireCoordinator();
            return coordinator.status().items().stream()
                    .filter(item -> "accept-loss".equals(item.field("next")))
                    .findFirst()
                    .map(item ->
                            new Loss(coordinator, item.line().text(), item.longField("slots", 0)))
                    .orElse(new Loss(coordinator, "", 0));
        }

        boolean isSameAs(Loss other) {
            return description.equals(other.description) && slots == other.slots;
        }

        Reply accept() {
            return coordinator.sendChecked(Request.builder(Verb.ACCEPT_LOSS)
                    .argument(String.valueOf(coordinator.status().field("epoch")))
                    .build());
        }
    }
}
