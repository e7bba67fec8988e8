package io.ringkv.protocol;

import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

/**
 * The {@code name=value} pairs of one line, in the order written. Immutable. A line has a handful of pairs at most, so
 * searching an array costs less than a map. A version is converted to text lazily, because nearly every reply has one.
 */
public final class Fields {
    /** No fields. */
    public static final Fields NONE = new Fields(new Object[0]);

    /** Reserved for the length of a block on the wire, so no field can have this name. */
    public static final String LENGTH = "len";

    /** Alternating names and values; a value's {@code toString} is the field's text. */
    private final Object[] pairs;

    private Fields(Object[] pairs) {
        this.pairs = pairs;
    }

    /**
     * Returns the fields in an array.
     *
     * @param pairs alternating names and values, the names valid and distinct; the array is not copied
     */
    public static Fields taking(String[] pairs) {
        return pairs.length == 0 ? NONE : new Fields(pairs);
    }

    static Fields ofVersion(Version version) {
        return new Fields(new Object[] {"v", version});
    }

    static Fields ofWrite(Version version, String acks) {
        return new Fields(new Object[] {"v", version, "acks", acks});
    }

    /** Returns the number of fields. */
    public int size() {
        return pairs.length / 2;
    }

    /** Returns the name of the field at this index, from 0. */
    public String name(int i) {
        return (String) pairs[2 * i];
    }

    /** Returns the value of the field at this index, from 0. */
    public String value(int i) {
        return pairs[2 * i + 1].toString();
    }

    /** Returns the value if the field holds a {@code Version}, else null. */
    public @Nullable Version version(int i) {
        return pairs[2 * i + 1] instanceof Version version ? version : null;
    }

    /** Returns null if the field is absent or is not a version. */
    public @Nullable Version version(String name) {
        int i = indexOf(name);
        return i < 0
                ? null
                : pairs[2 * i + 1] instanceof Version version ? version : Version.parse(value(i));
    }

    /** Returns the value of the field with this name; null if there is none. */
    public @Nullable String get(String name) {
        int i = indexOf(name);
        return i < 0 ? null : value(i);
    }

    /** Returns a field as a number, or {@code orElse} if it is absent or is not a non-negative long. */
    public long getLong(String name, long orElse) {
        String value = get(name);
        long number = value == null ? -1 : OptionKind.number(value);
        return number < 0 ? orElse : number;
    }

    /** Returns a copy with this field appended, or with its value replaced if the field exists. */
    public Fields with(String name, String value) {
        return withObject(name, value);
    }

    Fields with(String name, Version value) {
        return withObject(name, value);
    }

    private Fields withObject(String name, Object value) {
        int i = indexOf(name);
        if (i < 0 && (!isName(name) || name.equals(LENGTH))) {
            throw new IllegalArgumentException("a field cannot be called '" + name + "'");
        }
        Object[] changed = new Object[i < 0 ? pairs.length + 2 : pairs.length];
        System.arraycopy(pairs, 0, changed, 0, pairs.length);
        int at = i < 0 ? pairs.length : 2 * i;
        changed[at] = name;
        changed[at + 1] = value;
        return new Fields(changed);
    }

    /** True for a name that needs no quotes before '=': letters, digits, '.', '_' and '-', starting with a letter. */
    public static boolean isName(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean letter = c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z';
            boolean other = c >= '0' && c <= '9' || c == '.' || c == '_' || c == '-';
            if (!letter && (i == 0 || !other)) {
                return false;
            }
        }
        return !text.isEmpty();
    }

    private int indexOf(String name) {
        for (int i = 0; i < pairs.length; i += 2) {
            if (pairs[i].equals(name)) {
                return i / 2;
            }
        }
        return -1;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        if (!(other instanceof Fields that) || size() != that.size()) {
            return false;
        }
        for (int i = 0; i < size(); i++) {
            if (!name(i).equals(that.name(i)) || !value(i).equals(that.value(i))) {
                return false;
            }
        }
        return true;
    }

    @Override
    public int hashCode() {
        return toString().hashCode();
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < size(); i++) {
            text.append(i == 0 ? "" : " ").append(name(i)).append('=').append(value(i));
        }
        return text.toString();
    }
}
