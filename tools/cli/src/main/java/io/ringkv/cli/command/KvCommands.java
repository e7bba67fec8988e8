package io.ringkv.cli.command;

import io.ringkv.cli.command.help.ServerPrograms;
import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.cli.command.invocation.FailureMessage;
import io.ringkv.cli.command.invocation.RunContext;
import io.ringkv.cli.command.invocation.Streams;
import io.ringkv.cli.command.keys.CallCommand;
import io.ringkv.cli.command.line.Commands;
import io.ringkv.cli.command.line.LineOptions;
import io.ringkv.cli.command.output.Output;
import io.ringkv.cli.command.transfer.redis.RedisOptions;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.redis.RedisCommands;
import io.ringkv.runtime.process.UsageProblem;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Runs the subcommands of {@link Kv}: parses arguments, rejects options that would be ignored, and maps failures to
 * exit codes.
 */
public final class KvCommands implements Commands {
    /** Command names that users guess for listing keys. */
    private static final Set<String> LIST_ALIASES = Set.of("list", "ls");

    /** The commands that operate on keys, and so accept {@code --database}. */
    private static final Set<String> KEY_COMMANDS = Set.of(
            "put",
            "get",
            "delete",
            "exists",
            "expire",
            "persist",
            "incr",
            "append",
            "batch",
            "call",
            "scan",
            "count",
            "export",
            "load",
            "delete-all",
            "bench",
            "follow",
            "explain",
            "shell");

    /** The commands that need all other commands to be registered. */
    private static final Set<String> META_COMMANDS = Set.of("help", "completion", "shell");

    /** Java reads each undecodable byte as this character, so different keys would become one. */
    private static final char REPLACEMENT_CHARACTER = '\uFFFD';

    @Override
    public Map<String, Class<?>> byName() {
        Map<String, Class<?>> commands = new LinkedHashMap<>();
        for (Class<?> command : CommandGroups.all()) {
            commands.put(command.getAnnotation(Command.class).name(), command);
        }
        return commands;
    }

    @Override
    public boolean acceptsDatabase(String command) {
        return KEY_COMMANDS.contains(command);
    }

    @Override
    public int run(Streams streams, RunContext context, String... args) {
        for (String arg : args) {
            if (arg.indexOf(REPLACEMENT_CHARACTER) >= 0) {
                streams.printMessage("'" + arg + "' has characters that this locale cannot "
                        + "represent; nothing was done. Set LC_ALL=C.UTF-8, or pipe the "
                        + "line into kv");
                return ExitCode.USAGE;
            }
        }
        int exitCode = execute(streams, context, withCall(args));
        boolean outputFailed = streams.out().checkError() && !Output.isBrokenPipe(streams.out());
        if (outputFailed && exitCode == ExitCode.OK) {
            streams.printMessage("the output could not be written completely; is the disk full?");
            return ExitCode.USAGE;
        }
        return exitCode;
    }

    /** Inserts {@code call} before the name of a Redis command that is given in place of a kv subcommand. */
    private String[] withCall(String... args) {
        int first = afterOptions(args);
        if (first >= args.length
                || byName().containsKey(args[first])
                || !RedisCommands.has(args[first])) {
            return args;
        }
        List<String> words = new ArrayList<>(List.of(args));
        words.add(first, CallCommand.NAME);
        return words.toArray(String[]::new);
    }

    /** Returns the index of the first word after the leading options and their values. */
    private static int afterOptions(String... args) {
        int first = 0;
        while (first < args.length && args[first].startsWith("-")) {
            first += args[first].contains("=") || args[first].equals("--tls") ? 1 : 2;
        }
        return first;
    }

    private int execute(Streams streams, RunContext context, String... args) {
        try {
            return commandLine(streams, context, args).execute(args);
        } catch (OutOfMemoryError e) {
            // The command's memory is unreachable by now, so this message can be allocated.
            streams.printMessage("the value needs more memory than this command has. A write may "
                    + "have been applied: check with kv get. For more memory, set "
                    + "KV_JAVA_OPTS=-Xmx2g");
            return ExitCode.REJECTED;
        }
    }

    @Override
    public CommandLine commandLine(Streams streams, RunContext context, String... args) {
        Kv kv = new Kv(streams, context);
        CommandLine command = new CommandLine(kv);
        subcommandsFor(args).forEach(command::addSubcommand);
        CommandGroups.showIn(command.getCommandSpec().usageMessage());
        command.setOut(new PrintWriter(streams.out(), true, StandardCharsets.UTF_8));
        command.setErr(new PrintWriter(streams.err(), true, StandardCharsets.UTF_8));
        command.setCaseInsensitiveEnumValuesAllowed(true);
        // Only a user at a terminal gets colours. A pipe or a pager may pass the output to a
        // program.
        boolean coloured =
                streams.terminal() && streams.env().getOrDefault("NO_COLOR", "").isEmpty();
        command.setColorScheme(CommandLine.Help.defaultColorScheme(
                coloured ? CommandLine.Help.Ansi.AUTO : CommandLine.Help.Ansi.OFF));
        // @FILE is a value to put, not a file of arguments.
        command.setExpandAtFiles(false);
        // The value of --command may be the name of a command. After any other option, such a word
        // means that the user left the value out.
        command.setAllowSubcommandsAsOptionParameters(
                Arrays.stream(args).anyMatch(word -> word.startsWith(LineOptions.LINE)));
        command.setExecutionStrategy(parsed -> {
            Integer helpExitCode = CommandLine.executeHelpRequest(parsed);
            if (helpExitCode != null) {
                return helpExitCode;
            }
            rejectInapplicableOptions(parsed);
            validate(kv, parsed);
            rejectInapplicableDatabase(parsed);
            return new CommandLine.RunLast().execute(parsed);
        });
        command.setParameterExceptionHandler((error, given) -> {
            if (error instanceof UnmatchedArgumentException unmatched) {
                addCommandsWithOptions(unmatched.getUnmatched(), command);
            }
            String name = error.getCommandLine().getCommandSpec().qualifiedName();
            kv.printMessage(RedisOptions.maskPasswords(usageError(error, given)));
            streams.err().print("See: " + name + " --help\n");
            streams.err().flush();
            return ExitCode.USAGE;
        });
        command.setExecutionExceptionHandler((failure, line, result) -> {
            streams.out().flush();
            kv.printMessage(FailureMessage.text(failure));
            return ExitCode.of(failure);
        });
        return command;
    }

    /**
     * Returns only the subcommand that the arguments name, because reflecting on the options of all commands takes longer
     * than most commands run. All are needed for the help, and to notice a command in place of an option's value.
     */
    private List<Class<?>> subcommandsFor(String... args) {
        Map<String, Class<?>> commands = byName();
        int first = afterOptions(args);
        Class<?> named = first < args.length ? commands.get(args[first]) : null;
        return named == null
                        || META_COMMANDS.contains(args[first])
                        || Arrays.stream(args, 0, first)
                                .anyMatch(word -> commands.containsKey(word) || isHelp(word))
                ? CommandGroups.all()
                : List.of(named);
    }

    private static boolean isHelp(String word) {
        return word.startsWith("-h") || word.startsWith("--help");
    }

    /** Registers the commands that accept one of these options, so that the error message can name them. */
    private static void addCommandsWithOptions(List<String> options, CommandLine kv) {
        AllCommands.SPEC.subcommands().forEach((name, other) -> {
            boolean acceptsOption = options.stream()
                    .anyMatch(word ->
                            other.getCommandSpec().findOption(word.split("=", 2)[0]) != null);
            if (acceptsOption && !kv.getSubcommands().containsKey(name)) {
                kv.addSubcommand(other.getCommand().getClass());
            }
        });
    }

    /** A lazy holder, since most commands never need the full spec. */
    private static final class AllCommands {
        static final CommandSpec SPEC = Kv.spec();
    }

    private static String usageError(ParameterException error, String... given) {
        if (error instanceof UnmatchedArgumentException unmatched) {
            String word = unmatched.getUnmatched().get(0);
            CommandLine command = error.getCommandLine();
            if (command.getParent() == null && LIST_ALIASES.contains(word)) {
                return "there is no such command; kv scan lists keys";
            }
            if (command.getParent() == null && ServerPrograms.ALL.containsKey(word)) {
                return "'" + word + "' must be the first word; write: kv " + word
                        + " [its options]";
            }
            if (command.getCommandName().equals("shell") && word.startsWith(LineOptions.ON_ERROR)) {
                return LineOptions.ON_ERROR + " goes before shell; write: kv "
                        + LineOptions.ON_ERROR + "=stop shell";
            }
        }
        return UsageProblem.text(error, given);
    }

    private static void validate(Kv kv, ParseResult parsed) {
        try {
            kv.validate();
            kv.lines().validate();
        } catch (CommandException e) {
            ParseResult last = parsed.hasSubcommand() ? parsed.subcommand() : parsed;
            throw new ParameterException(last.commandSpec().commandLine(), e.getMessage(), e);
        }
    }

    /** Rejects {@code --database} for a command that would ignore it. */
    private void rejectInapplicableDatabase(ParseResult parsed) {
        if (!parsed.hasSubcommand()) {
            return;
        }
        ParseResult command = parsed.subcommand();
        String name = command.commandSpec().name();
        boolean given = parsed.hasMatchedOption(CommonOptions.DATABASE)
                || command.hasMatchedOption(CommonOptions.DATABASE);
        // A restore takes it only if it is given, and not from the shell's SELECT.
        if (given && !acceptsDatabase(name) && !name.equals("backup")) {
            throw new ParameterException(
                    command.commandSpec().commandLine(),
                    CommonOptions.DATABASE + " applies only to key commands, but kv " + name
                            + " applies to the whole cluster; leave it out");
        }
    }

    /** Rejects options that only work without a subcommand, and would otherwise be ignored. */
    private static void rejectInapplicableOptions(ParseResult parsed) {
        String command =
                parsed.hasSubcommand() ? parsed.subcommand().commandSpec().name() : "";
        for (String option : List.of(LineOptions.LINE, LineOptions.ON_ERROR)) {
            // The shell also takes lines from stdin.
            boolean applies = command.isEmpty()
                    || command.equals("shell") && option.equals(LineOptions.ON_ERROR);
            if (!applies && parsed.hasMatchedOption(option)) {
                throw new ParameterException(
                        parsed.commandSpec().commandLine(),
                        option + " cannot be combined with a command, here " + command
                                + "; leave one of the two out");
            }
        }
        if (parsed.hasMatchedOption(LineOptions.LINE)
                && parsed.hasMatchedOption(LineOptions.ON_ERROR)) {
            throw new ParameterException(
                    parsed.commandSpec().commandLine(),
                    LineOptions.ON_ERROR + " applies to lines from stdin, and " + LineOptions.LINE
                            + " runs a single line; leave one of the two out");
        }
    }
}
