package io.ringkv.cli.command.help;

import io.ringkv.cli.shell.Vocabulary;

import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The commands of {@code kv} with their options, words and values, for completion scripts. */
public final class CompletionTable {
    /**
     * One command.
     *
     * @param words the possible arguments, if they are a few fixed words
     * @param takesNode whether the argument is a node id, which only a connected shell can complete
     */
    record Entry(
            String name,
            String description,
            List<String> options,
            List<String> words,
            boolean takesNode) {}

    private final Entry root;
    private final List<Entry> commands = new ArrayList<>();
    private final Map<String, List<String>> values = new LinkedHashMap<>();

    private CompletionTable(Entry root) {
        this.root = root;
    }

    public static CompletionTable of(CommandSpec kv) {
        CompletionTable table = new CompletionTable(entry(kv));
        table.addValues(kv);
        kv.subcommands().forEach((name, command) -> {
            table.commands.add(entry(command.getCommandSpec()));
            table.addValues(command.getCommandSpec());
        });
        Set<String> kvOptions = Set.copyOf(table.values.keySet());
        ServerPrograms.ALL.forEach((name, program) -> table.addProgram(name, program, kvOptions));
        table.commands.replaceAll(command ->
                command.name().equals(HelpCommand.NAME) ? table.withHelpTopics(command) : command);
        return table;
    }

    private static Entry entry(CommandSpec command) {
        List<String> options = new ArrayList<>();
        command.options().stream()
                .filter(option -> !option.hidden())
                .forEach(option -> options.add(option.longestName()));
        List<String> words = command.positionalParameters().stream()
                .flatMap(argument -> alternatives(argument).stream())
                .toList();
        String[] description = command.usageMessage().description();
        boolean takesNode = command.positionalParameters().stream()
                .anyMatch(argument -> argument.paramLabel().equals(Vocabulary.NODE_WORD));
        return new Entry(command.name(), String.join(" ", description), options, words, takesNode);
    }

    private void addValues(CommandSpec command) {
        command.options().stream()
                .filter(option -> option.arity().max() > 0)
                .forEach(option -> values.put(option.longestName(), alternatives(option)));
    }

    /**
     * Adds a server program. An option that several programs share gets the values of all.
     *
     * @param kvOptions the options of {@code kv} itself, whose values are not merged
     */
    private void addProgram(
            String name, ServerPrograms.ServerProgram program, Set<String> kvOptions) {
        List<String> options = new ArrayList<>();
        for (String option : program.options()) {
            String[] parts = option.split("=", 2);
            options.add(parts[0]);
            if (parts.length > 1 && !kvOptions.contains(parts[0])) {
                // Every alternative of such a label is a value, including upper-case rule names.
                List<String> listed = parts[1].contains("|")
                        ? Arrays.asList(parts[1].split("\\|", -1))
                        : List.of();
                values.merge(parts[0], listed, CompletionTable::union);
            }
        }
        commands.add(new Entry(name, program.description(), options, List.of(), false));
    }

    private static List<String> union(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }

    /** Returns the entry for {@code help}, with every command and verb as a possible argument. */
    private Entry withHelpTopics(Entry help) {
        List<String> words = new ArrayList<>(commands.stream().map(Entry::name).toList());
        words.add(HelpCommand.ALL);
        Help.verbs().forEach(verb -> words.add(verb.name()));
        return new Entry(help.name(), help.description(), help.options(), words, false);
    }

    private static List<String> alternatives(ArgSpec argument) {
        return alternatives(argument.paramLabel());
    }

    /** Returns the fixed words of a label, such as the last two of {@code VERSION|absent|present}. */
    private static List<String> alternatives(String label) {
        return !label.contains("|")
                ? List.of()
                : Arrays.stream(label.split("\\|", -1))
                        .filter(word -> word.matches("[a-z]+"))
                        .toList();
    }

    /** Returns the words that may follow each command: options with the values that can be listed, and arguments. */
    public Map<String, List<String>> completions() {
        Map<String, List<String>> all = new LinkedHashMap<>();
        for (Entry command : commands) {
            List<String> words = new ArrayList<>(command.words());
            if (command.takesNode()) {
                words.add(Vocabulary.NODE_WORD);
            }
            for (String option : command.options()) {
                List<String> listed = values.get(option);
                if (listed == null) {
                    words.add(option);
                } else if (listed.isEmpty()) {
                    words.add(option + "=");
                } else {
                    listed.forEach(value -> words.add(option + "=" + value));
                }
            }
            all.put(command.name(), words);
        }
        return all;
    }

    /** Returns the names of each command's arguments, in lower case. */
    public static Map<String, List<String>> arguments(CommandSpec kv) {
        Map<String, List<String>> all = new LinkedHashMap<>();
        kv.subcommands()
                .forEach((name, command) -> all.put(
                        name,
                        command.getCommandSpec().positionalParameters().stream()
                                .map(argument -> argument.paramLabel().toLowerCase(Locale.ROOT))
                                .toList()));
        return all;
    }

    /** Returns the entry for {@code kv} itself, with its top-level options. */
    Entry root() {
        return root;
    }

    List<Entry> commands() {
        return commands;
    }

    /** Returns the options that take a value, with the values that can be listed. */
    Map<String, List<String>> values() {
        return values;
    }

    String names() {
        return String.join(" ", commands.stream().map(Entry::name).toList());
    }
}
