package io.ringkv.cli.command.line;

import io.ringkv.cli.command.help.Help;
import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.cli.command.invocation.RunContext;
import io.ringkv.cli.command.invocation.Streams;
import io.ringkv.cli.command.keys.DataCommand;
import io.ringkv.cli.command.keys.PublishCommand;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.codec.TypedWords;
import io.ringkv.protocol.codec.TypedWords.TypedWord;
import io.ringkv.protocol.view.Address;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Runs the lines that are subcommands of {@code kv}: those that start with a subcommand's name in lower case. They
 * behave as on the command line of {@code kv}, wherever the line comes from. Upper-case verbs belong to the text
 * protocol.
 */
final class LineCommands {
    private static final String HELP = "help";
    /** A command with one of these options opens its own connection, or uses its own output format. */
    private static final List<String> UNSHARED_OPTIONS = List.of(
            "--server",
            "--timeout",
            "--output",
            CommonOptions.DATABASE,
            "--user",
            "--password-file",
            "--tls",
            "--tls-ca",
            "--tls-cert",
            "--tls-key");

    private static final List<String> LENGTH_OPTIONS = List.of("--length", "--key-length");

    /** Lines that a subcommand would refuse, and that the Redis command of the same name takes. */
    private static final Pattern REDIS_FORMS = Pattern.compile(
            "(?i)(?!.*['\"]|.* --) *+(expire ++\\S++ ++-?[0-9]++( .*)?|exists ++\\S++ ++\\S.*|scan ++[0-9]++ ++(match|count|type) .*|slowlog ++(get|len)\\b.*)");

    private final Commands commands;
    private final Streams streams;
    private final LineSource source;
    private final Supplier<String> errorPrefix;
    private final LineExecutor executor;
    // Both are built per subcommand, because reflecting on all of them takes longer than most lines
    // run.
    private final Map<String, CommandSpec> specs = new HashMap<>();
    private final Map<String, CommandLine> cachedParsers = new HashMap<>();
    private @Nullable PrintStream cachedParserOut;

    /** @param executor sends a request on the connection that all lines share */
    LineCommands(
            Commands commands,
            Streams streams,
            LineSource source,
            Supplier<String> errorPrefix,
            LineExecutor executor) {
        this.commands = commands;
        this.streams = streams;
        this.source = source;
        this.errorPrefix = errorPrefix;
        this.executor = executor;
    }

    /** Whether the command is one request for a key or channel, which can use the shared connection. */
    private boolean isDataCommand(String name) {
        Class<?> command = commands.byName().get(name);
        return command == PublishCommand.class
                || command != null && DataCommand.class.isAssignableFrom(command);
    }

    /**
     * Whether the line is a subcommand. A line that announces a data block belongs to the text protocol, even in lower
     * case.
     */
    boolean isSubcommand(byte[] line, int length) {
        String first = ScriptLine.firstWord(line);
        return commands.byName().containsKey(first)
                && Help.isAvailableInShell(first)
                && !(isDataCommand(first) && announcesBlock(line, length))
                && !REDIS_FORMS
                        .matcher(new String(line, 0, length, StandardCharsets.ISO_8859_1))
                        .matches();
    }

    /**
     * Whether the line announces a data block with a length option. Options belong before the key. A length option
     * after the key also counts, so that the decoder rejects the line together with its block.
     */
    private static boolean announcesBlock(byte[] line, int length) {
        try {
            TypedWords words = new TypedWords(line, 0, length);
            words.nextBare();
            boolean keySeen = false;
            while (words.more()) {
                TypedWord word = words.nextBare();
                if (word.text().equals("--") || !word.startsWithDashes() && keySeen) {
                    return false;
                }
                keySeen |= !word.startsWithDashes();
                if (word.startsWithDashes() && LENGTH_OPTIONS.contains(optionName(word.text()))) {
                    return true;
                }
            }
        } catch (IllegalArgumentException e) {
            // The bytes are not valid text, so they cannot be an option name.
        }
        return false;
    }

    private static String optionName(String word) {
        int equals = word.indexOf('=');
        return (equals < 0 ? word : word.substring(0, equals)).toLowerCase(Locale.ROOT);
    }

    /**
     * Runs the command, and returns the exit code.
     *
     * @param toTerminal whether the output goes to a terminal
     * @throws CommandException if the line is ambiguous
     */
    int run(byte[] line, int length, PrintStream out, boolean toTerminal) {
        String name = ScriptLine.firstWord(line);
        TypedWords words = new TypedWords(line, 0, length);
        words.nextBare();
        List<String> lineArguments = KvLine.arguments(line, words.at(), length, command(name));
        if (name.equals(HELP) && lineArguments.isEmpty()) {
            out.print(Help.overview());
            return ExitCode.OK;
        }
        List<String> arguments = new ArrayList<>();
        boolean unshared = lineArguments.stream()
                .anyMatch(word -> UNSHARED_OPTIONS.contains(optionName(word)));
        if (isDataCommand(name) && !unshared) {
            arguments.add(name);
            arguments.addAll(lineArguments);
            int code = cachedParser(name, out).execute(arguments.toArray(String[]::new));
            if (usesArgGroup(name, lineArguments)) {
                cachedParsers.remove(name);
            }
            return code;
        }
        if (executor.isInTransaction() && (commands.acceptsDatabase(name) || isDataCommand(name))) {
            throw CommandException.usage("this " + name
                    + " would run outside the transaction; nothing was applied. Run it after EXEC");
        }
        inheritedOptions(name).stream()
                .filter(option -> lineArguments.stream()
                        .noneMatch(word -> optionName(word).equals(optionName(option))))
                .forEach(arguments::add);
        arguments.add(name);
        arguments.addAll(lineArguments);
        return commands.run(
                streamsFor(out),
                new RunContext(
                        source.prompter(), null, errorPrefix, toTerminal, known(lineArguments)),
                arguments.toArray(String[]::new));
    }

    /** Returns the options that {@code kv} was started with, but with the database that is selected now. */
    private List<String> inheritedOptions(String name) {
        List<String> inherited = new ArrayList<>(source.commonOptions());
        boolean wasNamed =
                inherited.removeIf(option -> optionName(option).equals(CommonOptions.DATABASE));
        if (commands.acceptsDatabase(name) && (wasNamed || executor.database() != 0)) {
            inherited.add(CommonOptions.DATABASE + "=" + executor.database());
        }
        return inherited;
    }

    /** Returns the fallback servers; none if the line names a server with {@code --server}. */
    private Supplier<List<Address>> known(List<String> lineArguments) {
        boolean namesServer =
                lineArguments.stream().anyMatch(word -> optionName(word).equals("--server"));
        return namesServer ? List::of : source.knownServers();
    }

    private CommandSpec command(String name) {
        return specs.computeIfAbsent(name, absent -> {
            CommandLine root = commands.commandLine(streams, RunContext.standalone(streams), name);
            return Objects.requireNonNull(root.getSubcommands().get(name)).getCommandSpec();
        });
    }

    /**
     * Whether the line uses an option of a picocli argument group. The parser does not reset such an option for the
     * next command.
     */
    private boolean usesArgGroup(String name, List<String> lineArguments) {
        return command(name).argGroups().stream()
                .flatMap(group -> group.allOptionsNested().stream())
                .anyMatch(option -> lineArguments.stream()
                        .anyMatch(word -> option.longestName().equals(optionName(word))));
    }

    /**
     * Returns a parser that is reused for many lines. Building one for each of thousands of lines would take longer
     * than running them.
     */
    private CommandLine cachedParser(String name, PrintStream out) {
        if (cachedParserOut != out) {
            cachedParsers.clear();
            cachedParserOut = out;
        }
        RunContext context =
                new RunContext(source.prompter(), executor::execute, errorPrefix, false, List::of);
        return cachedParsers.computeIfAbsent(
                name, absent -> commands.commandLine(streamsFor(out), context, name));
    }

    private Streams streamsFor(PrintStream out) {
        return new Streams(source.in(), out, streams.err(), false, streams.env());
    }
}
