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
 * @param said its standard output and standard error together
 */
public record Ran(int exitCode, String said) {
    /** @param command creates a new command, because a command keeps the streams that it finds at its creation */
    public static Ran of(Supplier<CommandLine> command, List<String> words) {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream to = new PrintStream(said, true, UTF_8);
        PrintStream out = System.out;
        PrintStream err = System.err;
        System.setOut(to);
        System.setErr(to);
        try {
            int exitCode = command.get().execute(words.toArray(String[]::new));
            return new Ran(exitCode, said.toString(UTF_8));
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
    }
}
