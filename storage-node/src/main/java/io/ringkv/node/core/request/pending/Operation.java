package io.ringkv.node.core.request.pending;

import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.config.NodeTiming;
import io.ringkv.node.core.request.forward.Forwarded;
import io.ringkv.node.core.request.retry.Attempt;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Flag;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;

/**
 * One data request, from its arrival to its reply.
 *
 * @param connection the connection for the reply
 * @param sequence the request's number on that connection
 * @param arrivedAt monotonic nanoseconds
 * @param deadline monotonic nanoseconds; an operation that is still undecided at this time fails
 * @param forwarded set once the client's node has sent the request to a primary, which may be itself; it is then not forwarded again
 * @param localSender gets the reply if the client's node has sent the request to itself
 * @param retry set on the client's node while the request waits for another attempt
 * @param whole gets the reply in place of the client, if this node has split the client's request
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
        @Nullable Forwarded forwarded,
        Peer.@Nullable ReplyHandler localSender,
        @Nullable RetryState retry,
        @Nullable Consumer<Reply> whole) {

    /** The consistency level: how many replicas must take part before the reply. */
    public enum Level {
        ONE,
        QUORUM,
        ALL
    }

    public Operation with(Request changed) {
        return new Operation(
                connection,
                sequence,
                changed,
                slot,
                key,
                level,
                arrivedAt,
                deadline,
                forwarded,
                localSender,
                retry,
                whole);
    }

    public Operation with(RetryState state) {
        return new Operation(
                connection,
                sequence,
                request,
                slot,
                key,
                level,
                arrivedAt,
                deadline,
                null,
                null,
                state,
                whole);
    }

    /** Postpones the deadline as far as the sender allows; not at all if the client has set a timeout. */
    public Operation extendedBy(long nanos) {
        long allowed = request.nanosOption(
                Option.QUEUE_TIMEOUT,
                request.has(Option.TIMEOUT) ? 0 : NodeTiming.REQUEST_NANOS_MAX);
        long later = Math.max(deadline, Math.min(deadline + nanos, arrivedAt + allowed));
        return new Operation(
                connection,
                sequence,
                request,
                slot,
                key,
                level,
                arrivedAt,
                later,
                forwarded,
                localSender,
                retry,
                whole);
    }

    /** Returns the operation as this node executes it for itself. */
    public Operation sentBy(Peer.ReplyHandler sender, Forwarded header) {
        return new Operation(
                connection,
                sequence,
                request,
                slot,
                key,
                level,
                arrivedAt,
                deadline,
                header,
                sender,
                null,
                whole);
    }

    /** Whether the operation counts as a use of its keys. */
    public boolean touchesKeys() {
        return !(request.optionCount() > 0 && request.has(Option.NO_TOUCH))
                && !(request.invocation() instanceof Args args
                        && args.command().has(Flag.NO_TOUCH));
    }

    public boolean isForwarded() {
        return forwarded != null;
    }

    /** See {@link Forwarded#confirms}. */
    public boolean isConfirmedBySender() {
        return forwarded != null && forwarded.confirms();
    }

    public @Nullable Attempt attempt() {
        return forwarded == null ? null : forwarded.attempt();
    }

    /** Returns the epoch of the sender's view; {@link Long#MAX_VALUE} if it has named none. */
    public long epoch() {
        return forwarded == null
                ? request.longOption(Option.EPOCH, Long.MAX_VALUE)
                : forwarded.epoch();
    }

    public Verb verb() {
        return request.verb();
    }

    /**
     * Whether the client follows redirects to the primary itself. Such a request has {@code --forwarded}, but no epoch.
     */
    public boolean followsRedirection() {
        return forwarded == null && request.has(Option.FORWARDED);
    }

    /** Returns a number that differs from request to request, for commands that choose elements at random. */
    public long seed() {
        return (arrivedAt * 31 + connection) * 0x9E3779B97F4A7C15L + sequence;
    }

    public boolean isWrite() {
        return request.writes();
    }

    /** Whether the request is evaluated on a buffer of rows, unlike a verb that reads or writes a single row. */
    public static boolean isBuffered(Request request) {
        return switch (request.verb()) {
            case BATCH, CALL, EVAL, COPY, RENAME -> true;
            default -> false;
        };
    }
}
