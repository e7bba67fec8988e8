package io.ringkv.model.settings;

import org.jspecify.annotations.Nullable;

import java.util.Locale;

/** The values of {@link Setting#CROSS_SLOT}: what holds for the commands and pipelines that span slots. */
public enum CrossSlot {
    STRICT("every command is atomic, and pipelines take effect in order"),
    RELAXED("plain commands and pipelines are atomic and ordered only within each slot");

    private final String meaning;

    CrossSlot(String meaning) {
        this.meaning = meaning;
    }

    public String meaning() {
        return meaning;
    }

    /** @throws IllegalArgumentException if the text, in any case, names neither value */
    public static CrossSlot parse(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "strict" -> STRICT;
            case "relaxed" -> RELAXED;
            default ->
                throw new IllegalArgumentException(
                        "argument(s) must be one of the following: strict, relaxed");
        };
    }

    /** Reads a field of a reply or a file. The releases without that field were relaxed. */
    public static CrossSlot reportedAs(@Nullable String field) {
        return STRICT.toString().equals(field) ? STRICT : RELAXED;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
