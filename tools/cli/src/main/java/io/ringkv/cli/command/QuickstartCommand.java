package io.ringkv.cli.command;

import io.ringkv.cli.command.cluster.ServerCache;
import io.ringkv.cli.command.invocation.Bounds;
import io.ringkv.cli.command.invocation.Confirmation;
import io.ringkv.cli.command.invocation.Prompter;
import io.ringkv.cli.command.invocation.Streams;
import io.ringkv.cli.command.invocation.Subcommand;
import io.ringkv.cli.command.output.OutputFormat;
import io.ringkv.cli.quickstart.LocalStatus;
import io.ringkv.cli.quickstart.Quickstart;
import io.ringkv.options.CommandException;
import io.ringkv.protocol.view.Address;
import io.ringkv.runtime.process.FileProblem;
import io.ringkv.runtime.process.OptionValue;
import io.ringkv.runtime.process.Problems;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/** {@code kv quickstart}: runs a cluster on this machine, without prompts. */
@Command(
        name = "quickstart",
        description =
                "Starts a cluster on this machine, and shows that a write survives a node failure.",
        footer = {
            "",
            "start    Starts the servers in the background.",
            "demo     Writes a key, kills a node, reads, writes, and restarts the node.",
            "status   Shows the cluster's health and each server; also with --output.",
            "stop     Stops the servers; their data stays.",
            "clean    Removes the data of a stopped cluster."
        })
final class QuickstartCommand extends Subcommand {
    enum Action {
        start,
        demo,
        stop,
        status,
        clean
    }

    @Parameters(
            arity = "0..1",
            paramLabel = "start|demo|stop|status|clean",
            description = "What to do (default: start, then demo).")
    private @Nullable Action action;

    @Option(names = "--nodes", paramLabel = "N", description = "Storage nodes (default: 3).")
    private @Nullable Integer nodes;

    @Option(
            names = "--coordinators",
            paramLabel = "N",
            description = "Coordinators (default: 1); three survive the loss of one.")
    private @Nullable Integer coordinators;

    @Option(
            names = "--servers",
            paramLabel = "N",
            description =
                    "Instead of --nodes and --coordinators: servers with both roles in one process.")
    private @Nullable Integer servers;

    @Option(
            names = "--base-port",
            paramLabel = "PORT",
            description = "Port of the first coordinator or server; the others take the next free "
                    + "ports (default: 5000).")
    private @Nullable Integer basePort;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Data, logs and process ids (default: ./ringkv-data).")
    private Path dir = Path.of("ringkv-data");

    @Option(
            names = "--yes",
            description = "With clean: remove without asking. A script is never asked.")
    private boolean yes;

    @Override
    public Integer call() throws IOException {
        try {
            return act();
        } catch (FileSystemException e) {
            // Java reports a directory that cannot be created as missing.
            String why = e instanceof NoSuchFileException
                    ? "the file system does not allow creating it"
                    : FileProblem.why(e);
            throw CommandException.usage("cannot store the cluster's files in " + dir + ": " + why
                    + " (" + e.getFile() + "); give another directory with --dir");
        }
    }

    private int act() throws IOException {
        Bounds.number("--nodes", wantedNodes(), 1, Quickstart.NODES_MAX);
        Bounds.number("--coordinators", wantedCoordinators(), 1, Quickstart.COORDINATORS_MAX);
        Bounds.number("--servers", servers == null ? 3 : servers, 1, Quickstart.COORDINATORS_MAX);
        Bounds.number("--base-port", firstPort(), 1, 65_000);
        Bounds.text("--dir", dir.toString(), "(?s).+", "a directory, such as ./ringkv-data");
        rejectInapplicableOptions();
        parseDir();
        if (Files.exists(dir) && !Files.isDirectory(dir)) {
            throw CommandException.usage("--dir=" + dir
                    + " is a file; give a directory; start creates it if it is missing");
        }
        Streams streams = options().streams();
        Quickstart quickstart = new Quickstart(dir, streams.out());
        if (action == null) {
            int startExitCode = start(quickstart);
            return startExitCode == 0 ? quickstart.demo() : startExitCode;
        }
        return switch (action) {
            case start -> start(quickstart);
            case demo -> quickstart.demo();
            case stop -> quickstart.stop();
            case status -> status(quickstart);
            case clean -> clean(quickstart, streams);
        };
    }

    /**
     * Parses --dir by the same rules as a server's --data-dir. If the two resolved differently, the cluster would start
     * empty.
     */
    private void parseDir() {
        Problems problems = new Problems();
        dir = Path.of(OptionValue.read("--dir", dir.toString(), problems));
        if (!problems.isEmpty()) {
            throw CommandException.usage(problems.all().get(0));
        }
    }

    /** Rejects options that belong to another action and would be ignored. */
    private void rejectInapplicableOptions() {
        boolean starts = action == null || action == Action.start;
        if (nodes != null && !starts) {
            throw ignored("--nodes", "start");
        }
        if (coordinators != null && !starts) {
            throw ignored("--coordinators", "start");
        }
        if (servers != null && !starts) {
            throw ignored("--servers", "start");
        }
        if (servers != null && (nodes != null || coordinators != null)) {
            throw CommandException.usage(
                    "--servers cannot be combined with --nodes or --coordinators, because each "
                            + "server has both roles; leave one of them out");
        }
        if (basePort != null && !starts) {
            throw ignored("--base-port", "start");
        }
        if (yes && action != Action.clean) {
            throw ignored("--yes", "clean");
        }
    }

    private CommandException ignored(String option, String requiredAction) {
        return CommandException.usage(
                option + " goes with " + requiredAction + ", and does nothing "
                        + (action == null ? "without it" : "for " + action)
                        + "; leave one of the two out");
    }

    private int firstPort() {
        return basePort == null ? Address.FIRST_PORT : basePort;
    }

    private int wantedNodes() {
        return nodes == null ? 3 : nodes;
    }

    private int wantedCoordinators() {
        return coordinators == null ? 1 : coordinators;
    }

    private int start(Quickstart quickstart) throws IOException {
        Quickstart.Counts existing = quickstart.counts();
        int existingServers = existing.servers();
        rejectIfConflicting(
                servers != null && existing.nodes() > 0 && existingServers != servers,
                "has " + count(existingServers, "server") + " with both roles",
                "--servers");
        // Start skips ports that are taken. A cluster at a later port may therefore match the given
        // one.
        rejectIfConflicting(
                basePort != null && existing.port() > 0 && existing.port() < basePort,
                "begins at port " + existing.port(),
                "--base-port");
        if (servers != null) {
            return quickstart.start(servers, firstPort());
        }
        int existingCoordinators = existing.coordinators();
        rejectIfConflicting(
                coordinators != null
                        && existingCoordinators > 0
                        && existingCoordinators != wantedCoordinators(),
                "has " + count(existingCoordinators, "coordinator"),
                "--coordinators");
        int existingNodes = existing.nodes();
        rejectIfConflicting(
                nodes != null && existingNodes > 0 && existingNodes != wantedNodes(),
                "has " + count(existingNodes, "node"),
                "--nodes");
        return quickstart.start(wantedCoordinators(), wantedNodes(), firstPort());
    }

    private static String count(int number, String thing) {
        return number == 1 ? "one " + thing : number + " " + thing + "s";
    }

    /** Rejects an option that conflicts with the existing cluster. */
    private void rejectIfConflicting(boolean differs, String existing, String option) {
        if (differs) {
            throw CommandException.usage(
                    "the cluster in " + dir + " " + existing + ", and " + option
                            + " is for a new one; leave it out, or give a new cluster its own --dir");
        }
    }

    private int status(Quickstart quickstart) throws IOException {
        LocalStatus status = quickstart.status();
        new LocalStatusWriter(options().streams().out())
                .write(status, options().output(OutputFormat.table));
        return status.health().exitCode();
    }

    private int clean(Quickstart quickstart, Streams streams) throws IOException {
        if (quickstart.wasEverStarted() && !quickstart.isRunning()) {
            new Confirmation(Prompter.at(streams))
                    .require(
                            yes || !streams.terminal(),
                            "clean removes all data of the cluster in " + dir.toAbsolutePath(),
                            "nothing was removed");
        }
        List<Address> addresses = quickstart.addresses();
        int exitCode = quickstart.clean();
        if (exitCode == 0) {
            ServerCache.of(streams.env()).forget(addresses);
        }
        return exitCode;
    }
}
