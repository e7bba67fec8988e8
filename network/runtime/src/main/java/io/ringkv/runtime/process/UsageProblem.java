package io.ringkv.runtime.process;

import io.ringkv.model.settings.RedisParameter;
import io.ringkv.protocol.CommandSynonyms;
import io.ringkv.protocol.EditDistance;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.MaxValuesExceededException;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.MutuallyExclusiveArgsException;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Explains what is wrong with a command's arguments, and what to write instead. One class serves all commands, so no
 * option can lack an explanation.
 */
public final class UsageProblem {
    private static final int TEXT_MAX = 300;
    private static final int DISTANCE_MAX = 2;

    private UsageProblem() {}

    public static String text(ParameterException error, String... words) {
        return all(error, words).get(0);
    }

    /** Returns each problem separately. The parser reports several unknown options as one failure. */
    static List<String> all(ParameterException error, String... words) {
        CommandSpec command = error.getCommandLine().getCommandSpec();
        if (error instanceof UnmatchedArgumentException unmatched) {
            return unmatched(command, unmatched.getUnmatched());
        }
        return List.of(explain(command, error, words));
    }

    private static String explain(CommandSpec command, ParameterException error, String... words) {
        if (error instanceof MissingParameterException missing) {
            // A misspelt option can also make a required argument appear missing. The misspelling
            // is the cause, so it is reported.
            String unknown = unknownOption(command, words);
            return unknown != null
                    ? noOption(command, unknown)
                    : missing(command, missing.getMissing(), words);
        }
        if (error instanceof OverwrittenOptionException overwritten
                && overwritten.getOverwritten() instanceof OptionSpec option) {
            return twice(option.longestName());
        }
        if (error instanceof MutuallyExclusiveArgsException
                || error instanceof MaxValuesExceededException) {
            String exclusive = exclusive(command, words);
            if (exclusive != null) {
                return exclusive;
            }
        }
        ArgSpec argument = error.getArgSpec();
        String value = error.getValue();
        return argument != null && value != null
                ? malformed(command, argument, value)
                : truncated(String.valueOf(error.getMessage()));
    }

    // ---- missing arguments

    private static String missing(CommandSpec command, List<ArgSpec> missing, String... words) {
        if (!missing.isEmpty() && missing.get(0) instanceof OptionSpec option) {
            return noValue(command, option, words);
        }
        String labels =
                missing.stream().map(ArgSpec::paramLabel).collect(Collectors.joining(" and "));
        return labels + (missing.size() == 1 ? " is" : " are") + " missing; write: "
                + synopsis(command);
    }

    private static String noValue(CommandSpec command, OptionSpec option, String... words) {
        String follows = "nothing follows";
        for (int i = 0; i + 1 < words.length; i++) {
            if (Arrays.asList(option.names()).contains(words[i])) {
                boolean known = command.findOption(name(words[i + 1])) != null;
                follows = "'" + truncated(words[i + 1]) + "' after it is "
                        + (known ? "another option" : "not a value");
            }
        }
        return option.longestName() + " needs a value, and " + follows + "; write "
                + optionSyntax(option);
    }

    // ---- extra arguments

    private static List<String> unmatched(CommandSpec command, List<String> unmatched) {
        List<String> options = unmatched.stream()
                .filter(word -> word.startsWith("-"))
                .map(word -> noOption(command, word))
                .toList();
        // An argument after an unknown option may be its value, so only the options are reported.
        return options.isEmpty() ? List.of(noCommand(command, unmatched.get(0))) : options;
    }

    private static @Nullable String unknownOption(CommandSpec command, String... words) {
        for (String word : words) {
            if (word.equals("--")) {
                return null;
            }
            boolean dashed = word.startsWith("-") && word.length() > 1;
            if (dashed && command.findOption(name(word)) == null) {
                return word;
            }
        }
        return null;
    }

    private static String name(String option) {
        int equals = option.indexOf('=');
        return equals < 0 ? option : option.substring(0, equals);
    }

    private static String noOption(CommandSpec command, String word) {
        String name = name(word);
        List<String> names = new ArrayList<>();
        for (OptionSpec option : command.options()) {
            names.add(option.longestName());
        }
        boolean isServer = command.userObject() instanceof ServerCommand;
        if (isServer && name.startsWith("--") && RedisParameter.exists(name.substring(2))) {
            return "'" + name + "' is an option of Redis; " + adviceForRedis(name.substring(2));
        }
        // No option but -h and -V starts with a single dash, but a value may.
        return "unknown option '" + truncated(name) + "'"
                + (word.startsWith("--")
                        ? otherCommandsHint(command, name, suggestion(name, names))
                        : "; to pass a word that begins with -, put -- before it");
    }

    static String adviceForRedis(String parameter) {
        return RedisParameter.equivalentOf(parameter)
                + ". Only kv server takes Redis' options, and a redis.conf as its argument";
    }

    /** Names the related commands that do have the option, in which case it is not misspelt. */
    private static String otherCommandsHint(CommandSpec command, String option, String otherwise) {
        CommandSpec parent = command.parent();
        if (parent == null) {
            return otherwise;
        }
        List<String> owners = new ArrayList<>();
        if (parent.findOption(option) != null) {
            owners.add(parent.qualifiedName() + " without a command");
        }
        parent.subcommands().values().forEach(sibling -> {
            if (sibling.getCommandSpec().findOption(option) != null) {
                owners.add(sibling.getCommandSpec().qualifiedName());
            }
        });
        return owners.isEmpty()
                ? otherwise
                : " of " + command.qualifiedName() + "; it is an option of "
                        + String.join(", ", owners);
    }

    private static String noCommand(CommandSpec command, String word) {
        List<String> names = List.copyOf(command.subcommands().keySet());
        if (!names.isEmpty()) {
            return "there is no command '" + truncated(word) + "'" + suggestion(word, names);
        }
        String taken =
                synopsis(command).substring(command.qualifiedName().length()).strip();
        return "'" + truncated(word) + "' is one word too many: " + command.qualifiedName()
                + " takes "
                + (taken.isEmpty() ? "options" : taken)
                + " alone; leave it out"
                + (taken.isEmpty() ? "" : ", or quote words that belong together");
    }

    private static String twice(String option) {
        return option + " is given twice; leave one out";
    }

    /** Returns the conflict in a group of options that exclude each other, or null if there is none. */
    private static @Nullable String exclusive(CommandSpec command, String... words) {
        List<String> given = Arrays.stream(words).map(UsageProblem::name).toList();
        for (ArgGroupSpec group : command.argGroups()) {
            List<String> conflicting = group.allOptionsNested().stream()
                    .map(OptionSpec::longestName)
                    .filter(given::contains)
                    .toList();
            if (group.exclusive() && !conflicting.isEmpty()) {
                return conflicting.size() == 1
                        ? twice(conflicting.get(0))
                        : String.join(" and ", conflicting)
                                + " exclude each other; give one of them";
            }
        }
        return null;
    }

    // ---- malformed arguments

    private static String malformed(CommandSpec command, ArgSpec argument, String value) {
        boolean option = argument.isOption();
        String what = option
                ? ((OptionSpec) argument).longestName() + "=" + truncated(value)
                : "'" + truncated(value) + "'";
        String advice = option
                ? "write " + optionSyntax((OptionSpec) argument)
                : "write: " + synopsis(command);
        Class<?> type = argument.type();
        if (type == boolean.class || type == Boolean.class) {
            return what
                    + (argument.arity().max() == 0
                            ? " has a value, but takes none; "
                            : " is neither true nor false; ")
                    + advice;
        }
        if (type.isEnum()) {
            List<String> names = Arrays.stream(type.getEnumConstants())
                    .map(word -> String.valueOf(word).toLowerCase(Locale.ROOT))
                    .toList();
            String suggestion = suggestion(value, names);
            return what + " is none of " + String.join(", ", names)
                    + (suggestion.isEmpty() ? "; " + advice : suggestion);
        }
        if (type == int.class
                || type == Integer.class
                || type == long.class
                || type == Long.class) {
            return value.matches("[+-]?[0-9]+")
                    ? what + " is too " + (value.startsWith("-") ? "small" : "large")
                            + " a number; " + advice + " with fewer digits"
                    : what + " is not a whole number; " + advice + " with digits alone";
        }
        return what + " cannot be used as " + argument.paramLabel() + "; " + advice;
    }

    private static String optionSyntax(OptionSpec option) {
        return option.arity().max() == 0
                ? option.longestName()
                : option.longestName() + "=" + option.paramLabel();
    }

    /** Returns the command with its positional parameters; optional ones are in brackets. */
    private static String synopsis(CommandSpec command) {
        StringBuilder text = new StringBuilder(command.qualifiedName());
        for (PositionalParamSpec word : command.positionalParameters()) {
            boolean needed = word.arity().min() > 0;
            text.append(needed ? " " : " [").append(word.paramLabel()).append(needed ? "" : "]");
        }
        return text.toString();
    }

    private static String truncated(String word) {
        return word.substring(0, Math.min(TEXT_MAX, word.length()));
    }

    public static String suggestion(String word, List<String> names) {
        String nearest = null;
        String typed = CommandSynonyms.translate(word).toLowerCase(Locale.ROOT);
        int bestDistance = DISTANCE_MAX + 1;
        for (String name : names) {
            int distance = word.length() > TEXT_MAX
                    ? bestDistance
                    : EditDistance.between(typed, name.toLowerCase(Locale.ROOT));
            // Of two equally near options, prefer the one that is a prefix of the argument:
            // --serverz means --server, not --servers.
            boolean isPrefix = nearest != null
                    && distance == bestDistance
                    && word.startsWith("--")
                    && word.startsWith(name);
            if (distance < bestDistance || isPrefix) {
                bestDistance = distance;
                nearest = name;
            }
        }
        return nearest == null ? "" : "; did you mean " + nearest + "?";
    }
}
