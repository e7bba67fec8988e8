package io.ringkv.node.core.request;

import io.ringkv.node.core.rows.Key;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

/**
 * One data request, from its arrival to its reply.
 *
 * @param connection the connection for the reply
 * @param sequence the request's number on that connection
 * @param arrivedAt monotonic nanoseconds
 * @param deadline monotonic nanoseconds; an operation that is still undecided at this time fails
 * @param forwarded whether another node has forwarded the request, so that it must not be forwarded again
 */
public record Operation(
        long connection,
        long sequence,
        Request request,
        int slot,
        Key key,
        Level level,
        long arrivedAt,
        long deadline,
        boolean forwarded) {

    /** The consistency level: how many replicas must take part before the reply. */
    public enum Level {
        ONE,
        QUORUM,
        ALL
    }

    public Operation with(Request changed) {
        return new Operation(
                connection, sequence, changed, slot, key, level, arrivedAt, deadline, forwarded);
    }

    public Verb verb() {
        return request.verb();
    }

    /**
     * Whether the client follows redirects to the primary itself. Such a request has {@code --forwarded}, but no epoch.
     */
    public boolean followsRedirection() {
        return !forwarded && request.has(Option.FORWARDED);
    }

    /** Returns a number that differs from request to request, for commands that choose elements at random. */
    public long seed() {
        return (arrivedAt * 31 + connection) * 0x9E3779B97F4A7C15L + sequence;
    }

    public boolean isWrite() {
        return request.writes();
    }

    /** Whether the request is evaluated against several rows of its slot, and written as one log entry. */
    public static boolean isMultiKey(Request request) {
        return switch (request.verb()) {
            case BATCH, CALL, EVAL, COPY, RENAME -> true;
            default -> false;
        };
    }
}
