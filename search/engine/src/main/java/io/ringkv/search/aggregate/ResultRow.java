package io.ringkv.search.aggregate;

import io.ringkv.redis.wire.RespWriter;
import io.ringkv.search.document.NamedValue;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/** The values of the {@link Properties} for one document or group. */
public final class ResultRow {
    private static final int BYTES = 96;

    private final List<String> names;
    private final @Nullable Value[] values;

    /** What {@code LOAD *} has read, and no step names. */
    private final List<NamedValue> others;

    ResultRow(List<String> names, List<NamedValue> others) {
        this.names = names;
        this.values = new Value[names.size()];
        this.others = others;
    }

    boolean has(int property) {
        return values[property] != null;
    }

    /** Returns {@link Value#NULL} if the row lacks the property. */
    Value get(int property) {
        Value value = values[property];
        return value == null ? Value.NULL : value;
    }

    void set(int property, Value value) {
        values[property] = value;
    }

    /** Returns an estimate of its memory. */
    public long bytes() {
        long bytes = BYTES + (long) Long.BYTES * values.length;
        for (Value value : values) {
            bytes += value == null ? 0 : value.bytes();
        }
        for (NamedValue other : others) {
            bytes += NamedValue.BYTES + (long) other.name().length() + other.text().length;
        }
        return bytes;
    }

    /** Writes a map without the properties that the row lacks. */
    public void write(RespWriter out) {
        out.map(others.size() + Arrays.stream(values).filter(Objects::nonNull).count());
        for (int i = 0; i < values.length; i++) {
            if (has(i)) {
                out.bulk(names.get(i).getBytes(StandardCharsets.UTF_8));
                get(i).write(out);
            }
        }
        for (NamedValue other : others) {
            out.bulk(other.nameBytes());
            out.bulk(other.text());
        }
    }
}
