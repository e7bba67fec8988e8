package io.ringkv.client;

import io.ringkv.redis.wire.RespValue;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;

/** The reply to a Redis command: nil, an integer, a string, or a list of replies. See {@link RingKvClient#call(String...)}. */
public final class CommandReply {
    private final RespValue value;

    private CommandReply(RespValue value) {
        this.value = value;
    }

    /** @param resp null for nil */
    static CommandReply parse(byte @Nullable [] resp) {
        return new CommandReply(resp == null ? RespValue.NIL : RespValue.parse(resp));
    }

    /** Whether the reply is nil, as for a key that does not exist. */
    public boolean isNil() {
        return value.type() == RespValue.Type.NIL;
    }

    /**
     * Returns the bytes of a string, or the digits of an integer.
     *
     * @throws IllegalStateException if the reply is nil or a list
     */
    public byte[] bytes() {
        if (isNil() || value.type() == RespValue.Type.ARRAY) {
            throw new IllegalStateException(
                    "the reply is " + (isNil() ? "nil" : "a list") + ", not a string");
        }
        return value.bytes().clone();
    }

    /** Returns {@link #bytes} decoded as UTF-8. */
    public String text() {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    /**
     * Returns an integer, or a string that holds one.
     *
     * @throws NumberFormatException for any other string
     */
    public long integer() {
        return Long.parseLong(text());
    }

    /**
     * Returns the elements of a list.
     *
     * @throws IllegalStateException if the reply is not a list
     */
    public List<CommandReply> list() {
        if (value.type() != RespValue.Type.ARRAY) {
            throw new IllegalStateException(
                    "the reply is " + (isNil() ? "nil" : "a single value") + ", not a list");
        }
        return value.elements().stream().map(CommandReply::new).toList();
    }

    @Override
    public String toString() {
        return isNil() ? "nil" : value.type() == RespValue.Type.ARRAY ? list().toString() : text();
    }
}
