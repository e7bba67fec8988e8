package io.ringkv.integration.badinput;

import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** Finds the options and arguments that a command declares, but that have no row in a table of bad command lines. */
final class Completeness {
    private Completeness() {}

    /** Returns the missing rows, each with its kind. */
    static List<String> missing(CommandSpec command, String name, Collection<BadLine> table) {
        List<String> missing = new ArrayList<>();
        for (OptionSpec option : command.options()) {
            String subject = name + " " + option.longestName();
            if (option.arity().max() > 0) {
                requireRow(subject, table, missing, BadLine.Kind.MALFORMED);
            }
            if (isNumber(option)) {
                requireRow(subject, table, missing, BadLine.Kind.RANGE);
            }
            requireRow(
                    subject, table, missing, BadLine.Kind.CONTRADICTORY, BadLine.Kind.NO_CONFLICTS);
        }
        for (PositionalParamSpec word : command.positionalParameters()) {
            // Any word is a name.
            if (!word.paramLabel().matches("KEY|CHANNEL")) {
                requireRow(name + " " + word.paramLabel(), table, missing, BadLine.Kind.MALFORMED);
            }
        }
        return missing;
    }

    /** Returns the subjects in the table whose option or argument no longer exists. */
    static List<String> unknown(CommandSpec command, String name, Collection<BadLine> table) {
        return table.stream()
                .filter(line -> line.command().equals(name))
                .filter(line -> !line.argument().isEmpty())
                .filter(line -> command.findOption(line.argument()) == null)
                .filter(line -> command.positionalParameters().stream()
                        .noneMatch(word -> word.paramLabel().equals(line.argument())))
                .map(BadLine::subject)
                .distinct()
                .toList();
    }

    private static boolean isNumber(ArgSpec option) {
        Class<?> type = option.type();
        return type == int.class
                || type == Integer.class
                || type == long.class
                || type == Long.class
                || option.paramLabel().matches("N|TIME|.*PORT.*");
    }

    private static void requireRow(
            String subject,
            Collection<BadLine> table,
            List<String> missing,
            BadLine.Kind... anyOf) {
        List<BadLine.Kind> kinds = List.of(anyOf);
        if (table.stream()
                .noneMatch(line -> line.subject().equals(subject) && kinds.contains(line.kind()))) {
            missing.add(subject + ": "
                    + String.join(
                            " or ",
                            kinds.stream()
                                    .map(kind -> kind.name().toLowerCase(Locale.ROOT))
                                    .toList()));
        }
    }
}
