package io.ringkv.redis.wire;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/**
 * A parsed reply. RESP3 maps and sets become arrays, as RESP2 would send them.
 *
 * @param bytes the content of a string or an error, or the digits of an integer; empty for other types
 * @param elements empty unless this is an array
 */
public record RespValue(Type type, byte[] bytes, List<RespValue> elements) {
    public enum Type {
        SIMPLE,
        ERROR,
        INTEGER,
        BULK,
        NIL,
        ARRAY
    }

    public static final RespValue NIL = new RespValue(Type.NIL, new byte[0], List.of());

    /** @throws IllegalArgumentException if the bytes do not start with a complete reply */
    public static RespValue parse(byte[] reply) {
        return new RespCursor(reply).read();
    }

    /** Returns the message if the encoded reply is an error, else null. */
    public static @Nullable String errorIn(byte @Nullable [] reply) {
        return reply != null && reply.length > 0 && reply[0] == '-'
                ? parse(reply).text()
                : null;
    }

    /** Whether the encoded reply is nil, in either version of RESP. */
    public static boolean isNil(byte @Nullable [] reply) {
        return reply != null
                && reply.length > 1
                && (reply[0] == '_' || (reply[0] == '$' || reply[0] == '*') && reply[1] == '-');
    }

    /** Returns {@link #bytes} decoded as UTF-8. */
    public String text() {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** Returns the value of an integer, and 0 for other types. */
    public long number() {
        return type == Type.INTEGER ? Long.parseLong(text()) : 0;
    }

    /** Whether this is an error with the given prefix. */
    public boolean isError(String start) {
        return type == Type.ERROR && text().startsWith(start);
    }

    /** Returns the first error of the reply, also from within an array such as that of {@code EXEC}; null if there is none. */
    public @Nullable String firstError() {
        return type == Type.ERROR
                ? text()
                : elements.stream()
                        .map(RespValue::firstError)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null);
    }
}
