package io.ringkv.model.access;

import java.nio.charset.StandardCharsets;

/**
 * Why a user is denied a request.
 *
 * @param name the command, key, key prefix, channel or database that the user's rules do not allow
 * @param allowedBefore how many keys or channels of the request have passed the check before this one
 */
public record Denial(Kind kind, String name, int allowedBefore) {
    /** In the order of the checks. */
    public enum Kind {
        COMMAND,
        DATABASE,
        KEY,
        CHANNEL
    }

    public Denial(Kind kind, String name) {
        this(kind, name, 0);
    }

    public static Denial ofCommand(String name) {
        return new Denial(Kind.COMMAND, name);
    }

    public static Denial ofKey(byte[] key) {
        return ofKey(key, 0);
    }

    public static Denial ofKey(byte[] key, int allowedBefore) {
        return new Denial(Kind.KEY, new String(key, StandardCharsets.UTF_8), allowedBefore);
    }

    public static Denial ofChannel(byte[] channel, int allowedBefore) {
        return new Denial(Kind.CHANNEL, new String(channel, StandardCharsets.UTF_8), allowedBefore);
    }

    /** Whether more of the request was allowed. As in Redis, that decides which selector's denial is reported. */
    boolean isCloserThan(Denial other) {
        return kind == other.kind
                ? allowedBefore > other.allowedBefore
                : kind.compareTo(other.kind) > 0;
    }
}
