package io.ringkv.cli.command.help;

import io.ringkv.options.CommandException;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.VerbHelp;
import io.ringkv.redis.RedisCommands;
import io.ringkv.redis.command.Command;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** The texts of the {@code help} command in the shell and in piped input. They need no server. */
public final class Help {
    /** Commands that cannot be run from within the shell. There, a line that starts with {@code call} is the verb. */
    private static final Set<String> NOT_IN_SHELL =
            Set.of("shell", "quickstart", "completion", "call");

    private Help() {}

    /** @param command the name of a command of {@code kv} */
    public static boolean isAvailableInShell(String command) {
        return !NOT_IN_SHELL.contains(command);
    }

    /** Returns the verbs that users may send, key verbs before cluster verbs. */
    static List<Verb> verbs() {
        return Arrays.stream(Verb.values())
                .filter(verb -> verb.role() != Verb.Role.NODE && verb.supported())
                .sorted(Comparator.comparing(verb -> !verb.supports(Option.LEVEL)))
                .toList();
    }

    /** Lists all verbs that users may send. */
    public static String all() {
        StringBuilder text = new StringBuilder();
        verbs().forEach(verb -> text.append(String.format(
                Locale.ROOT, "%-18s %s%n", verb.name(), verb.help().summary())));
        return text + "help VERB shows details.\n";
    }

    /** Returns a one-screen overview of the most important commands. */
    public static String overview() {
        return """
                put KEY VALUE     stores a value; @FILE reads it from a file
                get KEY           shows the value
                delete KEY        removes the key
                status            shows the cluster's health; nodes: lists its members
                explain KEY       shows where a key is stored, and why
                SET KEY VALUE NX  runs a Redis command; help call lists them
                doctor            finds problems, and says what to do
                help COMMAND      shows a command's options, with an example
                help all          shows everything that you can type
                exit              leaves
                """;
    }

    /**
     * Explains the syntax of shell lines.
     *
     * @param commands the names of all commands of {@code kv}
     */
    static String shellSyntax(Collection<String> commands) {
        return all()
                + "In lower case, these work as they do after kv, with options, @FILE and quotes:\n"
                + commands.stream()
                        .filter(Help::isAvailableInShell)
                        .collect(Collectors.joining(", "))
                + ".\n"
                + "A value may have several words: it is the rest of the line. Put -- before a\n"
                + "value that begins with --. All other lines, and upper-case verbs, are requests in\n"
                + "the text protocol, where the value of a PUT is the rest of the line.\n"
                + "exit [CODE]: leaves. In the shell, refresh: finds the cluster's servers again;\n"
                + "LINE | PROGRAM: passes the output to a program, as in: get k | jq .\n";
    }

    /** @throws CommandException if there is no such verb */
    public static String of(String name) {
        Verb verb = Verb.named(name);
        Command command = RedisCommands.TABLE.named(name);
        if (command != null && (verb == null || !verb.supported())) {
            return of(command);
        }
        if (verb == null) {
            Verb nearest = Verb.nearest(name);
            throw CommandException.usage("there is no verb '" + name + "'"
                    + (nearest == null ? "" : "; did you mean " + nearest + "?"));
        }
        VerbHelp help = verb.help();
        return help.syntax() + "\n  " + help.summary() + "\n"
                + (verb.supported()
                        ? ""
                        : "  It belongs to a later version; this build lacks it.\n")
                + "  example: " + help.example().replace("\n", "\n           ") + "\n"
                + "  answers: " + help.reply().replace("\n", "\n           ") + "\n"
                + (command == null ? "" : "\nThe Redis command of this name:\nCALL " + of(command))
                + (verb == Verb.CALL ? "\n" + redisCommands() : "");
    }

    private static String of(Command command) {
        return (command.subcommands().isEmpty() ? List.of(command) : command.subcommands())
                .stream()
                        .map(each -> each.syntax() + "\n  " + each.summary() + "\n")
                        .collect(Collectors.joining());
    }

    private static String redisCommands() {
        return RedisCommands.TABLE.commands().stream()
                .map(command -> String.format(
                        Locale.ROOT, "%-18s %s%n", command.title(), command.summary()))
                .collect(Collectors.joining());
    }
}
