package io.ringkv.cli.command.help;

import io.ringkv.cli.command.invocation.Subcommand;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.RedisCommands;
import io.ringkv.runtime.process.UsageProblem;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** {@code kv help}: explains a command's options, or a verb's syntax, reply and example. It contacts no server. */
@Command(
        name = HelpCommand.NAME,
        description = "Explains a command of kv, or a verb of the text protocol, without a server.",
        footer = {"", "Example: kv help put"})
public final class HelpCommand extends Subcommand {
    static final String NAME = "help";
    static final String ALL = "all";

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(
            arity = "0..1",
            paramLabel = "COMMAND|VERB",
            description = "The command or verb to explain; all: everything that can be typed as "
                    + "a line.")
    private @Nullable String name;

    @Override
    public Integer call() {
        CommandLine parent = Objects.requireNonNull(spec).parent().commandLine();
        PrintStream out = options().streams().out();
        String topic = name;
        if (topic == null) {
            out.print(parent.getUsageMessage());
            out.print("\nText protocol verbs, for the shell and piped input:\n" + Help.all());
            return ExitCode.OK;
        }
        if (topic.equalsIgnoreCase(ALL)) {
            out.print(Help.shellSyntax(parent.getSubcommands().keySet()));
            return ExitCode.OK;
        }
        ServerPrograms.ServerProgram program =
                ServerPrograms.ALL.get(topic.toLowerCase(Locale.ROOT));
        if (program != null) {
            out.print(program.description() + "\nIts options: kv " + topic.toLowerCase(Locale.ROOT)
                    + " --help\n");
            return ExitCode.OK;
        }
        if (topic.equalsIgnoreCase("exit")) {
            out.print("exit [CODE]\n  Ends the script or the shell, with the given exit code, or "
                    + "that of the first failure.\n");
            return ExitCode.OK;
        }
        CommandLine command = parent.getSubcommands().get(topic.toLowerCase(Locale.ROOT));
        if (command != null) {
            out.print(command.getUsageMessage());
        }
        if (Verb.named(topic) != null || RedisCommands.has(topic)) {
            out.print((command == null ? "" : "\nIn the text protocol:\n") + Help.of(topic));
        } else if (command == null) {
            throw unknown(topic, parent);
        }
        return ExitCode.OK;
    }

    private static CommandException unknown(String topic, CommandLine parent) {
        List<String> names = Stream.of(
                        parent.getSubcommands().keySet().stream(),
                        ServerPrograms.ALL.keySet().stream(),
                        Stream.of(Verb.values())
                                .filter(verb -> verb.role() != Verb.Role.NODE && verb.supported())
                                .map(Verb::name))
                .flatMap(stream -> stream)
                .toList();
        return CommandException.usage("there is no command or verb '" + topic + "'"
                + UsageProblem.suggestion(topic, names) + " (kv help lists them all)");
    }
}
