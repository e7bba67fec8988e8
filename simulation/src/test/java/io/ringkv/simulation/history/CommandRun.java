package io.ringkv.simulation.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import picocli.CommandLine;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.function.Supplier;

/**
 * The result of a command that ran in this process.
 *
 * @param output its standard output and standard error together
 */
public record CommandRun(int exitCode, String output) {
    /** @param command creates a new command, because a command keeps the streams that it finds at its creation */
    public static CommandRun of(Supplier<CommandLine> command, List<String> words) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        PrintStream to = new PrintStream(output, true, UTF_8);
        PrintStream out = System.out;
        PrintStream err = System.err;
        System.setOut(to);
        System.setErr(to);
        try {
            int exitCode = command.get().execute(words.toArray(String[]::new));
            return new CommandRun(exitCode, output.toString(UTF_8));
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
    }
}
