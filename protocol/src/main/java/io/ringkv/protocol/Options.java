package io.ringkv.protocol;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/**
 * The options of one request with their values, as given. Immutable. Most requests have none and share {@link #NONE}.
 * The others have so few that a linked list, from the last to the first, costs less than a map.
 */
final class Options {
    static final Options NONE = new Options();

    private final @Nullable Option last;
    private final @Nullable String lastValue;
    private final Options earlier;
    private final int size;

    /** Has the {@linkplain #bitOf bit} of each option, so that few lookups of absent ones need a search. */
    private final long filter;

    private Options() {
        last = null;
        lastValue = null;
        earlier = this;
        size = 0;
        filter = 0;
    }

    private Options(Options earlier, Option last, @Nullable String lastValue) {
        this.last = last;
        this.lastValue = lastValue;
        this.earlier = earlier;
        size = earlier.size + 1;
        filter = earlier.filter | bitOf(last);
    }

    private static long bitOf(Option option) {
        return 1L << option.ordinal() % Long.SIZE;
    }

    int size() {
        return size;
    }

    Option option(int i) {
        Options prefix = this;
        while (prefix.size > i + 1) {
            prefix = prefix.earlier;
        }
        return prefix.last();
    }

    private Option last() {
        return Objects.requireNonNull(last);
    }

    /** Returns the options up to this one; none if it is absent. */
    private Options upTo(Option option) {
        for (Options prefix = this; (prefix.filter & bitOf(option)) != 0; prefix = prefix.earlier) {
            if (prefix.last == option) {
                return prefix;
            }
        }
        return NONE;
    }

    boolean has(Option option) {
        return upTo(option).size > 0;
    }

    @Nullable
    String get(Option option) {
        return upTo(option).lastValue;
    }

    /** An option that is present keeps its place. */
    Options with(Option option, @Nullable String value) {
        if (!has(option)) {
            return new Options(this, option, value);
        }
        return last == option
                ? new Options(earlier, option, value)
                : new Options(earlier.with(option, value), last(), lastValue);
    }

    Options without(Option option) {
        if (!has(option)) {
            return this;
        }
        return last == option ? earlier : new Options(earlier.without(option), last(), lastValue);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Options that
                && last == that.last
                && Objects.equals(lastValue, that.lastValue)
                && (size == 0 || earlier.equals(that.earlier));
    }

    @Override
    public int hashCode() {
        return Objects.hash(filter, lastValue);
    }

    @Override
    public String toString() {
        if (last == null) {
            return "";
        }
        return earlier + " " + last
                + (lastValue == null ? "" : "=" + (last.secret() ? "***" : lastValue));
    }
}
