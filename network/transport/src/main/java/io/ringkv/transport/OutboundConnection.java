package io.ringkv.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Incoming;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.protocol.codec.ProtocolException;
import io.ringkv.protocol.codec.ReplyDecoder;
import io.ringkv.protocol.codec.RequestEncoder;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * An outbound connection of this process's actor: it sends requests, and receives replies and pushes. It never stops
 * reading, because two processes that each waited for the other to read would deadlock.
 */
@ChannelHandler.Sharable // After a reconnect with TLS, the handler is added to a second channel.
public final class OutboundConnection extends Connection {
    /**
     * The first byte of a connection that asks for a shard, whose index follows: the ASCII record separator. Neither a
     * request nor a TLS handshake starts with it.
     */
    public static final int SHARD_MARKER = 0x1e;

    static final int ANY_SHARD = -1;

    private final ConnectionTable owner;
    private final String host;
    private final int port;
    private final int shard;
    private final ReplyDecoder decoder;
    /**
     * The requests sent before the first reply, kept for a resend in case the server requires TLS; null after that
     * reply.
     */
    private @Nullable List<Request> replayBuffer = new ArrayList<>();

    private boolean actorNotified;
    private long heldBytes;

    /** @param shard the index of the shard to ask for; {@link #ANY_SHARD} to ask for none */
    OutboundConnection(
            long id, ConnectionTable owner, String host, int port, int shard, Limits limits) {
        super(id, owner);
        this.owner = owner;
        this.host = host;
        this.port = port;
        this.shard = shard;
        decoder = new ReplyDecoder(limits);
    }

    int shard() {
        return shard;
    }

    @Override
    protected String peer() {
        return "to " + host + ":" + port;
    }

    @Override
    protected void opened(Actor actor) {
        if (!actorNotified) {
            actorNotified = true;
            actor.connected(System.nanoTime(), id());
        } else if (replayBuffer != null) {
            replayBuffer.forEach(this::send);
        }
    }

    /** The connection could not be opened. */
    void failed(String why) {
        terminate(actor -> actor.notConnected(System.nanoTime(), id(), why));
    }

    /**
     * The TLS handshake was rejected, so no request was sent. The actor gets the error reply that it would have got
     * without TLS.
     */
    void refused(Reply errorReply) {
        turns().input(actor -> {
            if (!closing()) {
                opened(actor);
            }
            if (!closing() && replayBuffer != null && !replayBuffer.isEmpty()) {
                deliver(
                        System.nanoTime(),
                        actor,
                        errorReply.withTag(replayBuffer.get(0).tag()));
            }
        });
        terminate(actor -> actor.disconnected(System.nanoTime(), id()));
    }

    public void request(Request request) {
        if (replayBuffer != null) {
            replayBuffer.add(request);
        }
        send(request);
    }

    private void send(Request request) {
        Channel to = channel();
        if (to != null && !closing()) {
            RequestEncoder.encode(request, out(to));
        }
    }

    @Override
    protected void decode(Actor actor, ByteBuf bytes) {
        long now = System.nanoTime();
        try {
            Incoming found = decoder.next(bytes);
            while (found != null && !closing()) {
                deliver(now, actor, found);
                found = closing() ? null : decoder.next(bytes);
            }
        } catch (ProtocolException | IllegalArgumentException malformed) {
            closeNow("it sent a malformed message: " + malformed.getMessage());
        }
        hold(closing() ? 0 : decoder.heldBytes());
        if (heldBytes > 0) {
            actor.replyProgressed(now, id());
        }
    }

    private void hold(long bytes) {
        owner.countIncompleteReplies(bytes - heldBytes);
        heldBytes = bytes;
    }

    private void deliver(long now, Actor actor, Incoming found) {
        boolean first = replayBuffer != null;
        if (first && isTlsRequired(found) && owner.dialWithTls(host, port, this)) {
            return;
        }
        replayBuffer = null;
        if (found instanceof Reply reply) {
            actor.reply(now, id(), reply);
        } else if (found instanceof Push push) {
            actor.push(now, id(), push);
        }
    }

    private static boolean isTlsRequired(Incoming found) {
        return found instanceof Reply reply && reply.isError(ErrorCode.TLS_REQUIRED);
    }

    @Override
    protected void inputEnded() {
        turns().input(actor -> close());
    }

    @Override
    protected void freeResources() {
        hold(0);
    }

    @Override
    protected void flushed() {
        // No part of this connection waits for a flush.
    }
}
