package io.ringkv.node.core.request;


import io.ringkv.node.core.rows.Key;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

/**
 * One data request from its arrival to its one answer.
 *
 * @param connection the connection for the answer
 * @param sequence the request's number on that connection
 * @param arrivedAt monotonic nanoseconds
 * @param deadline monotonic nanoseconds; an operation that is undecided then gets an error
 * @param forwarded another node has forwarded the request, and it must not be forwarded again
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

    /** The number of replicas behind an answer. */
    public enum Level {
        ONE,
        QUORUM,
        ALL
    }

    public Verb verb() {
        return request.verb();
    }

    /** Whether its client goes to the primary itself. Such a request has the mark of a forwarded one, but no epoch. */
    public boolean followsRedirection() {
        return !forwarded && request.has(Option.FORWARDED);
    }

    public boolean isWrite() {
        return request.writes();
    }
}
