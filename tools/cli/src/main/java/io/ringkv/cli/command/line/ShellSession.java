package io.ringkv.cli.command.line;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.CoordinatorStatus;
import io.ringkv.cli.command.help.CompletionTable;
import io.ringkv.cli.command.help.Help;
import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.cli.command.invocation.FailureMessage;
import io.ringkv.cli.command.invocation.Prompter;
import io.ringkv.cli.command.invocation.RunContext;
import io.ringkv.cli.command.invocation.Streams;
import io.ringkv.cli.command.keys.MessageFeed;
import io.ringkv.cli.command.output.OutputFormat;
import io.ringkv.cli.shell.HealthPrompt;
import io.ringkv.cli.shell.LineOutput;
import io.ringkv.cli.shell.PipedLine;
import io.ringkv.cli.shell.Screen;
import io.ringkv.cli.shell.Shell;
import io.ringkv.cli.shell.Vocabulary;
import io.ringkv.client.KvException;
import io.ringkv.client.core.Health;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Model.CommandSpec;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** One session of the interactive shell: its line runner, its prompt, and one connection to the cluster. */
final class ShellSession implements Shell.Handler, AutoCloseable {
    /** A longer wait would make the shell slow to start. */
    private static final Duration DISCOVERY_TIMEOUT = Duration.ofMillis(500);

    /**
     * Commands that report on the cluster or change it. The health shown in the prompt is refreshed after them, so that
     * it does not contradict their output.
     */
    private static final List<String> CLUSTER_COMMANDS = List.of(
            "status",
            "nodes",
            "top",
            "doctor",
            "drain",
            "remove",
            "set-replicas",
            "rebalance",
            "verify",
            "accept-loss",
            "acknowledge-loss",
            "list-nodes",
            "remove-node");

    /** Commands with live output, which must not go through a pager. */
    private static final Set<String> LIVE_COMMANDS = Set.of("top", "follow");

    private static final String HISTORY = ".ringkv_history";

    private final CommonOptions options;
    private final Streams streams;
    private final ClusterClient cluster;
    private final LineRunner runner;
    private final Vocabulary vocabulary;
    private final HealthPrompt prompt;
    /** Fallback servers. Without them, the whole cluster would seem down when the one named server fails. */
    private volatile List<Address> members = List.of();
    /** The terminal of the line that is running. */
    private @Nullable Screen screen;

    private final Prompter prompter = new ShellPrompter(() -> screen);

    private ShellSession(CommonOptions options, ClusterClient cluster, Commands commands) {
        this.options = options;
        this.streams = options.streams();
        this.cluster = cluster;
        this.runner = new LineRunner(
                cluster,
                streams,
                options.output(OutputFormat.table),
                LineSource.shell(options, prompter, () -> members),
                commands);
        CommandSpec rootSpec =
                commands.commandLine(streams, RunContext.standalone(streams)).getCommandSpec();
        this.vocabulary = new Vocabulary(words(rootSpec), CompletionTable.arguments(rootSpec));
        this.prompt = new HealthPrompt(this::health);
    }

    /** Runs the shell until the user exits. Returns the exit code. */
    static int run(CommonOptions options, Commands commands) {
        // Other programs take the home directory from $HOME, while Java reads it from the user
        // database.
        String home = options.streams().env().getOrDefault("HOME", "");
        Path history =
                Path.of(home.isEmpty() ? System.getProperty("user.home", ".") : home, HISTORY);
        ClusterClient cluster = ClusterClient.of(options);
        cluster.discoverMembers(DISCOVERY_TIMEOUT);
        try (ShellSession session = new ShellSession(options, cluster, commands)) {
            PrintStream out = options.streams().out();
            out.print("help lists what can be typed, Tab completes, exit leaves.\n");
            out.flush();
            Shell.run(history, session.vocabulary, session);
            return session.exitCode();
        }
    }

    /**
     * Returns the completions for each command. A lower-case command has the same options as on the command line of
     * {@code kv}.
     */
    private static Map<String, List<String>> words(CommandSpec rootSpec) {
        Map<String, List<String>> words =
                new LinkedHashMap<>(CompletionTable.of(rootSpec).completions());
        words.keySet().removeIf(name -> !Help.isAvailableInShell(name));
        words.put("refresh", List.of());
        words.put("exit", List.of());
        return words;
    }

    /** Queries the cluster's health, on a separate thread and connection. Also updates the list of nodes. */
    private @Nullable Health health() {
        try (ClusterClient healthConnection = ClusterClient.of(options, members)) {
            Health health = Health.of(CoordinatorStatus.fetch(healthConnection).status());
            updateNodes(healthConnection.view());
            return health;
        } catch (KvException | CommandException e) {
            return null;
        }
    }

    @Override
    public String prompt(Screen screen) {
        String database = cluster.database() == 0 ? "" : "[" + cluster.database() + "]";
        return prompt.text(screen.coloured(), database + (runner.isInTransaction() ? "(TX)" : ""));
    }

    @Override
    public String blockPrompt() {
        long missing = runner.missingBlockBytes();
        return missing == 0 ? "newline expected  > " : missing + " bytes remaining  > ";
    }

    @Override
    public Shell.State run(String typed, Screen terminal) {
        screen = terminal;
        // Discovery at startup may have timed out.
        cluster.addServers(members);
        if (runner.waitsForBlock()) {
            return answer(typed, streams.out(), false);
        }
        String line = ScriptLine.stripProgramPrefix(typed);
        if (line.stripTrailing().contains("\n")) {
            return runPasted(line, terminal);
        }
        PipedLine piped = PipedLine.of(line);
        String program = piped.program();
        try (LineOutput output = program == null
                ? terminal.output(isLive(line))
                : LineOutput.toProgram(program, streams::printMessage)) {
            return answer(piped.command(), output.stream(), program != null);
        } catch (IOException e) {
            streams.printMessage(String.valueOf(e.getMessage()));
            return Shell.State.READY;
        }
    }

    /** Asks for confirmation before running pasted lines one by one, because they may be one multi-line value. */
    private Shell.State runPasted(String text, Screen terminal) {
        List<String> lines = text.lines().filter(line -> !line.isBlank()).toList();
        String question = lines.size()
                + " lines were pasted, and each would run by itself; for a value of several "
                + "lines use a file: put KEY @FILE. Run each?";
        if (!prompter.confirms(question)) {
            streams.printMessage("nothing was run");
            return Shell.State.READY;
        }
        Shell.State state = Shell.State.READY;
        for (String line : lines) {
            state = state == Shell.State.ENDED ? state : run(line, terminal);
        }
        return state;
    }

    private Shell.State answer(String line, PrintStream out, boolean toProgram) {
        if (!runner.waitsForBlock() && line.strip().equals("refresh")) {
            refresh(out);
            return Shell.State.READY;
        }
        boolean complete =
                runner.runLine((line + "\n").getBytes(StandardCharsets.UTF_8), out, toProgram);
        if (CLUSTER_COMMANDS.contains(firstWord(line))) {
            prompt.refreshAndWait();
        }
        String key = runner.lastKey();
        if (key != null) {
            vocabulary.remember(key);
        }
        if (runner.ended()) {
            return Shell.State.ENDED;
        }
        return complete ? Shell.State.READY : Shell.State.NEEDS_BLOCK;
    }

    private static boolean isLive(String line) {
        String command = firstWord(line.replaceFirst("(?i)^\\s*(@\\S+ +)?call +(--\\S+ +)*+", ""));
        return LIVE_COMMANDS.contains(command) || MessageFeed.subscribes(command);
    }

    private static String firstWord(String line) {
        return line.strip().split(" ", 2)[0].toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the exit code of the shell: that of {@code exit}, or 0. */
    private int exitCode() {
        return runner.ended() ? runner.exitCode() : ExitCode.OK;
    }

    private void refresh(PrintStream out) {
        prompt.refreshAndWait();
        try {
            View view = cluster.view();
            updateNodes(view);
            out.print("epoch " + view.epoch() + ", " + view.members().size() + " nodes\n");
        } catch (KvException | CommandException e) {
            streams.printMessage(FailureMessage.text(e));
        }
    }

    private void updateNodes(View view) {
        members = view.members().stream()
                .map(member -> new Address(member.host(), member.port()))
                .toList();
        vocabulary.nodes(view.members().stream().map(Member::id).toList());
    }

    @Override
    public void cancelBlock() {
        runner.cancelBlock();
    }

    @Override
    public void close() {
        prompt.close();
        cluster.close();
    }
}
