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
final class OpenedConnection extends Connection {
    private final Connections owner;
    private final String host;
    private final int port;
    private final ReplyDecoder decoder;
    /**
     * The requests sent before the first reply, kept for a resend in case the server requires TLS; null after that
     * reply.
     */
    private @Nullable List<Request> unheard = new ArrayList<>();

    private boolean told;

    OpenedConnection(long id, Connections owner, String host, int port, Limits limits) {
        super(id, owner);
        this.owner = owner;
        this.host = host;
        this.port = port;
        decoder = new ReplyDecoder(limits);
    }

    @Override
    String peer() {
        return "to " + host + ":" + port;
    }

    @Override
    void opened(Actor actor) {
        if (!told) {
            told = true;
            actor.connected(System.nanoTime(), id());
        } else if (unheard != null) {
            unheard.forEach(this::send);
        }
    }

    /** The connection could not be opened. */
    void failed(String why) {
        end(actor -> actor.notConnected(System.nanoTime(), id(), why));
    }

    /**
     * The TLS handshake was rejected, so no request was sent. The actor gets the error reply that it would have got
     * without TLS.
     */
    void refused(Reply answer) {
        turns().input(actor -> {
            if (!closing()) {
                opened(actor);
            }
            if (!closing() && unheard != null && !unheard.isEmpty()) {
                deliver(System.nanoTime(), actor, answer.withTag(unheard.get(0).tag()));
            }
        });
        end(actor -> actor.disconnected(System.nanoTime(), id()));
    }

    void request(Request request) {
        if (unheard != null) {
            unheard.add(request);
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
    void decode(Actor actor, ByteBuf bytes) {
        long now = System.nanoTime();
        try {
            Incoming found = decoder.next(bytes);
            while (found != null && !closing()) {
                deliver(now, actor, found);
                found = closing() ? null : decoder.next(bytes);
            }
        } catch (ProtocolException | IllegalArgumentException malformed) {
            closeNow("what it sent cannot be read: " + malformed.getMessage());
        }
    }

    private void deliver(long now, Actor actor, Incoming found) {
        boolean first = unheard != null;
        if (first && isRefusal(found) && owner.dialWithTls(host, port, this)) {
            return;
        }
        unheard = null;
        if (found instanceof Reply reply) {
            actor.reply(now, id(), reply);
        } else if (found instanceof Push push) {
            actor.push(now, id(), push);
        }
    }

    private static boolean isRefusal(Incoming found) {
        return found instanceof Reply reply && reply.isError(ErrorCode.TLS_REQUIRED);
    }

    @Override
    void inputEnded() {
        turns().input(actor -> close());
    }

    @Override
    void freeResources() {
        // The actor does its own accounting of sent requests, so there is nothing to free here.
    }

    @Override
    void flushed() {
        // No part of this connection waits for a flush.
    }
}
