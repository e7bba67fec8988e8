package io.ringkv.cli.command.cluster;

import io.ringkv.cli.command.invocation.Subcommand;
import io.ringkv.cli.command.output.OutputFormat;
import io.ringkv.cli.command.output.Report;
import io.ringkv.cli.command.output.ReportWriter;
import io.ringkv.cli.command.output.TerminalWords;

/** A command that inspects the cluster and writes a {@link Report}. */
public abstract class InspectCommand extends Subcommand {
    public final void write(Report report) {
        Report shown = options().isForPerson() ? TerminalWords.applyTo(report) : report;
        new ReportWriter(options().streams().out()).write(shown, format());
    }

    public final OutputFormat format() {
        return options().output(OutputFormat.table);
    }

    public final void warn(String text) {
        options().printMessage(text);
    }

    /** Inspects the cluster, writes the result, and returns the exit code. */
    public abstract int inspect(ClusterClient cluster);

    @Override
    public Integer call() {
        try (ClusterClient cluster = ClusterClient.of(options())) {
            return inspect(cluster);
        }
    }
}
