package io.ringkv.cli.command.cluster;

import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.cli.command.output.OutputFormat;
import io.ringkv.cli.command.output.Report;
import io.ringkv.cli.command.output.ReportWriter;
import io.ringkv.cli.command.output.TerminalWords;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

import java.util.Objects;
import java.util.concurrent.Callable;

/** A command that inspects the cluster and writes a {@link Report}. */
@Command(mixinStandardHelpOptions = true)
public abstract class InspectCommand implements Callable<Integer> {
    @ParentCommand
    private @Nullable CommonOptions options;

    public final CommonOptions options() {
        return Objects.requireNonNull(options);
    }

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
