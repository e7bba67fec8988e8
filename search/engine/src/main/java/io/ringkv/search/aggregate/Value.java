package io.ringkv.search.aggregate;

import io.ringkv.redis.wire.Doubles;
import io.ringkv.redis.wire.RespWriter;
import io.ringkv.search.document.NamedValue;
import io.ringkv.search.query.SearchException;
import io.ringkv.search.schema.Words;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A value in a row. Strings are binary, and have one character for each byte. The natural order is total, and lets a hash table
 * of values stay fast even if a client chooses them to collide.
 */
final class Value implements Comparable<Value> {
    static final Value NULL = new Value(Kind.NULL, Double.NaN, "", List.of(), null);
    private static final Value TRUE = of(1);
    private static final Value FALSE = of(0);
    private static final int BYTES = 96;

    /** In their order. */
    enum Kind {
        NUMBER,
        STRING,
        LIST,
        NULL
    }

    private final Kind kind;
    private final double number;
    private final String string;
    private final List<Value> elements;

    /** What the client gets instead; null if that is the value itself. */
    private final byte @Nullable [] shown;

    private Value(
            Kind kind,
            double number,
            String string,
            List<Value> elements,
            byte @Nullable [] shown) {
        this.kind = kind;
        this.number = number;
        this.string = string;
        this.elements = elements;
        this.shown = shown;
    }

    static Value of(double number) {
        // Adding zero removes the sign of a negative zero, which would be a group of its own.
        return new Value(Kind.NUMBER, number + 0.0, "", List.of(), null);
    }

    static Value of(boolean condition) {
        return condition ? TRUE : FALSE;
    }

    static Value of(String binary) {
        return new Value(Kind.STRING, Double.NaN, binary, List.of(), null);
    }

    static Value of(byte[] bytes) {
        return of(new String(bytes, StandardCharsets.ISO_8859_1));
    }

    /** @param elements none of them is a list */
    static Value of(List<Value> elements) {
        return new Value(Kind.LIST, Double.NaN, "", elements, null);
    }

    static Value of(NamedValue loaded) {
        double number = loaded.isNumber() ? Doubles.parse(loaded.text()) : Double.NaN;
        return Double.isNaN(number) ? of(loaded.text()) : of(number);
    }

    Value shownAs(byte[] text) {
        return new Value(kind, number, string, elements, text);
    }

    Kind kind() {
        return kind;
    }

    boolean isNull() {
        return kind == Kind.NULL;
    }

    boolean isTrue() {
        return switch (kind) {
            case NUMBER -> number != 0;
            case STRING -> !string.isEmpty();
            case LIST -> !elements.isEmpty();
            case NULL -> false;
        };
    }

    /** Returns NaN unless this is a number, or a string that spells one. As in Redis, the empty string is 0. */
    double asNumber() {
        if (kind != Kind.STRING) {
            return number;
        }
        return string.isEmpty() ? 0 : Doubles.parse(string.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Like {@link #asNumber}, but throws if there is no number. */
    double toNumber() {
        double converted = asNumber();
        if (Double.isNaN(converted) && kind != Kind.NUMBER) {
            throw new SearchException("Could not convert " + description() + " to a number");
        }
        return converted;
    }

    /** Throws for a list. */
    String toText() {
        return switch (kind) {
            case NUMBER -> NumberText.of(number);
            case STRING -> string;
            case NULL -> "(null)";
            case LIST -> throw new SearchException("Could not convert a list to a string");
        };
    }

    /** Throws unless this is a string. */
    String string() {
        if (kind != Kind.STRING) {
            throw new SearchException(
                    "Invalid type of argument: expected a string, but got " + description());
        }
        return string;
    }

    private String description() {
        return kind == Kind.LIST
                ? "a list"
                : Words.quoted(Words.text(toText().getBytes(StandardCharsets.ISO_8859_1)));
    }

    /** Returns the elements of a list; any other value as the only element. */
    List<Value> elements() {
        return kind == Kind.LIST ? elements : List.of(this);
    }

    /** Returns an estimate of its memory. */
    long bytes() {
        long bytes = BYTES + (long) string.length() + (shown == null ? 0 : shown.length);
        for (Value element : elements) {
            bytes += element.bytes();
        }
        return bytes;
    }

    void write(RespWriter out) {
        if (shown != null) {
            out.bulk(shown);
        } else if (kind == Kind.LIST) {
            out.array(elements.size());
            elements.forEach(element -> element.write(out));
        } else {
            out.bulkOrNil(isNull() ? null : toText().getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    @Override
    public int compareTo(Value other) {
        if (kind != other.kind) {
            return kind.compareTo(other.kind);
        }
        return switch (kind) {
            case NUMBER -> Double.compare(number, other.number);
            case STRING -> string.compareTo(other.string);
            case LIST -> compare(elements, other.elements);
            case NULL -> 0;
        };
    }

    private static int compare(List<Value> one, List<Value> other) {
        for (int i = 0; i < Math.min(one.size(), other.size()); i++) {
            int order = one.get(i).compareTo(other.get(i));
            if (order != 0) {
                return order;
            }
        }
        return Integer.compare(one.size(), other.size());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Value value && compareTo(value) == 0;
    }

    @Override
    public int hashCode() {
        return 31 * (Double.hashCode(number) + string.hashCode()) + elements.hashCode();
    }
}
