package io.ringkv.integration.badinput;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * Derives bad command lines from a command's picocli declaration, so that a new option is covered without rows in a
 * table.
 */
final class SpecLines {
    private final CommandSpec command;
    private final String name;
    private final Function<String, List<String>> validArguments;

    /**
     * @param name the name of the command, as it appears in {@code BadLine.subject}
     * @param validArguments returns valid arguments of the command, without the given option
     */
    SpecLines(CommandSpec command, String name, Function<String, List<String>> validArguments) {
        this.command = command;
        this.name = name;
        this.validArguments = validArguments;
    }

    List<BadLine> all() {
        List<BadLine> lines = new ArrayList<>();
        words(lines);
        for (OptionSpec option : command.options()) {
            if (option.arity().max() > 0) {
                addValueOptionLines(option, lines);
            } else {
                addFlagLines(option, lines);
            }
            addMisspeltLine(option, lines);
        }
        return lines;
    }

    private static List<String> with(List<String> words, String... more) {
        List<String> all = new ArrayList<>(words);
        all.addAll(Arrays.asList(more));
        return all;
    }

    private void words(List<BadLine> lines) {
        String qualifiedName = command.qualifiedName();
        List<PositionalParamSpec> requiredParameters = command.positionalParameters().stream()
                .filter(word -> word.arity().min() > 0)
                .toList();
        List<String> words = validArguments.apply("");
        for (int supplied = 0; supplied < requiredParameters.size(); supplied++) {
            lines.add(BadLine.derived(
                    name,
                    BadLine.Kind.MISSING,
                    words.subList(
                            0, words.size() - command.positionalParameters().size() + supplied),
                    requiredParameters.get(supplied).paramLabel(),
                    "missing",
                    "write: " + qualifiedName + " "));
        }
        boolean takesAnyNumber = command.positionalParameters().stream()
                .anyMatch(word -> word.arity().isVariable());
        if (command.subcommands().isEmpty() && !takesAnyNumber) {
            lines.add(BadLine.derived(
                    name,
                    BadLine.Kind.EXTRA,
                    with(words, "surplus"),
                    "'surplus' is one word too many",
                    qualifiedName + " takes ",
                    "leave it out"));
        }
        lines.add(BadLine.derived(
                name,
                BadLine.Kind.EXTRA,
                with(words, "--surplus=1"),
                "'--surplus'",
                "unknown option",
                qualifiedName + " --help"));
        lines.add(BadLine.derived(
                name,
                BadLine.Kind.EXTRA,
                with(words, "-x"),
                "'-x'",
                "unknown option",
                "to pass a word that begins with -, put -- before it"));
    }

    private void addValueOptionLines(OptionSpec option, List<BadLine> lines) {
        String optionName = option.longestName();
        String subject = name + " " + optionName;
        String write = "write " + optionName + "=" + option.paramLabel();
        List<String> words = validArguments.apply(optionName);
        if (option.arity().min() > 0) {
            OptionSpec other = command.options().stream()
                    .filter(some -> some != option && some.arity().max() > 0)
                    .findFirst()
                    .orElseThrow();
            lines.add(BadLine.derived(
                    subject,
                    BadLine.Kind.MISSING,
                    with(words, optionName),
                    optionName + " needs a value",
                    "nothing follows",
                    write));
            lines.add(BadLine.derived(
                    subject,
                    BadLine.Kind.MISSING,
                    with(
                            validArguments.apply(other.longestName()),
                            optionName,
                            other.longestName() + "=1"),
                    optionName + " needs a value",
                    "'" + other.longestName() + "=1' after it is another option",
                    write));
        }
        String given = optionName + "=" + sample(option.paramLabel());
        lines.add(BadLine.derived(
                subject,
                BadLine.Kind.CONTRADICTORY,
                with(words, given, given),
                optionName + " is given twice",
                "given twice",
                "leave one out"));
    }

    private void addFlagLines(OptionSpec option, List<BadLine> lines) {
        String optionName = option.longestName();
        lines.add(BadLine.derived(
                name + " " + optionName,
                BadLine.Kind.MALFORMED,
                with(validArguments.apply(optionName), optionName + "=much"),
                optionName + "=much has a value",
                "takes none",
                "write " + optionName));
        if (!option.usageHelp() && !option.versionHelp()) {
            lines.add(BadLine.derived(
                    name + " " + optionName,
                    BadLine.Kind.CONTRADICTORY,
                    with(validArguments.apply(optionName), optionName, optionName),
                    optionName + " is given twice",
                    "given twice",
                    "leave one out"));
        }
    }

    private void addMisspeltLine(OptionSpec option, List<BadLine> lines) {
        String optionName = option.longestName();
        lines.add(BadLine.derived(
                name + " " + optionName,
                BadLine.Kind.MALFORMED,
                with(validArguments.apply(optionName), optionName + "z"),
                "'" + optionName + "z'",
                "unknown option",
                "did you mean " + optionName + "?"));
    }

    /** Returns a value that an option with this label accepts. */
    static String sample(String label) {
        if (label.equals("HOST:PORT")) {
            return "127.0.0.1:1";
        }
        return Arrays.stream(label.split("\\|", -1))
                .filter(word -> word.matches("[a-z]+"))
                .findFirst()
                .orElse("1");
    }
}
