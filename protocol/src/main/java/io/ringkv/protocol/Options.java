package io.ringkv.protocol;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/**
 * The options of one request with their values, as given. Immutable. Most requests have none and share {@link #NONE}.
 * The others have so few that searching an array costs less than a map.
 */
final class Options {
    static final Options NONE = new Options(new Option[0], new String[0], 0);

    private final Option[] options;
    private final @Nullable String[] values;

    /** Has the {@linkplain #bitOf bit} of each option, so that few lookups of absent ones need a search. */
    private final long filter;

    private Options(Option[] options, @Nullable String[] values, long filter) {
        this.options = options;
        this.values = values;
        this.filter = filter;
    }

    private static long bitOf(Option option) {
        return 1L << option.ordinal() % Long.SIZE;
    }

    int size() {
        return options.length;
    }

    Option option(int i) {
        return options[i];
    }

    int indexOf(Option option) {
        for (int i = 0; (filter & bitOf(option)) != 0 && i < options.length; i++) {
            if (options[i] == option) {
                return i;
            }
        }
        return -1;
    }

    @Nullable
    String get(Option option) {
        int i = indexOf(option);
        return i < 0 ? null : values[i];
    }

    Options with(Option option, @Nullable String value) {
        int i = indexOf(option);
        int length = i < 0 ? options.length + 1 : options.length;
        // Unless it is inlined, Arrays.copyOf allocates such arrays by reflection.
        Option[] names = new Option[length];
        @Nullable String[] changed = new String[length];
        for (int j = 0; j < options.length; j++) {
            names[j] = options[j];
            changed[j] = values[j];
        }
        names[i < 0 ? length - 1 : i] = option;
        changed[i < 0 ? length - 1 : i] = value;
        return new Options(names, changed, filter | bitOf(option));
    }

    Options without(Option option) {
        Options rest = NONE;
        for (int i = 0; i < options.length; i++) {
            rest = options[i] == option ? rest : rest.with(options[i], values[i]);
        }
        return rest;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Options that
                && Arrays.equals(options, that.options)
                && Arrays.equals(values, that.values);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(values);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < options.length; i++) {
            text.append(' ').append(options[i]);
            if (values[i] != null) {
                text.append('=').append(options[i].secret() ? "***" : values[i]);
            }
        }
        return text.toString();
    }
}
