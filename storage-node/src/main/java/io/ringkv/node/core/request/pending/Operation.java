package io.ringkv.node.core.request.pending;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.request.model.Forwarded;
import io.ringkv.node.core.request.retry.Attempt;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.Flag;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Level;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.request.RunAction;
import io.ringkv.redis.request.Timeout;
import io.ringkv.redis.request.WaiterAttempt;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * One data request, from its arrival to its reply.
 *
 * @param connection the connection for the reply
 * @param sequence the request's number on that connection
 * @param keys see {@link #keysOf}
 * @param arrivedAt monotonic nanoseconds
 * @param deadline monotonic nanoseconds; an operation that is still undecided at this time fails
 * @param forwarded set once the client's node has sent the request to a primary, which may be itself; it is then not forwarded again
 * @param localSender gets the reply if the client's node has sent the request to itself
 * @param retry set on the client's node while the request waits for another attempt
 * @param onReply gets the reply in place of the client, if this node has split the client's request, or has queued it
 */
public record Operation(
        long connection,
        long sequence,
        DataRequest request,
        Key[] keys,
        long arrivedAt,
        long deadline,
        @Nullable Forwarded forwarded,
        Peer.@Nullable ReplyHandler localSender,
        @Nullable RetryState retry,
        @Nullable Consumer<Reply> onReply) {

    /** The data of more keys would not stay in the CPU cache between its prefetch and its use. */
    private static final int HASHED_KEYS_MAX = Rows.PREFETCHED_KEYS_MAX;

    /** Hashes the keys of a command or a run, for the prefetch and the execution. Of other requests, it takes the one that decides the slot. */
    public static Key[] keysOf(DataRequest request) {
        Action action = request.action();
        if (!(action instanceof CommandAction) && !request.isRun()) {
            return new Key[] {new Key(request.slot(), action.key())};
        }
        List<byte[]> names = action.keys();
        Key[] keys = new Key[Math.min(HASHED_KEYS_MAX, names.size())];
        for (int i = 0; i < keys.length; i++) {
            keys[i] = new Key(Slots.of(request.database(), names.get(i)), names.get(i));
        }
        return keys;
    }

    public int slot() {
        return keys[0].slot();
    }

    public Key key() {
        return keys[0];
    }

    public Action action() {
        return request.action();
    }

    /** Returns the action of an operation that is known to be a Redis command. */
    public CommandAction command() {
        return (CommandAction) request.action();
    }

    /** Returns the blocked client of an operation that is known to have one. */
    public WaiterAttempt waiter() {
        return Objects.requireNonNull(request.origin().waiter());
    }

    /** Returns the number of commands of a run; otherwise 1. */
    public int commandCount() {
        return request.commandCount();
    }

    /** Whether this is the attempt of a blocked client that waits for keys of several slots. */
    public boolean waitsInSeveralSlots() {
        return request.isOfWaiter() && command().args().waitsInSeveralSlots(request.database());
    }

    public Level level() {
        return request.route().level();
    }

    private Operation with(DataRequest changed, long until, @Nullable Consumer<Reply> receiver) {
        return new Operation(
                connection,
                sequence,
                changed,
                keys,
                arrivedAt,
                until,
                forwarded,
                localSender,
                retry,
                receiver);
    }

    private Operation with(
            @Nullable Forwarded header,
            Peer.@Nullable ReplyHandler sender,
            @Nullable RetryState state) {
        return new Operation(
                connection,
                sequence,
                request,
                keys,
                arrivedAt,
                deadline,
                header,
                sender,
                state,
                onReply);
    }

    public Operation with(DataRequest changed) {
        return with(changed, deadline, onReply);
    }

    public Operation replyingTo(Consumer<Reply> other) {
        return with(request, deadline, other);
    }

    /** Postpones the deadline as far as the sender allows; not at all if the client has set a timeout. */
    public Operation extendedBy(long nanos) {
        long later = Math.min(deadline + nanos, arrivedAt + queueNanos());
        return with(request, Math.max(deadline, later), onReply);
    }

    public Operation withRetryState(@Nullable RetryState state) {
        return with(null, null, state);
    }

    /** Returns the operation as this node executes it for itself. */
    public Operation sentBy(Peer.ReplyHandler sender, Forwarded header) {
        return with(header, sender, null);
    }

    /** Returns one command of this run. It arrives a nanosecond after the previous one, so that their {@linkplain #seed seeds} differ. */
    public Operation partOfRun(int index, DataRequest part, long defaultTimeoutNanos) {

        long timeoutNanos =
                Math.min(part.route().timeout().orDefault(defaultTimeoutNanos), Timeout.NANOS_MAX);
        return new Operation(
                connection,
                sequence,
                part,
                keysOf(part),
                arrivedAt + index,
                Math.max(deadline, arrivedAt + timeoutNanos),
                null,
                null,
                null,
                null);
    }

    /** Returns a request that is sent in place of this one, or of a part of it. */
    public Operation part(
            DataRequest part, @Nullable Forwarded header, @Nullable Consumer<Reply> receiver) {
        return new Operation(
                connection,
                sequence,
                part,
                keysOf(part),
                arrivedAt,
                deadline,
                header,
                null,
                null,
                receiver);
    }

    /** Returns this run as a new request of another connection. */
    public Operation startedAgainBy(long other) {
        DataRequest run = ((RunAction) action()).toRequest();
        return new Operation(
                other, sequence, run, keys, arrivedAt, deadline, null, null, null, null);
    }

    /** See {@link Forwarded#queueNanos}. */
    public long queueNanos() {
        return forwarded == null ? request.route().timeout().queueNanos() : forwarded.queueNanos();
    }

    /** Returns the header for sending the operation to a node of its slot now. */
    public Forwarded headerAt(long now, DurableView views, @Nullable Attempt attempt) {
        return new Forwarded(
                views.epoch(), deadline - now, queueNanos(), 0, attempt, views.isNewestOfNode());
    }

    /** Whether the operation counts as a use of its keys. */
    public boolean touchesKeys() {
        return request.origin().touchesKeys()
                && !(action() instanceof CommandAction command
                        && command.args().command().has(Flag.NO_TOUCH));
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

    /** Returns the epoch of the sender's view; {@link Route#NO_EPOCH} if it has named none. */
    public long epoch() {
        return forwarded == null ? request.route().epoch() : forwarded.epoch();
    }

    public Verb verb() {
        return action().verb();
    }

    /** Whether the client follows redirects to the primary itself. */
    public boolean followsRedirection() {
        return forwarded == null && request.route().followsRedirects();
    }

    /** Returns a number that differs from request to request, for commands that choose elements at random. */
    public long seed() {
        return (arrivedAt * 31 + connection) * 0x9E3779B97F4A7C15L + sequence;
    }

    public boolean isWrite() {
        return action().writes();
    }
}
