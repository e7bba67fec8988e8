package io.ringkv.cli.command;

import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.cli.command.invocation.RunContext;
import io.ringkv.cli.command.invocation.Streams;
import io.ringkv.cli.command.line.Commands;
import io.ringkv.cli.command.line.LineOptions;
import io.ringkv.runtime.process.DnsCache;
import io.ringkv.runtime.process.Version;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;

import java.util.concurrent.Callable;

/**
 * The {@code kv} program and its table of subcommands. Without a subcommand it starts the shell, or runs lines from
 * stdin.
 */
@Command(
        name = "kv",
        customSynopsis = "kv [OPTIONS] [COMMAND]",
        optionListHeading = "%nOptions:%n",
        description = "Stores, reads and inspects keys of a RingKV cluster.",
        mixinStandardHelpOptions = true,
        versionProvider = Version.class,
        footer = {
            "",
            "Servers and other programs, each with its own --help:",
            "  server         Runs a coordinator and a node in one process.",
            "  coordinator    Keeps the list of members, and assigns slots to nodes.",
            "  node           Stores data and serves it.",
            "  grpc           Serves the keys of a cluster over gRPC.",
            "  sim            Simulates a cluster with faults, from a seed.",
            "  migrate-store  Changes the storage engine of a stopped node.",
            "  train          Creates a cache that shortens the warm-up of servers.",
            "  check-history  Checks whether a history of operations is linearizable.",
            "",
            "Without a command: starts a shell on a terminal, else runs each line of stdin.",
            "Exit codes: 0 ok; 1 not found, or the condition did not hold; 2 usage;",
            "  3 cannot connect; 4 rejected; 5 outcome unknown; 6 not allowed; 7 busy;",
            "  8 not possible now; 9 a check found problems; 130 interrupted."
        })
public final class Kv extends CommonOptions implements Callable<Integer> {
    private static final Commands COMMANDS = new KvCommands();

    @Mixin
    private final LineOptions lines = new LineOptions();

    Kv(Streams streams, RunContext context) {
        super(streams, context);
    }

    public static void main(String[] args) {
        DnsCache.shorten();
        int exitCode = run(Streams.ofProcess(), args);
        System.exit(exitCode);
    }

    /** Returns all commands and their options, without the server programs. */
    public static CommandSpec spec() {
        Streams streams = Streams.ofProcess();
        return COMMANDS.commandLine(streams, RunContext.standalone(streams)).getCommandSpec();
    }

    /** Runs one command. Returns the exit code. */
    public static int run(Streams streams, String... args) {
        return COMMANDS.run(streams, RunContext.standalone(streams), args);
    }

    LineOptions lines() {
        return lines;
    }

    @Override
    public Integer call() {
        return lines.run(this, COMMANDS);
    }

    /** {@code kv shell}. */
    int shell() {
        return lines.runInput(this, COMMANDS);
    }
}
