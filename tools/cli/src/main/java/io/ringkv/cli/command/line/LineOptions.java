package io.ringkv.cli.command.line;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.cli.command.output.OutputFormat;
import io.ringkv.options.CommandException;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.nio.charset.StandardCharsets;

/**
 * The options of {@code kv} without a subcommand. It then runs one line, the lines from stdin, or the interactive
 * shell.
 */
public final class LineOptions {
    public static final String LINE = "--command";
    public static final String ON_ERROR = "--on-error";

    @Option(
            names = LINE,
            paramLabel = "LINE",
            description = "Runs one line, as the shell does: kv --command \"PUT k v\".")
    private @Nullable String line;

    @Option(
            names = ON_ERROR,
            paramLabel = "stop|continue",
            defaultValue = "continue",
            description = "With lines from stdin, what to do after a line has failed.")
    private OnError onError = OnError.CONTINUE;

    private enum OnError {
        STOP,
        CONTINUE
    }

    public void validate() {
        if (line != null && line.isBlank()) {
            throw CommandException.usage(
                    LINE + " is empty, so there is nothing to send; write " + LINE + "='PUT k v'");
        }
    }

    /** Runs the line of {@code --command}, or else {@link #runInput}. Returns the exit code. */
    public int run(CommonOptions options, Commands commands) {
        if (line == null) {
            return runInput(options, commands);
        }
        try (ClusterClient cluster = ClusterClient.of(options)) {
            byte[] bytes = (line + "\n").getBytes(StandardCharsets.UTF_8);
            return new LineRunner(
                            cluster,
                            options.streams(),
                            options.output(OutputFormat.table),
                            LineSource.ofCommandOption(options),
                            commands)
                    .run(bytes);
        }
    }

    /** Runs the shell if stdin is a terminal, and otherwise the lines from stdin. */
    public int runInput(CommonOptions options, Commands commands) {
        if (options.streams().terminal()) {
            return ShellSession.run(options, commands);
        }
        try (ClusterClient cluster = ClusterClient.of(options)) {
            LineRunner runner = new LineRunner(
                    cluster,
                    options.streams(),
                    options.output(OutputFormat.table),
                    LineSource.ofStdin(options),
                    commands);
            return new PipedLines(runner, onError == OnError.STOP)
                    .run(options.streams().in());
        }
    }
}
