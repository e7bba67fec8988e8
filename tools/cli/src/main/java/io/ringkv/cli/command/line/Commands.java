package io.ringkv.cli.command.line;

import io.ringkv.cli.command.invocation.RunContext;
import io.ringkv.cli.command.invocation.Streams;

import picocli.CommandLine;

import java.util.Map;

/** Gives input lines access to the subcommands of {@code kv}. */
public interface Commands {
    /** Returns the class of each command by name. */
    Map<String, Class<?>> byName();

    /** Whether the command operates on keys, and so accepts a database option. */
    boolean acceptsDatabase(String command);

    /** Parses and runs a command. Returns the exit code. */
    int run(Streams streams, RunContext context, String... args);

    /** Returns a parser that can be reused for several commands. */
    CommandLine commandLine(Streams streams, RunContext context, String... args);
}
