package io.ringkv.integration.limits;

import io.ringkv.redis.RedisCommands;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Derives a call of each command from its syntax, on whole collections of a few megabytes. */
final class LargeCommands {
    private static final int ELEMENTS = 2_000;
    private static final String PADDING = "x".repeat(1_000);

    /** These would end the connections or the data of the other commands. */
    private static final Set<String> LEFT_OUT = Set.of(
            "flushall", "flushdb", "client|kill", "script|kill", "function|kill", "config|set");

    private LargeCommands() {}

    /** Returns the commands that create the collections. */
    static List<List<String>> fill() {
        List<List<String>> commands = new ArrayList<>();
        for (int i = 0; i < ELEMENTS; i++) {
            String element = i + PADDING;
            commands.add(List.of("HSET", "{hash}", element, "1"));
            commands.add(List.of("RPUSH", "{list}", element));
            commands.add(List.of("SADD", "{set}", element));
            commands.add(List.of("ZADD", "{sorted_set}", "0", element));
            commands.add(List.of("GEOADD", "{geo}", "1", "1", element));
            commands.add(List.of("XADD", "{stream}", "*", "f", element));
        }
        commands.add(List.of("XGROUP", "CREATE", "{stream}", "1", "0"));
        commands.add(List.of("SET", "{string}", PADDING.repeat(500)));
        commands.add(List.of("SET", "{bitmap}", PADDING.repeat(500)));
        return commands;
    }

    static List<Command> all() {
        return RedisCommands.TABLE
                .withSubcommands()
                .filter(command -> command.handler() != null && !LEFT_OUT.contains(command.name()))
                .toList();
    }

    /** Returns the key with the type that the command needs. */
    static String keyOf(Command command) {
        String group = command.group().name().toLowerCase(Locale.ROOT);
        return "{" + (command.group() == CommandGroup.GENERIC ? "list" : group) + "}";
    }

    /** Takes the required arguments, the first of several choices, and a count where there can be one. */
    static List<String> call(Command command, String key) {
        String syntax =
                command.syntax().replaceAll("\\[(count|COUNT count|ALPHA)( \\[\\w+])?]", "$1");
        while (syntax.matches(".*[\\[(].*")) {
            syntax = syntax.replaceAll("\\[[^\\[\\]]*]", "")
                    .replaceAll("\\(([^()|]*)[^()]*\\)", "$1");
        }
        return Stream.of(syntax.replace("...", "").trim().split(" +"))
                .map(word -> argument(command.name(), word, key))
                .toList();
    }

    private static String argument(String command, String name, String key) {
        return switch (name) {
            case "key", "key1", "key2", "source" -> key;
            case "destination", "newkey" -> key + "-result";
            case "member", "field", "element", "pivot" -> 1 + PADDING;
            case "count", "radius", "milliseconds" -> Integer.toString(ELEMENTS);
            // The expiry schedule holds memory for a key until it has expired.
            case "seconds" -> "2";
            case "start" -> "0";
            case "stop", "end" -> command.startsWith("x") ? "+" : "-1";
            case "min" -> command.contains("lex") ? "-" : "0";
            case "max" -> command.contains("lex") ? "+" : Integer.toString(ELEMENTS);
            case "id" -> command.equals("xadd") ? "*" : command.equals("xreadgroup") ? ">" : "0";
            case "pattern" -> "*";
            case "cursor" -> "0";
            case "script" -> "return 1";
            default -> Character.isUpperCase(name.charAt(0)) ? name : "1";
        };
    }
}
