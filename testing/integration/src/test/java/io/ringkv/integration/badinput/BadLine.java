package io.ringkv.integration.badinput;

import java.util.List;

/**
 * One command line that must be rejected.
 *
 * @param subject the command, followed by the wrong option or argument if there is one: {@code get --level}
 * @param words the arguments after {@code kv}
 * @param expectedParts the expected parts of the error message: what is wrong, why, and what to do next
 */
record BadLine(
        String subject, Kind kind, int exitCode, List<String> words, List<String> expectedParts) {
    static final int USAGE = 2;

    /** The kind of mistake. */
    enum Kind {
        MISSING,
        EXTRA,
        CONTRADICTORY,
        MALFORMED,
        RANGE,
        /**
         * A placeholder row: no contradictory line exists, because the option can be combined with every other option.
         */
        NO_CONFLICTS
    }

    static BadLine derived(String subject, Kind kind, List<String> words, String... expectedParts) {
        return new BadLine(subject, kind, USAGE, List.copyOf(words), List.of(expectedParts));
    }

    /** Returns the wrong option, or the label of the wrong argument; empty if the whole command is wrong. */
    String argument() {
        int space = subject.indexOf(' ');
        return space < 0 ? "" : subject.substring(space + 1);
    }

    /** Returns the option's value, or the option's name if it has none. */
    String value() {
        String option = argument() + "=";
        return words.stream()
                .filter(word -> word.startsWith(option) && !word.equals(option))
                .map(word -> word.substring(option.length()))
                .findFirst()
                .orElse(argument());
    }

    String command() {
        int space = subject.indexOf(' ');
        return space < 0 ? subject : subject.substring(0, space);
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(java.util.Locale.ROOT) + ": " + String.join(" ", words);
    }
}
