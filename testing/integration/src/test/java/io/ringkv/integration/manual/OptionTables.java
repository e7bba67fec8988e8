package io.ringkv.integration.manual;

import static io.ringkv.integration.manual.Table.code;
import static io.ringkv.integration.manual.Table.prose;

import io.ringkv.cli.command.Kv;
import io.ringkv.coordinator.server.CoordinatorCommand;
import io.ringkv.grpc.GrpcCommand;
import io.ringkv.node.server.MigrateStoreCommand;
import io.ringkv.node.server.NodeCommand;
import io.ringkv.server.BothRolesCommand;
import io.ringkv.server.TrainCommand;

import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The references of the {@code kv} commands and of the server options, from the declarations that {@code --help} uses. */
final class OptionTables {
    private record Row(String usage, String description) {}

    private OptionTables() {}

    static String kvOptions() {
        return table(rows(Kv.spec()));
    }

    static String kvCommands() {
        CommandSpec kv = Kv.spec();
        List<CommandSpec> commands = new ArrayList<>();
        kv.subcommands().values().stream()
                .distinct()
                .forEach(command -> commands.add(command.getCommandSpec()));
        commands.add(spec(new GrpcCommand()));
        commands.add(spec(new MigrateStoreCommand()));
        commands.add(spec(new TrainCommand()));

        StringBuilder text = new StringBuilder();
        for (CommandSpec command : commands) {
            String name = command.name().replaceFirst("^kv ", "");
            text.append("### kv " + name + "\n\n");
            text.append(prose(String.join(" ", command.usageMessage().description())) + "\n\n");
            Set<Row> own = without(rows(command), rows(kv));
            if (!own.isEmpty()) {
                text.append(table(own) + "\n");
            }
            String footer = String.join("\n", command.usageMessage().footer());
            if (!footer.isBlank()) {
                // picocli treats these lines as format strings.
                text.append("```text\n" + footer.replace("%%", "%").replaceFirst("^\n+", "")
                        + "\n```\n\n");
            }
        }
        return text.toString();
    }

    static String serverOptions() {
        Set<Row> node = rows(spec(new NodeCommand()));
        Set<Row> coordinator = rows(spec(new CoordinatorCommand()));
        Set<Row> server = rows(spec(new BothRolesCommand()));
        Set<Row> common = new LinkedHashSet<>(node);
        common.retainAll(coordinator);
        return "## Options of every server\n\n" + table(common)
                + "\n## Options of a node\n\n" + table(without(node, common))
                + "\n## Options of a coordinator\n\n" + table(without(coordinator, common))
                + "\n## Further options of kv server\n\n"
                + table(without(without(server, node), coordinator));
    }

    private static CommandSpec spec(Object command) {
        return new CommandLine(command).getCommandSpec();
    }

    private static Set<Row> rows(CommandSpec command) {
        Set<Row> rows = new LinkedHashSet<>();
        Stream<OptionSpec> options = command.options().stream()
                .filter(option -> !option.usageHelp() && !option.versionHelp());
        Stream.concat(command.positionalParameters().stream(), options)
                .filter(argument -> !argument.hidden())
                .forEach(argument -> rows.add(
                        new Row(usage(argument), String.join(" ", argument.description()))));
        return rows;
    }

    private static String usage(ArgSpec argument) {
        if (argument instanceof OptionSpec option) {
            return option.longestName()
                    + (option.arity().max() > 0 ? " " + option.paramLabel() : "");
        }
        String label = argument.paramLabel() + (argument.isMultiValue() ? " ..." : "");
        return argument.arity().min() == 0 ? "[" + label + "]" : label;
    }

    private static Set<Row> without(Set<Row> rows, Set<Row> others) {
        Set<Row> rest = new LinkedHashSet<>(rows);
        rest.removeAll(others);
        return rest;
    }

    private static String table(Set<Row> rows) {
        Table table = new Table("Argument", "Description");
        rows.forEach(row -> table.row(code(row.usage()), prose(row.description())));
        return table.toString();
    }
}
