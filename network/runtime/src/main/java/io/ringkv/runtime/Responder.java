package io.ringkv.runtime;

import io.netty.channel.Channel;
import io.ringkv.protocol.AnyRequest;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.KeyRequest;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Line;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.codec.PushEncoder;
import io.ringkv.protocol.message.Message;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.RunAction;
import io.ringkv.runtime.flow.Pipeline;
import io.ringkv.runtime.stats.RequestTimes;
import io.ringkv.transport.Connection;
import io.ringkv.transport.ReplyClock;

import org.jspecify.annotations.Nullable;

import java.util.stream.IntStream;

/** The output of an {@link AcceptedConnection}: its replies in request order, its messages and pushes, and their accounting. */
final class Responder {
    private static final int PUSH_BACKLOG_BYTES_MAX = 16 << 20;

    private final PausableConnection connection;
    private final ProtocolNegotiator negotiator;
    private final ReplyClock clock;
    private final Pipeline pipeline;
    private final RequestTimes times;
    private final OutputBudget.Share share;
    private final Mailboxes.Mailbox mailbox;

    /** The blocking command without a reply. It counts neither as slow nor as in flight. */
    private @Nullable DataRequest blocked;

    private long blockedSequence;
    private boolean hidesCancellation;

    /** The error of a cancelled wait, from which on nothing is written. */
    private @Nullable Line firstHidden;

    private boolean isSilent;
    private boolean isAbandoned;
    private boolean isServer;

    Responder(
            PausableConnection connection,
            Connections owner,
            ProtocolNegotiator negotiator,
            Limits limits,
            RequestTimes times) {
        this.connection = connection;
        this.negotiator = negotiator;
        this.clock = owner.turns().clock();
        this.pipeline = new Pipeline(limits, owner.inFlightLimit(), this::write);
        this.times = times;
        this.share = owner.outputBudget().share(connection, this);
        this.mailbox = owner.mailboxes().of(connection);
    }

    Pipeline pipeline() {
        return pipeline;
    }

    /** Records that the actor gets a client's request. */
    void started(long sequence, long now, AnyRequest request) {
        if (!isServer && negotiator.codec().isPartOfCommand()) {
            times.commands().started(sequence, request);
        }
        if (request instanceof DataRequest onKeys && onKeys.blocks()) {
            blocked = onKeys;
            blockedSequence = sequence;
            pipeline.waitsForData(true);
        } else {
            times.started(sequence, now, request);
        }
    }

    @Nullable
    DataRequest blocked() {
        return blocked;
    }

    /**
     * Makes the connection close without a reply if its wait is cancelled, as Redis does. Workers that shut down take an
     * error for a failure, and crash.
     */
    void hideCancellation() {
        hidesCancellation = true;
    }

    /**
     * Makes the connection close in place of the error of a dropped request. A client such as ioredis ends its output when
     * it moves to another node, and resends what has no reply, but would pass an error on to its application.
     */
    void hideAbandoned() {
        isAbandoned = true;
    }

    long longestWaitNanos() {
        return times.longestWaitNanos();
    }

    void reply(long sequence, Reply reply) {
        if (blocked != null && blockedSequence == sequence) {
            times.started(sequence, clock.now(), blocked);
            pipeline.waitsForData(false);
            blocked = null;
            if (hidesCancellation && reply.isError()) {
                firstHidden = reply.line();
                connection.closeAfterReplies();
            }
        }
        AnyRequest request = times.inFlight(sequence);
        Reply bounded = request instanceof DataRequest onKeys
                        && onKeys.action() instanceof RunAction run
                        && !reply.items().isEmpty()
                ? share.replyOrErrors(run, reply)
                : share.replyOrError(request, reply);
        long before = pipeline.parkedBytes() + connection.outBytes();
        times.finished(sequence, clock.now(), bounded);
        pipeline.complete(sequence, bounded);
        share.grew(pipeline.parkedBytes() + connection.outBytes() - before);
        connection.scheduleFlush();
    }

    void recordForwarded(long arrivedAt, KeyRequest request, Reply reply) {
        times.recordForwarded(clock.now(), arrivedAt, request, reply);
    }

    private void write(long sequence, Reply reply) {
        times.commands().writing(sequence, reply);
        int dropped = isAbandoned ? firstDroppedOfRun(reply) : -1;
        if (dropped > 0) {
            // These have been executed, and must not be sent again.
            write(reply.withItems(reply.items().subList(0, dropped)));
        }
        write(dropped < 0 ? reply : RunAction.replyIn(reply, dropped));
        times.commands().written();
    }

    private void write(Reply reply) {
        if (isAbandoned && isDropped(reply)) {
            isSilent = true;
            connection.closeAfterReplies();
        }
        isSilent |= firstHidden != null && firstHidden.equals(reply.line());
        if (isSilent) {
            return;
        }
        Channel to = connection.channel();
        if (to != null && !negotiator.tryWrite(reply, connection.out(to))) {
            connection.closeNow("its reply could not be encoded");
        } else if (negotiator.codec().isInReply()) {
            // Resuming asks the codec for the next request, once the client has read enough.
            connection.pause();
        }
    }

    /** Returns the index of the first command of a split run that was dropped; -1 if there is none. */
    private static int firstDroppedOfRun(Reply reply) {
        return IntStream.range(0, reply.items().size())
                .filter(i -> reply.items().get(i).word(0).equals("ERR")
                        && isDropped(RunAction.replyIn(reply, i)))
                .findFirst()
                .orElse(-1);
    }

    private static boolean isDropped(Reply reply) {
        return reply.errorClass() == ErrorClass.UNKNOWN || reply.isError(ErrorCode.UNAVAILABLE);
    }

    /** Stops the accounting that is only for clients. */
    void useServerLimits() {
        times.fromServer();
        isServer = true;
        share.useServerLimits();
    }

    /**
     * Returns the size of the replies that have not reached the client. They wait for earlier replies, for the end of
     * the event loop turn, or for the client to read.
     */
    long unsentBytes() {
        return pipeline.parkedBytes() + connection.outBytes() + connection.pendingBytes();
    }

    /** Whether the client must read some replies before more of its requests are read. */
    boolean mustWait() {
        return share.mustWait();
    }

    boolean mayReadAhead() {
        return share.mayReadAhead();
    }

    boolean isEvictable() {
        return !negotiator.client().noEvict();
    }

    void deliver(Message message) {
        if (!connection.closing() && !connection.draining()) {
            connection.scheduleFlush();
            mailbox.add(message);
        }
    }

    boolean hasMessages() {
        return !mailbox.isEmpty();
    }

    /** Encodes as many queued messages as the socket and the output budget can take. */
    void writeMessages() {
        if (hasMessages() && !connection.closing() && negotiator.codec().acceptsMessages()) {
            mailbox.drain(this::tryWrite);
        }
    }

    private boolean tryWrite(Message message) {
        Channel to = connection.channel();
        int before = connection.outBytes();
        if (to == null
                || !connection.writable()
                || before >= Connection.WATER_MARK.high()
                || !share.fits(message.bytes())) {
            return false;
        }
        negotiator.write(message, connection.out(to));
        share.grew((long) connection.outBytes() - before);
        return true;
    }

    void push(Push push) {
        Channel to = connection.channel();
        if (connection.closing() || to == null) {
            return;
        }
        if (!push.answersNode() && connection.backlogBytes() > PUSH_BACKLOG_BYTES_MAX) {
            connection.closeNow("it does not read the pushes that it subscribed to");
        } else {
            long before = connection.outBytes();
            PushEncoder.encode(push, connection.out(to));
            share.grew(connection.outBytes() - before);
        }
    }

    void flushed() {
        share.count();
    }

    void release() {
        mailbox.clear();
        times.commands().clientDisconnected(negotiator.client(), times.longestWaitNanos());
        times.clientDisconnected();
        pipeline.release();
        share.release();
    }
}
