package io.ringkv.protocol;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/**
 * A reply that the decoder generates itself, sent in order with the replies to the surrounding requests. It is either
 * an error about a line that is not a valid request, or raw bytes for a client of another protocol. A refusal that
 * {@link #closes} the connection does so after it is sent, because the following bytes may not be lines.
 */
public final class Refusal implements Inbound {
    private final @Nullable Reply reply;
    private final byte @Nullable [] raw;
    private final boolean closes;

    private Refusal(@Nullable Reply reply, byte @Nullable [] raw, boolean closes) {
        this.reply = reply;
        this.raw = raw;
        this.closes = closes;
    }

    public static Refusal of(Reply reply, boolean closes) {
        return new Refusal(reply, null, closes);
    }

    public static Refusal raw(byte[] bytes, boolean closes) {
        return new Refusal(null, bytes, closes);
    }

    /** Returns the reply, or null if this refusal consists of {@link #raw} bytes. */
    public @Nullable Reply reply() {
        return reply;
    }

    /** Returns the bytes to send unchanged, or null if this refusal is a {@link #reply}. */
    public byte @Nullable [] raw() {
        return raw;
    }

    public boolean closes() {
        return closes;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Refusal that
                && closes == that.closes
                && Arrays.equals(raw, that.raw)
                && (reply == null ? that.reply == null : reply.equals(that.reply));
    }

    @Override
    public int hashCode() {
        return reply == null ? Arrays.hashCode(raw) : reply.hashCode();
    }

    @Override
    public String toString() {
        String content =
                reply == null ? (raw == null ? 0 : raw.length) + " bytes" : reply.toString();
        return "Refusal[" + content + (closes ? ", closes]" : "]");
    }
}
