package io.ringkv.cli.bench;

import org.jspecify.annotations.Nullable;

/**
 * One parsed line of a reply.
 *
 * @param blockBytes the length of the block after the line, including its line ending
 * @param error an error code, or {@link #ABSENT}; null for success
 */
public record ReplyLine(int blockBytes, @Nullable String error) {
    /** The key does not exist. This is a valid reply, but unexpected, because a run writes all its keys first. */
    public static final String ABSENT = "NOT_FOUND";

    /** Completes the oldest pending operation. */
    public static final ReplyLine DONE = new ReplyLine(0, null);

    /** Completes the oldest pending operation with a value of the given length. */
    public static ReplyLine value(int bytes) {
        return new ReplyLine(bytes + 2, null);
    }

    public static ReplyLine failed(String code) {
        return new ReplyLine(0, code);
    }

    /** Whether the server refused the request. */
    boolean isRefusal() {
        return error != null && !error.equals(ABSENT);
    }
}
