package io.ringkv.protocol;

import io.ringkv.hashing.Slots;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * One request, as decoded or to be sent. Immutable: the returned arrays are not defensive copies, and callers must not
 * modify them. Every option is valid for the verb and has a value of the right kind, so a core has to check only what
 * the values mean.
 */
public final class Request implements AnyRequest {
    private static final byte[][] NO_ARGUMENTS = new byte[0][];

    private final @Nullable String tag;
    private final Verb verb;
    private final Options options;
    private final byte[][] arguments;
    private final byte @Nullable [] value;
    private final List<Request> parts;
    private final @Nullable Invocation invocation;
    private final @Nullable ParsedValue parsed;

    private Request(
            @Nullable String tag,
            Verb verb,
            Options options,
            byte[][] arguments,
            byte @Nullable [] value,
            List<Request> parts,
            @Nullable Invocation invocation,
            @Nullable ParsedValue parsed) {
        this.parsed = parsed;
        this.tag = tag;
        this.verb = verb;
        this.options = options;
        this.arguments = arguments;
        this.value = value;
        this.parts = parts;
        this.invocation = invocation;
    }

    /** Returns a request that consists of only a verb. */
    public static Request of(Verb verb) {
        return builder(verb).build();
    }

    /** Returns a request for one key, without options. */
    public static Request of(Verb verb, byte[] key, byte @Nullable [] value) {
        requireShape(verb, 1, value != null);
        return new Request(
                null, verb, Options.NONE, new byte[][] {key}, value, List.of(), null, null);
    }

    /** Returns a {@link Verb#CALL} request without options. */
    public static Request call(Invocation invocation) {
        return new Request(
                null, Verb.CALL, Options.NONE, NO_ARGUMENTS, null, List.of(), invocation, null);
    }

    /**
     * Returns this {@link Verb#CALL} request with the Redis command that was parsed from its arguments or its block.
     */
    public Request resolved(Invocation command) {
        return new Request(tag, verb, options, NO_ARGUMENTS, null, parts, command, null);
    }

    @Override
    public @Nullable Invocation invocation() {
        return invocation;
    }

    /** Returns the name for metrics and the slow log: that of the Redis command, or else of the verb. */
    public String name() {
        return invocation == null ? verb.name() : invocation.name().toUpperCase(Locale.ROOT);
    }

    @Override
    public boolean writes() {
        return invocation == null ? verb.writes() : invocation.writes();
    }

    private static void requireShape(Verb verb, int arguments, boolean hasValue) {
        String problem = verb.shape().problem(arguments, hasValue);
        if (problem != null) {
            throw new IllegalArgumentException(verb + ": " + problem);
        }
    }

    /** Returns a builder without options or arguments. */
    public static Builder builder(Verb verb) {
        return new Builder(verb);
    }

    @Override
    public @Nullable String tag() {
        return tag;
    }

    @Override
    public Request toText() {
        return this;
    }

    @Override
    public Verb verb() {
        return verb;
    }

    /** Whether the request has a key; always true for a verb that requires one. */
    public boolean hasKey() {
        if (invocation != null) {
            return !invocation.keys().isEmpty();
        }
        return verb.shape().keyed()
                ? arguments.length > 0
                : !parts.isEmpty() && routingPart().hasKey();
    }

    /** Skips commands such as {@code PUBLISH}, which run wherever the rest of their batch does. */
    private Request routingPart() {
        for (int i = 0; i < parts.size(); i++) {
            Request part = parts.get(i);
            if (part.invocation == null || part.hasKey()) {
                return part;
            }
        }
        return parts.get(0);
    }

    /** Returns the key: the first argument of a verb with a key. That of a batch is its first key. */
    public byte[] key() {
        if (!parts.isEmpty()) {
            return routingPart().key();
        }
        if (!hasKey()) {
            throw new IllegalStateException(verb + " has no key here");
        }
        return invocation == null ? arguments[0] : invocation.keys().get(0);
    }

    /** Returns the database of the keys, 0 to 15. */
    public int database() {
        return (int) longOption(Option.DB, 0);
    }

    /** Returns the slot of the key. */
    public int slot() {
        return Slots.of(database(), key());
    }

    /** Returns all keys of a data request, including those of a batch. A script may use other keys too. */
    public List<byte[]> keys() {
        if (parts.isEmpty()) {
            return invocation == null ? arguments() : invocation.keys();
        }
        return parts.stream().flatMap(part -> part.keys().stream()).toList();
    }

    /** Whether the request has too many parts or keys to run in one turn of an event loop. */
    public boolean isLarge() {
        return parts.isEmpty()
                ? keyCount() > Limits.OPERATION_KEYS_MAX
                : parts.size() > Limits.OPERATION_KEYS_MAX
                        || keyCount() > 2 * Limits.OPERATION_KEYS_MAX;
    }

    /** Returns the number of {@link #keys}. */
    public int keyCount() {
        int count = invocation == null ? arguments.length : invocation.keys().size();
        for (int i = 0; i < parts.size(); i++) {
            count += parts.get(i).keyCount();
        }
        return count;
    }

    /** Returns this request with the given database, unless it already names a database or its verb takes none. */
    public Request in(int database) {
        return database == 0 || !verb.supports(Option.DB) || has(Option.DB)
                ? this
                : toBuilder().option(Option.DB, database).build();
    }

    /** Returns the value, whether it came as the rest of the line or as a block; null if there was none. */
    public byte @Nullable [] value() {
        return parsed == null ? value : parsed.encode();
    }

    /** Returns null unless the value was given in parsed form. */
    public @Nullable ParsedValue parsedValue() {
        return parsed;
    }

    /** Returns the value of a message that must have one. */
    public byte[] requiredValue() {
        byte[] bytes = value();
        if (bytes == null) {
            throw new IllegalArgumentException(verb + " is missing its block");
        }
        return bytes;
    }

    /** Returns the requests of a batch; empty for any other request. */
    public List<Request> parts() {
        return parts;
    }

    /** Returns the size of the value, or the total size of all values of a batch. */
    @Override
    public long valueBytes() {
        long bytes = invocation != null ? invocation.size() : value == null ? 0 : value.length;
        bytes += parsed == null ? 0 : parsed.size();
        for (int i = 0; i < parts.size(); i++) {
            bytes += parts.get(i).valueBytes();
        }
        return bytes;
    }

    /** Returns the arguments in order, including a key but not the value. */
    public List<byte[]> arguments() {
        return Collections.unmodifiableList(Arrays.asList(arguments));
    }

    /** Returns the number of {@link #arguments}. */
    public int argumentCount() {
        return arguments.length;
    }

    /** Returns the length of an argument, without allocating the list that {@link #arguments} returns. */
    public int argumentBytes(int i) {
        return arguments[i].length;
    }

    /** Returns an argument as text; {@code i} must be less than the number of {@link #arguments}. */
    public String argument(int i) {
        return new String(arguments[i], StandardCharsets.UTF_8);
    }

    /** Whether the option is present, with or without a value. */
    public boolean has(Option option) {
        return options.has(option);
    }

    /** Returns the option's value as given, or null if the option is absent or has none. */
    public @Nullable String option(Option option) {
        return options.get(option);
    }

    /** Returns the option as a number, or {@code orElse} if it is absent or not a non-negative integer. */
    public long longOption(Option option, long orElse) {
        String text = options.get(option);
        long number = text == null ? -1 : OptionKind.number(text);
        return number < 0 ? orElse : number;
    }

    /** Returns the option as a duration in nanoseconds, or {@code orElse} if it is absent. */
    public long nanosOption(Option option, long orElse) {
        String text = options.get(option);
        long nanos = text == null ? -1 : OptionKind.nanos(text);
        return nanos < 0 ? orElse : nanos;
    }

    /** Returns the number of options, for {@link #optionAt}. */
    public int optionCount() {
        return options.size();
    }

    /** Returns the option at this index, in the order in which the options were written. */
    public Option optionAt(int i) {
        return options.option(i);
    }

    /** Returns a copy with this tag; null removes it. */
    public Request withTag(@Nullable String newTag) {
        return new Request(
                newTag == null ? null : Tags.check(newTag),
                verb,
                options,
                arguments,
                value,
                parts,
                invocation,
                parsed);
    }

    /** Returns this request, which has no options, with the options of another request; the verb must accept them. */
    public Request withOptionsOf(Request other) {
        return new Request(tag, verb, other.options, arguments, value, parts, invocation, parsed);
    }

    /** Returns a builder initialized from this request. */
    public Builder toBuilder() {
        Builder builder = new Builder(verb);
        builder.tag = tag;
        builder.options = options;
        builder.arguments = arguments.clone();
        builder.count = arguments.length;
        builder.value = value;
        builder.parsed = parsed;
        builder.parts = parts;
        builder.invocation = invocation;
        return builder;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Request that
                && verb == that.verb
                && (tag == null ? that.tag == null : tag.equals(that.tag))
                && options.equals(that.options)
                && Arrays.deepEquals(arguments, that.arguments)
                && Arrays.equals(value(), that.value())
                && parts.equals(that.parts)
                && Objects.equals(invocation, that.invocation);
    }

    @Override
    public int hashCode() {
        return 31 * verb.name().hashCode() + Arrays.deepHashCode(arguments);
    }

    @Override
    public boolean changes() {
        return RequestEffects.changes(this);
    }

    /** For logs: omits the value and all secrets. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(tag == null ? "" : "@" + tag + " ");
        text.append(verb).append(options).append(invocation == null ? "" : " " + invocation);
        for (int i = 0; i < arguments.length; i++) {
            text.append(' ')
                    .append(verb.secret() || verb == Verb.CALL && i > 0 ? "***" : argument(i));
        }
        parts.forEach(part -> text.append(" (").append(part).append(')'));
        return text.append(value == null && parsed == null ? "" : " [" + valueBytes() + " bytes]")
                .toString();
    }

    /**
     * Builds a request. {@link #build} rejects a request that no decoder would accept, so the error appears where the
     * request is created. An option that is given twice keeps its last value.
     */
    public static final class Builder {
        private final Verb verb;
        private byte[][] arguments = NO_ARGUMENTS;
        private int count;
        private @Nullable String tag;
        private Options options = Options.NONE;
        private byte @Nullable [] value;
        private List<Request> parts = List.of();
        private @Nullable Invocation invocation;
        private @Nullable ParsedValue parsed;

        private Builder(Verb verb) {
            this.verb = verb;
        }

        /** Sets the tag that the reply repeats; null removes it. */
        public Builder tag(@Nullable String newTag) {
            tag = newTag == null ? null : Tags.check(newTag);
            return this;
        }

        /** Adds an option without a value. */
        public Builder option(Option option) {
            return put(option, null);
        }

        /** Adds an option. Throws IllegalArgumentException if the verb does not accept it, or the value is invalid. */
        public Builder option(Option option, String text) {
            return put(option, text);
        }

        /** Like {@link #option(Option, String)}, for a number. */
        public Builder option(Option option, long number) {
            return put(option, Long.toString(number));
        }

        /** Removes an option, if it is present. */
        public Builder without(Option option) {
            options = options.without(option);
            return this;
        }

        /** Appends an argument, without copying it. */
        public Builder argument(byte[] argument) {
            if (count == arguments.length) {
                // Nearly every request has one argument, so the initial capacity is one.
                arguments = Arrays.copyOf(arguments, Math.max(1, 2 * count));
            }
            arguments[count++] = argument;
            return this;
        }

        /** Inserts the key before the arguments given so far. */
        public Builder key(byte[] key) {
            argument(key);
            System.arraycopy(arguments, 0, arguments, 1, count - 1);
            arguments[0] = key;
            return this;
        }

        /** Appends an argument, encoded as UTF-8. */
        public Builder argument(String argument) {
            return argument(argument.getBytes(StandardCharsets.UTF_8));
        }

        /** Sets the value, without copying it; null removes it. */
        public Builder value(byte @Nullable [] newValue) {
            value = newValue;
            parsed = null;
            return this;
        }

        /** Sets a value that is encoded only when its bytes are needed. */
        public Builder parsedValue(ParsedValue newValue) {
            value = null;
            parsed = newValue;
            return this;
        }

        /** Sets the requests of a batch. */
        public Builder parts(List<Request> newParts) {
            parts = List.copyOf(newParts);
            return option(Option.COUNT, parts.size());
        }

        /**
         * Returns the request.
         *
         * @throws IllegalArgumentException when the arguments or the value do not fit the verb
         */
        public Request build() {
            requireShape(verb, count, value != null || parsed != null);
            byte[][] exact =
                    count == arguments.length ? arguments : Arrays.copyOf(arguments, count);
            return new Request(tag, verb, options, exact, value, parts, invocation, parsed);
        }

        private Builder put(Option option, @Nullable String text) {
            if (!tryOption(option, text)) {
                throw new IllegalArgumentException(
                        option + " " + option.kind().expectation() + ", not " + text);
            }
            return this;
        }

        /** Like {@link #option(Option, String)}, but returns false if the value is invalid. It is null for none. */
        public boolean tryOption(Option option, @Nullable String text) {
            if (!verb.supports(option)) {
                throw new IllegalArgumentException(verb + " does not accept " + option);
            }
            boolean isValid = option.kind().accepts(text);
            options = isValid ? options.with(option, text) : options;
            return isValid;
        }
    }
}
