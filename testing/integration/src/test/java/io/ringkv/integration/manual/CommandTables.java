package io.ringkv.integration.manual;

import static io.ringkv.integration.manual.Table.code;
import static io.ringkv.integration.manual.Table.prose;

import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.RedisCommands;
import io.ringkv.redis.command.Command;
import io.ringkv.redis.command.CommandGroup;

import java.util.Comparator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The references of the Redis commands and of the text protocol. */
final class CommandTables {
    private CommandTables() {}

    static String redisCommands() {
        StringBuilder text = new StringBuilder();
        for (CommandGroup group : CommandGroup.values()) {
            Table table = new Table("Command", "Description");
            RedisCommands.TABLE
                    .withSubcommands()
                    .filter(command -> command.group() == group && command.handler() != null)
                    .filter(command -> !command.name().endsWith("|help"))
                    .sorted(Comparator.comparing(Command::title))
                    .forEach(
                            command -> table.row(code(command.syntax()), prose(command.summary())));
            text.append("## " + heading(group) + "\n\n" + table + "\n");
        }
        return text.toString();
    }

    private static String heading(CommandGroup group) {
        return switch (group) {
            case STRING -> "Strings";
            case HASH -> "Hashes";
            case LIST -> "Lists";
            case SET -> "Sets";
            case SORTED_SET -> "Sorted sets";
            case STREAM -> "Streams";
            case BITMAP -> "Bitmaps";
            case HYPERLOGLOG -> "HyperLogLog";
            case GEO -> "Geospatial indexes";
            case JSON -> "JSON";
            case BLOOM -> "Bloom filters";
            case SEARCH -> "Search";
            case GENERIC -> "Keys";
            case PUBSUB -> "Pub/sub";
            case TRANSACTIONS -> "Transactions";
            case SCRIPTING -> "Scripts and functions";
            case CONNECTION -> "Connections";
            case CLUSTER -> "Cluster";
            case SERVER -> "Server";
        };
    }

    /** Returns the verbs that clients may send, as {@code HELP} lists them. */
    static String verbs() {
        StringBuilder text = new StringBuilder();
        for (Verb.Side side : Verb.Side.values()) {
            Table table = new Table("Request", "Description");
            Stream.of(Verb.values())
                    .filter(verb -> verb.supported() && verb.role() != Verb.Role.NODE)
                    .filter(verb -> verb.side() == side)
                    .map(Verb::help)
                    .forEach(help -> table.row(code(help.syntax()), prose(help.summary())));
            text.append("## " + heading(side) + "\n\n" + table + "\n");
        }
        return text.toString();
    }

    private static String heading(Verb.Side side) {
        return switch (side) {
            case STORAGE -> "Verbs of a node";
            case COORDINATOR -> "Verbs of a coordinator";
            case EVERYONE -> "Verbs of every server";
        };
    }

    static String errorCodes() {
        Table table = new Table("Class", "Codes");
        for (ErrorClass errorClass : ErrorClass.values()) {
            table.row(
                    code(errorClass.name()),
                    Stream.of(ErrorCode.values())
                            .filter(error -> error.errorClass() == errorClass)
                            .map(error -> code(error.name()))
                            .collect(Collectors.joining(", ")));
        }
        return table.toString();
    }
}
