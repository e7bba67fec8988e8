package io.ringkv.redis.server;

import io.ringkv.redis.command.Command;
import io.ringkv.redis.wire.RespWriter;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the reply to {@code COMMAND DOCS}, from which redis-cli builds its help and hints. The arguments are parsed from a
 * command's syntax: {@code [optional]}, {@code (group)}, {@code one|other}, {@code repeated...}, and keywords in capitals.
 */
final class CommandDocs {
    private static final Pattern TOKEN = Pattern.compile("\\.\\.\\.|[\\w-]+|\\S");
    private static final List<String> KEY_NAMES = List.of("key", "newkey", "source", "destination");

    /** @param keyword the literal word before the argument, or that it consists of; empty if there is none */
    private record Argument(
            String name, String type, String keyword, List<String> flags, List<Argument> children) {
        Argument withFlag(String flag) {
            return new Argument(
                    name,
                    type,
                    keyword,
                    Stream.concat(flags.stream(), Stream.of(flag)).toList(),
                    children);
        }
    }

    private final Deque<String> tokens = new ArrayDeque<>();

    private CommandDocs(String syntax) {
        TOKEN.matcher(syntax).results().forEach(token -> tokens.add(token.group()));
    }

    static void write(List<Command> commands, RespWriter out) {
        out.map(commands.size());
        for (Command command : commands) {
            List<Argument> arguments = new CommandDocs(command.arguments()).sequence();
            out.bulk(command.name());
            out.map(2 + count(arguments) + count(command.subcommands()));
            field("summary", command.summary(), out);
            field("group", command.group().name().toLowerCase(Locale.ROOT).replace('_', '-'), out);
            writeArguments(arguments, out);
            if (!command.subcommands().isEmpty()) {
                out.bulk("subcommands");
                write(command.subcommands(), out);
            }
        }
    }

    /** Returns the number of fields for a list, which is left out if it is empty. */
    private static int count(List<?> list) {
        return list.isEmpty() ? 0 : 1;
    }

    private static void writeArguments(List<Argument> arguments, RespWriter out) {
        if (arguments.isEmpty()) {
            return;
        }
        out.bulk("arguments");
        out.array(arguments.size());
        for (Argument argument : arguments) {
            out.map(2
                    + (argument.keyword.isEmpty() ? 0 : 1)
                    + count(argument.flags)
                    + count(argument.children));
            field("name", argument.name, out);
            field("type", argument.type, out);
            if (!argument.keyword.isEmpty()) {
                field("token", argument.keyword, out);
            }
            if (!argument.flags.isEmpty()) {
                out.bulk("flags");
                out.set(argument.flags.size());
                argument.flags.forEach(out::simple);
            }
            writeArguments(argument.children, out);
        }
    }

    private static void field(String name, String value, RespWriter out) {
        out.bulk(name);
        out.bulk(value);
    }

    private List<Argument> sequence() {
        List<Argument> sequence = new ArrayList<>();
        while (!tokens.isEmpty() && !List.of("|", "]", ")").contains(tokens.peek())) {
            Argument argument = argument(tokens.remove());
            sequence.add(skip("...") ? argument.withFlag("multiple") : argument);
        }
        return sequence;
    }

    private Argument argument(String token) {
        if (token.equals("[") || token.equals("(")) {
            List<Argument> choices = new ArrayList<>();
            do {
                choices.add(combine("block", sequence()));
            } while (skip("|"));
            tokens.remove();
            Argument group = combine("oneof", choices);
            return token.equals("[") ? group.withFlag("optional") : group;
        }
        if (!Character.isUpperCase(token.charAt(0))) {
            return new Argument(
                    token, KEY_NAMES.contains(token) ? "key" : "string", "", List.of(), List.of());
        }
        if (tokens.isEmpty() || !Character.isLowerCase(tokens.element().charAt(0))) {
            return new Argument(
                    token.toLowerCase(Locale.ROOT), "pure-token", token, List.of(), List.of());
        }
        return new Argument(tokens.remove(), "string", token, List.of(), List.of());
    }

    private static Argument combine(String type, List<Argument> children) {
        String name = children.stream().map(Argument::name).collect(Collectors.joining("_"));
        return children.size() == 1
                ? children.get(0)
                : new Argument(name, type, "", List.of(), children);
    }

    private boolean skip(String token) {
        return token.equals(tokens.peek()) && tokens.poll() != null;
    }
}
