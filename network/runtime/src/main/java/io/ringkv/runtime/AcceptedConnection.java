package io.ringkv.runtime;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.actor.ClientInfo;
import io.ringkv.protocol.AnyRequest;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Refusal;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.redis.Sequencer;
import io.ringkv.redis.VerbPermissions;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.session.ClientState;
import io.ringkv.runtime.flow.Pipeline;
import io.ringkv.runtime.stats.RequestTimes;
import io.ringkv.runtime.tls.CertifiedUser;
import io.ringkv.runtime.tls.TlsDetector;
import io.ringkv.transport.ReadSlice;
import io.ringkv.transport.ReplyClock;

import org.jspecify.annotations.Nullable;

/**
 * An inbound connection: requests come in, and replies go out in request order. Reading pauses while the connection has
 * too many requests in flight or too much unsent output, so a client that does not read stalls only itself. Once the
 * actor has accepted the peer as a server, the limits for connections between servers apply.
 */
final class AcceptedConnection extends PausableConnection {
    /**
     * A Redis client that closes its socket after waiting this long has timed out, and may retry its command. A program
     * like netcat closes its output at once, and still reads the replies.
     */
    private static final long CLIENT_TIMED_OUT_NANOS = 200_000_000L;

    /** Netty's largest read, plus the unread remainder of the previous read. */
    private static final int READ_BYTES_MAX = 128 << 10;

    private static final Reply ABANDONED = Reply.error(
            ErrorCode.UNAVAILABLE,
            "the connection was closed while earlier writes were waiting; nothing was applied");

    private final ReplyClock clock;

    private final String peer;
    private final Limits nodeLimits;
    private final ProtocolNegotiator negotiator;
    private final Sequencer sequencer = new Sequencer();
    private final Admission admission;
    private final InputBudget.Share inputShare;
    private final Responder responder;
    private final Pipeline pipeline;
    private final TransportRequests transportRequests;
    private final ClientPause clientPause;
    private final ConnectionLimit connectionLimit;

    /** What has been read, and waits for the end of a {@code CLIENT PAUSE}. */
    private @Nullable Inbound held;

    private long lastRequestAt = System.nanoTime();
    private long lastReplyAt = lastRequestAt;
    private long serverHelloSequence = -1;
    private boolean isServer;

    /** Whether the client had all its replies when it last sent something. Such a client waits for each pipeline as a whole. */
    private boolean sendsInBatches;

    /** Set on a stopping node for a connection that is not known to speak RESP yet. */
    private boolean refusesResp;

    AcceptedConnection(
            long id,
            Connections owner,
            Channel channel,
            ClientPort port,
            Limits limits,
            Limits nodeLimits) {
        super(id, owner);
        this.clock = owner.turns().clock();
        boolean loopback = port.isLocal(channel.remoteAddress());
        String clientAddress = port.textOf(channel.remoteAddress());
        String localAddress = port.textOf(channel.localAddress());
        this.peer = "from " + clientAddress;
        this.nodeLimits = nodeLimits;
        this.clientPause = owner.pause();
        this.connectionLimit = owner.shards().connectionLimit();
        this.inputShare = owner.inputBudget().share(this);
        this.admission = new Admission(owner.shards().access(), owner.catalog(), port, loopback);
        RequestTimes times = owner.requestTimes(clientAddress);
        this.negotiator = new ProtocolNegotiator(
                clusterMode -> {
                    ClientState client =
                            owner.newClient(id, clientAddress, localAddress, clusterMode);
                    client.useBuffers(
                            () -> received().readableBytes(), () -> responder().unsentBytes());
                    client.observeWith(times.commands());
                    // A pause of the writes must not hold the reads before them.
                    client.useRuns(() ->
                            clientPause.isActive() ? 1 : responder().pipeline().runCommandsMax());
                    return client;
                },
                admission.login(),
                limits,
                inputShare,
                owner.clientCounts());
        this.responder = new Responder(this, owner, negotiator, limits, times);
        this.pipeline = responder.pipeline();
        this.transportRequests =
                new TransportRequests(this, owner, admission.login(), clientAddress, loopback);
    }

    @Override
    protected String peer() {
        return peer;
    }

    /** Admits only servers, because the limit for client connections has been reached. */
    void admitServersOnly() {
        admission.admitServersOnly();
    }

    /** Uses RESP from the first byte, so that a plain text line is parsed as a RESP inline command. */
    void forceResp(PortKind port) {
        negotiator.useResp(port);
    }

    /** Applies a changed user list, and closes the connection if its user was deleted, or may no longer run its FOLLOW or its blocking command. */
    void updateCatalog(Catalog catalog) {
        DataRequest blocked = responder.blocked();
        boolean isAllowed = admission.updateCatalog(catalog)
                && (blocked == null
                        || VerbPermissions.refusal(admission.login(), blocked.toText()) == null);
        if (!isAllowed && !isServer) {
            closeGracefully();
        }
        checkResume();
    }

    void closeIfSecretIsOverdue() {
        if (admission.isSecretOverdue()) {
            closeNow("it has not presented the cluster secret, which is required from format 6 on");
        }
    }

    /** Closes the connection after its pending replies, without waiting for data. */
    void closeGracefully() {
        cancelWaitQuietly();
        closeAfterReplies();
    }

    /** Applies the setting {@code timeout}. As in Redis, a client that waits for something is not idle. */
    void closeIfIdleSince(long time) {
        ClientState.Subscriptions subscriptions = negotiator.client().subscriptions();
        boolean waits = paused()
                || !pipeline.isEmpty()
                || responder.unsentBytes() > 0
                || admission.follows()
                || subscriptions.count() > 0
                || subscriptions.monitors();
        if (!isServer
                && !waits
                && lastReplyAt - time < 0
                && lastRequestAt - time < 0
                && !received().isReadable()) {
            closeGracefully();
        }
    }

    boolean isRedisClient(boolean includeReadOnly) {
        return negotiator.isResp()
                && !closing()
                && (includeReadOnly || !negotiator.client().readOnly());
    }

    /** Makes a Redis client's connection close after the replies to all that has been read from it. */
    void drainIfResp() {
        if (transportRequests.sendsSnapshot()) {
            close();
        } else if (negotiator.isResp()) {
            discardFurtherInput();
            cancelWaitQuietly();
            scheduleFlush();
        } else {
            refuseResp();
        }
    }

    void refuseResp() {
        refusesResp = true;
    }

    /** Whether an exit could cost a Redis client replies. One that still sends would get a reset, which discards them. */
    boolean owesRedisReplies() {
        return negotiator.isResp()
                && !refusesResp
                && (!closing() || responder.unsentBytes() > 0 || hasDiscardedInput());
    }

    private void cancelWaitQuietly() {
        if (negotiator.isResp()) {
            responder.hideCancellation();
        }
        cancelWait();
    }

    private void cancelWait() {
        if (responder.blocked() != null) {
            turns().input(actor -> actor.cancelWait(id()));
        }
    }

    /** Returns null for a server, and for a connection that is closing. */
    @Nullable
    ClientInfo info() {
        return isServer || closing()
                ? null
                : negotiator
                        .client()
                        .info(
                                id(),
                                admission.login(),
                                (System.nanoTime() - lastRequestAt) / 1_000_000_000);
    }

    @Override
    protected void opened(Actor actor) {
        actor.accepted(System.nanoTime(), id());
        Channel current = channel();
        if (current != null) {
            admission.opened(current, this::closeUnlessServer, this::checkResume);
        }
    }

    private void closeUnlessServer() {
        if (!isServer && !draining() && !closing()) {
            turns().input(actor -> refuse(Refusal.of(ConnectionLimit.EXCEEDED, true)));
        }
    }

    // ---- requests in

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        sendsInBatches = pipeline.isEmpty();
        super.channelRead(context, message);
    }

    @Override
    protected void decode(Actor actor, ByteBuf bytes) {
        decodeAll(actor, bytes);
        long heldBytes = heldBytes(bytes);
        if (paused() && responder.blocked() == null || draining() || closing()) {
            // This connection reads no more input for now, so its bytes are only accounted for, and
            // never refused.
            inputShare.setHeld(heldBytes);
        } else if (!inputShare.tryHold(heldBytes)) {
            cancelWait();
            refuse(negotiator.codec().closeOutOfMemory());
            bytes.skipBytes(bytes.readableBytes());
            inputShare.setHeld(0);
        }
    }

    /**
     * Returns the input memory to account for. A whole buffer stays in memory while any part of it is unread. One
     * read's worth of requests that are only waiting to be served is not counted: with many clients, these buffers
     * would use up the budget, and any request that arrives in two fragments would be refused. Those behind a blocking command may stay for ever, so they count.
     */
    private long heldBytes(ByteBuf bytes) {
        boolean onlyDeferred = paused()
                && responder.blocked() == null
                && pendingBytes() == 0
                && bytes.capacity() <= READ_BYTES_MAX;
        return negotiator.codec().heldBytes()
                + sequencer.heldBytes()
                + (held == null ? 0 : held.valueBytes())
                + (bytes.isReadable() && !onlyDeferred ? bytes.capacity() : 0);
    }

    private void decodeAll(Actor actor, ByteBuf bytes) {
        ReadSlice slice = turns().slice();
        slice.begin();

        while (!draining() && !closing() && !mustPause()) {
            Inbound found = next(bytes);
            if (found == null && negotiator.codec().isPaused()) {
                break;
            }
            if (found == null) {
                return;
            }
            if (refusesResp && negotiator.isResp()) {
                close();
                return;
            }
            if (admission.admitsServersOnly() && negotiator.isResp()) {
                connectionLimit.countRejection();
                refuse(ConnectionLimit.REDIS_REFUSAL);
                return;
            }
            if (isHeldByPause(found)) {
                held = found;
                break;
            }
            long now = slice.countRequest(found);
            lastRequestAt = now;
            clock.invalidate();
            if (slice.isExhausted(isServer)) {
                yieldLoop();
            }
            if (found instanceof AnyRequest request
                    && sequencer.tryAdmit(
                            actor,
                            request,
                            pipeline.keepsOrder(),
                            !isServer && negotiator.client().isStrict())) {
                serve(now, actor, request);
            } else if (found instanceof Refusal refusal) {
                refuse(refusal);
            }
        }
        if (draining()) {
            bytes.skipBytes(bytes.readableBytes());
        } else if (!closing()) {
            pause();
        }
    }

    private @Nullable Inbound next(ByteBuf bytes) {
        Inbound released = held;
        if (released != null) {
            held = null;
            return released;
        }
        return sequencer.hasWaitingRequest() ? sequencer.release() : negotiator.next(bytes);
    }

    private boolean isHeldByPause(Inbound found) {
        return clientPause.isActive() && !isServer && clientPause.holds(found, negotiator.isResp());
    }

    /**
     * Connections between nodes have their own limits, and forwarded requests on them must not stall the replication
     * stream.
     */
    @Override
    boolean mustPause() {
        if (held != null) {
            return isHeldByPause(held);
        }
        boolean waits = sequencer.hasWaitingRequest()
                ? !pipeline.isEmpty()
                : negotiator.codec().isPaused();
        // Queued messages go before the replies to later commands, but after those to the commands
        // that have been read.
        boolean sendsMessages = responder.hasMessages()
                && negotiator.codec().isBetweenCommands()
                && !sequencer.hasWaitingRequest();
        if (isReadBlocked() || waits || sendsMessages) {
            return true;
        }
        boolean unsent = !writable() || outBytes() >= WATER_MARK.high();
        return unsent
                || !isServer
                        && (pipeline.isFull(paused()) || responder.mustWait() || waitsForMemory());
    }

    private boolean waitsForMemory() {
        return pipeline.keepsOrder() && inputShare.throttles(pipeline.bytes())
                || inputShare.mustWait(negotiator.codec());
    }

    @Override
    boolean mayReadAhead() {
        return responder.mayReadAhead();
    }

    @Override
    boolean watchesForClose() {
        return (responder.blocked() != null
                        || hasWaitingRedisCommand()
                        || transportRequests.awaitsPasswordCheck())
                && received().readableBytes() < READ_BYTES_MAX;
    }

    private boolean hasWaitingRedisCommand() {
        return negotiator.isResp() && sequencer.hasWaitingRequest();
    }

    private void serve(long now, Actor actor, AnyRequest request) {
        long sequence = pipeline.arrived(request);
        turns().slice().countBytes(request, pipeline.expectedReplyBytes());
        if (!isServer && admission.rejectsOverLimit(request)) {
            connectionLimit.countRejection();
            sendReply(sequence, ConnectionLimit.EXCEEDED);
            closeAfterReplies();
        } else if (request instanceof Request keyless) {
            serveKeyless(now, actor, sequence, keyless);
        } else {
            responder.started(sequence, now, request);
            sequencer.start(now, actor, id(), sequence, request, pipeline.keepsOrder());
            if (isInputClosed() || discardsInput()) {
                cancelWaitQuietly();
            }
        }
    }

    private void serveKeyless(long now, Actor actor, long sequence, Request request) {
        if (transportRequests.tryServe(sequence, request, isServer)) {
            if (transportRequests.sendsSnapshot()) {
                admission.follows(request);
            }
            return;
        }
        Request admitted = request;
        if (Admission.isServerHello(request)) {
            serverHelloSequence = sequence;
            admitted = admission.serverHello(request);
        }
        if (request.verb() == Verb.FOLLOW) {
            // Not timed: FOLLOW waits for changes, so it is not a slow request.
            admission.follows(request);
        } else if (request.verb().role() != Verb.Role.NODE) {
            responder.started(sequence, now, request);
        }
        try {
            sequencer.start(now, actor, id(), sequence, admitted, pipeline.keepsOrder());
        } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
            if (request.verb().role() != Verb.Role.NODE) {
                throw malformed;
            }
            closeNow(request.verb() + " cannot be read: " + malformed.getMessage());
        }
    }

    private void startDeferred(Actor actor) {
        sequencer.startDeferred(System.nanoTime(), actor, id());
        inputShare.setHeld(heldBytes(received()));
    }

    private void refuse(Refusal refusal) {
        Reply reply = refusal.reply();
        byte[] raw = refusal.raw();
        if (reply != null) {
            sendReply(pipeline.refused(reply.tag()), reply);
        } else if (raw != null && channel() != null) {
            // Raw bytes are only ever the first reply on a connection, so no other reply is due
            // before them.
            out(channel()).writeBytes(raw);
        }
        if (refusal.closes()) {
            closeAfterReplies();
        }
    }

    @Override
    protected void inputEnded() {
        cancelWaitQuietly();
        turns().input(actor -> {
            if (negotiator.isResp() && responder.longestWaitNanos() > CLIENT_TIMED_OUT_NANOS) {
                responder.hideAbandoned();
                sequencer.abandonDeferred(sequence -> sendReply(sequence, ABANDONED));
                actor.abandoned(id());
                // The client may have repeated the command elsewhere, and written its keys since.
                if (hasWaitingRedisCommand()) {
                    closeAfterReplies();
                }
            }
            if (!paused()) {
                finishInput();
            }
        });
        markInputClosed();
    }

    /** Handles the end of the input. A truncated request gets an error reply, because its client may be waiting. */
    @Override
    void finishInput() {
        Refusal truncated =
                draining() || closing() ? null : negotiator.codec().onEndOfInput(received());
        if (truncated != null) {
            refuse(truncated);
        } else if (!draining() && negotiator.codec().isPaused()) {
            pause();
            return;
        }
        closeAfterReplies();
    }

    // ---- replies out

    ClientState client() {
        return negotiator.client();
    }

    /** Returns the channel if the current request is the only one of a Redis client that has all earlier replies; otherwise null. */
    @Nullable
    Channel channelForRawReply() {
        return negotiator.isResp() && pipeline.size() == 1 && responder.unsentBytes() == 0
                ? channel()
                : null;
    }

    Responder responder() {
        return responder;
    }

    void sendReply(long sequence, Reply reply) {
        if (closing() || channel() == null) {
            return;
        }
        responder.reply(sequence, reply);
        lastReplyAt = clock.now();
        sequencer.replied(sequence);
        if (sequencer.canStartDeferred()) {
            scheduleFlush();
        }
        if (sequence == serverHelloSequence && reply.isOk() && !isServer) {
            isServer = true;
            responder.useServerLimits();
            negotiator.useServerCodec(nodeLimits);
            inputShare.useServerLimits();
        }
    }

    /** The replies to one pipeline arrive over several turns if it uses several shards or nodes. Redis sends them in one write. */
    @Override
    protected boolean expectsMoreOutput() {
        return sendsInBatches
                && negotiator.isResp()
                && responder.blocked() == null
                && !draining()
                && (!pipeline.isEmpty() || paused() && received().isReadable() && !mustPause());
    }

    @Override
    protected void beforeFlush() {
        responder.writeMessages();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (writable() && (paused() || responder.hasMessages())) {
            scheduleFlush();
        }
    }

    /**
     * Whether the client has read all replies so far, and so may be waiting for the replies to its pending requests.
     */
    boolean waitsForReplies() {
        return (paused() || !pipeline.isEmpty() && !admission.follows()) && pendingBytes() == 0;
    }

    /** Closes the connection, because other connections need the memory of its incomplete request. */
    void closeStalledInput() {
        negotiator.codec().close();
        closeNow("its incomplete request has not grown for a while, and others need the memory");
    }

    @Override
    protected void freeResources() {
        super.freeResources();
        negotiator.release();
        responder.release();
        inputShare.release();
    }

    @Override
    protected void flushed() {
        responder.flushed();
        if (sequencer.canStartDeferred() && !closing()) {
            turns().input(this::startDeferred);
        }
        if (draining()) {
            if (pipeline.isEmpty()) {
                close();
            }
        } else {
            resumeIfPossible();
            if (discardsInput() && !paused() && pipeline.isEmpty()) {
                close();
            }
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event == TlsDetector.PLAIN_REFUSED) {
            negotiator.refusePlaintext();
        }
        if (event instanceof CertifiedUser user) {
            admission.login().logInByCertificate(user.name());
        }
        super.userEventTriggered(context, event);
    }
}
