package io.ringkv.runtime.process;

import io.ringkv.runtime.text.WhiteSpace;

import org.jspecify.annotations.Nullable;

import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Validates the value of an option, from the command line, a variable or a file. White space around it is ignored. Text
 * that a shell would have removed or expanded is rejected, because a path with such text would name the wrong
 * directory.
 */
public final class OptionValue {
    private static final Pattern QUOTED = Pattern.compile(
            "([\"'\\x{201C}\\x{201E}\\x{2018}])(.*)[\"'\\x{201D}\\x{201C}\\x{2019}]");
    private static final Pattern COMMENTED = Pattern.compile("(?:(.*?)\\s+)?#.*");
    private static final Pattern VARIABLE =
            Pattern.compile("\\$\\{?[A-Za-z_]\\w*}?|%[A-Za-z_]\\w*%|\\$\\(.*|`.*");

    private OptionValue() {}

    /** Returns the command line arguments, with the white space around option values removed. */
    static String[] cleanArguments(String[] args, Problems problems) {
        String[] cleanArguments = args.clone();
        for (int i = 0; i < args.length; i++) {
            int equals = args[i].startsWith("--") ? args[i].indexOf('=') : -1;
            if (equals > 0) {
                String option = args[i].substring(0, equals);
                cleanArguments[i] =
                        option + "=" + read(option, args[i].substring(equals + 1), problems);
            } else if (i > 0 && args[i - 1].startsWith("--") && !args[i - 1].contains("=")) {
                cleanArguments[i] = read(args[i - 1], args[i], problems);
            }
        }
        return cleanArguments;
    }

    /** Returns the value without the white space around it. Its problems are added to the list. */
    public static String read(String option, String given, Problems problems) {
        String stripped = WhiteSpace.strip(given);
        if (!stripped.equals(given) && hasServerFiles(given)) {
            problems.add(option + "=" + stripped
                    + ": white space around a path is ignored, but the directory '" + given
                    + "', which has it in its name, holds the files of a server, and '" + stripped
                    + "' is another one. Move the files to '" + stripped
                    + "', or give that directory a name without white space at its ends");
        }
        String problem = exists(stripped) ? null : problem(stripped);
        if (problem != null) {
            problems.add(option + "=" + stripped + " " + problem);
        }
        return stripped;
    }

    private static @Nullable String problem(String value) {
        Matcher quoted = QUOTED.matcher(value);
        if (quoted.matches()) {
            return "has quotes, which would be part of the value; leave them out: "
                    + quoted.group(2);
        }
        Matcher commented = COMMENTED.matcher(value);
        if (commented.matches()) {
            return "has a comment, which would be part of the value; put it on a line of its own,"
                    + " and write here only: "
                    + (commented.group(1) == null ? "the value" : commented.group(1));
        }
        if (value.startsWith("~")) {
            return "begins with ~, which only a shell replaces; write the whole path"
                    + (value.matches("~([/\\\\].*)?")
                            ? ": " + System.getProperty("user.home") + value.substring(1)
                            : "");
        }
        if (value.matches("[\"'].*")) {
            return "begins with a quote, which would be part of the value; leave it out";
        }
        Matcher variable = VARIABLE.matcher(value);
        return variable.find()
                ? "has " + variable.group()
                        + ", which only a shell replaces; write what it stands for"
                : null;
    }

    private static boolean hasServerFiles(String path) {
        try {
            return ServerDirectory.hasServerFiles(Path.of(path));
        } catch (InvalidPathException e) {
            return false;
        }
    }

    /** Whether the path exists. If so, the name is taken literally, however strange it looks. */
    private static boolean exists(String path) {
        try {
            return !path.isEmpty() && Files.exists(Path.of(path));
        } catch (InvalidPathException e) {
            return false;
        }
    }
}
