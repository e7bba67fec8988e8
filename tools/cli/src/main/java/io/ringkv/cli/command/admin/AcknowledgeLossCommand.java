package io.ringkv.cli.command.admin;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.CoordinatorStatus;
import io.ringkv.cli.command.cluster.InspectCommand;
import io.ringkv.cli.command.invocation.Confirmation;
import io.ringkv.cli.command.output.Report;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.util.List;
import java.util.Objects;

/** {@code kv acknowledge-loss}: clears the notice of a possible data loss, once an operator has read it. */
@Command(
        name = "acknowledge-loss",
        description =
                "Shows the possible data loss that status reports, and clears that notice. Nothing else changes.")
public final class AcknowledgeLossCommand extends InspectCommand {
    @Option(
            names = "--yes",
            description = "Skips the confirmation. Without a terminal there is none.")
    private boolean yes;

    @Override
    public int inspect(ClusterClient cluster) {
        CoordinatorStatus coordinator = CoordinatorStatus.fetch(cluster).requireCoordinator();
        List<Item> notes = coordinator.status().items().stream()
                .filter(item -> item.word(0).equals("NOTE") && item.field("epoch") != null)
                .toList();
        Report report = new Report("losses", List.of("epoch", "slots", "what"));
        for (Item note : notes) {
            confirm(note);
            String epoch = Objects.requireNonNull(note.field("epoch"));
            coordinator.sendChecked(
                    Request.builder(Verb.ACKNOWLEDGE_LOSS).argument(epoch).build());
            report.row(
                    Report.cell(epoch),
                    note.longField("slots", 0),
                    "acknowledged, and the notice is cleared: " + description(note));
        }
        write(notes.isEmpty() ? report.footer("no loss is reported") : report);
        return ExitCode.OK;
    }

    private void confirm(Item note) {
        if (!yes) {
            new Confirmation(options().context().prompter())
                    .promptIfInteractive(
                            "of " + note.longField("slots", 0) + " slots, in epoch "
                                    + note.field("epoch") + ": " + description(note)
                                    + ". This is the only notice of the loss, and it will be cleared",
                            "the notice was not cleared");
        }
    }

    /** Returns the note's text without its advice, which the user is already following. */
    private static String description(Item note) {
        String text = note.line().text();
        int adviceStart = text.indexOf(". Look at ");
        return adviceStart < 0 ? text : text.substring(0, adviceStart);
    }
}
