package io.ringkv.runtime.process;

import io.ringkv.protocol.view.Address;
import io.ringkv.runtime.text.TextLines;
import io.ringkv.runtime.text.WhiteSpace;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Parses option values and collects all errors, so that one start reports them together. Each problem is one line: what
 * is wrong, why, and what to do. An invalid option yields a placeholder value, with which no server starts.
 */
public final class Problems {
    private final List<String> all = new ArrayList<>();
    private final Map<String, String> sources = new TreeMap<>();

    /** Records the source of an option that is not on the command line, so that its problems name that source. */
    public void recordSource(String option, String source) {
        sources.put(option, source);
    }

    /** @param problem starts with the name of its option, if it concerns one */
    public void add(String problem) {
        String option = problem.split("[^a-z-]", 2)[0];
        String source = sources.get(option);
        all.add(source == null ? problem : source + ": " + problem);
    }

    public List<String> all() {
        return List.copyOf(all);
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    /** Returns a number within bounds, both included. */
    public int number(String option, String text, int min, int max) {
        try {
            long number = Long.parseLong(text);
            if (number >= min && number <= max) {
                return (int) number;
            }
        } catch (NumberFormatException e) {
            // The problem below also covers this case.
        }
        add(option + "=" + text + " must be a number from " + min + " to " + max);
        return min;
    }

    /** Returns a duration, given with its unit, in nanoseconds. */
    public long nanos(String option, String text) {
        String number = text.replaceAll("[a-z]+$", "");
        long unit = switch (text.substring(number.length())) {
            case "ms" -> 1_000_000L;
            case "s" -> 1_000_000_000L;
            case "m" -> 60_000_000_000L;
            case "h" -> 3_600_000_000_000L;
            default -> 0;
        };
        if (unit > 0 && number.matches("[0-9]{1,6}")) {
            return Long.parseLong(number) * unit;
        }
        add(option + "=" + text + " must be a duration with its unit, such as 500ms, 3s or 10m,"
                + " of at most six digits");
        return 0;
    }

    /** Returns the constant that the text names. */
    public <E extends Enum<E>> E enumValue(String option, String text, Class<E> enumType) {
        List<String> names = new ArrayList<>();
        for (E enumValue : enumType.getEnumConstants()) {
            String name = enumValue.name().toLowerCase(Locale.ROOT).replace('_', '-');
            if (name.equals(text)) {
                return enumValue;
            }
            names.add(name);
        }
        add(option + "=" + text + " must be one of " + String.join(", ", names));
        return enumType.getEnumConstants()[0];
    }

    public Address address(String option, String text) {
        try {
            return Address.parseOption(text);
        } catch (IllegalArgumentException e) {
            add(option + ": " + e.getMessage());
            return new Address(Address.LOOPBACK, 1);
        }
    }

    /** Validates and returns a name that is sent in the protocol. */
    public @Nullable String name(String option, @Nullable String text) {
        if (text != null && !text.matches("[A-Za-z0-9._-]{1,64}")) {
            add(option + "='" + text + "' must be 1 to 64 letters, digits and . _ -");
        }
        return text;
    }

    public Path directory(String option, @Nullable String text) {
        if (text == null || text.isBlank()) {
            add(option + " is missing: it says where this process keeps its files; give it a"
                    + " directory of its own");
            return Path.of(".");
        }
        try {
            Path path = Path.of(text);
            for (Path part = path; part != null; part = part.getParent()) {
                if (Files.exists(part) && !Files.isDirectory(part)) {
                    add(option + "=" + text + ": " + part + " is a file; give a directory");
                }
            }
            return path;
        } catch (InvalidPathException e) {
            add(option + "=" + text + " is not a path: " + e.getReason() + "; give a directory");
            return Path.of(".");
        }
    }

    /** Returns the secret in a file, without the white space around it. */
    public String secret(String option, String file) {
        try {
            String secret = WhiteSpace.strip(String.join("\n", TextLines.of(Path.of(file))));
            if (!secret.matches("[!-~]{1,256}")) {
                add(option + "=" + file
                        + " must hold 1 to 256 printable characters without spaces, on one line");
            }
            return secret;
        } catch (IOException e) {
            add(option + "=" + file + " cannot be read: " + FileProblem.whyAndWhatToDo(e));
            return "";
        } catch (InvalidPathException e) {
            add(option + "=" + file + " is not a path: " + e.getReason() + "; give a file");
            return "";
        }
    }

    /** Returns the path of a file that can be read. */
    public Path file(String option, String text) {
        try {
            Path file = Path.of(text);
            Files.newInputStream(file).close();
            return file;
        } catch (IOException e) {
            add(option + "=" + text + " cannot be read: " + FileProblem.whyAndWhatToDo(e));
        } catch (InvalidPathException e) {
            add(option + "=" + text + " is not a path: " + e.getReason() + "; give a file");
        }
        return Path.of("");
    }
}
