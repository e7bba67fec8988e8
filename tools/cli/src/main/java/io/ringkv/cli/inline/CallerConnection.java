package io.ringkv.cli.inline;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.protocol.Incoming;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.protocol.codec.ProtocolException;
import io.ringkv.protocol.codec.ReplyDecoder;
import io.ringkv.protocol.codec.RequestEncoder;
import io.ringkv.transport.AddressOrder;
import io.ringkv.transport.tls.ClientTls;
import io.ringkv.transport.tls.HandshakeProblem;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Deque;

import javax.net.ssl.SSLException;

/** One connection of a {@link CallerLoop}. It sends requests, and receives replies and pushes. */
final class CallerConnection {
    private static final int CHUNK_BYTES = 64 << 10;

    private final long id;
    private final CallerLoop loop;
    private final ReplyDecoder decoder;
    private final ByteBuf in = Unpooled.buffer();
    private final ByteBuf out = Unpooled.buffer();
    private @Nullable SocketChannel channel;
    private @Nullable SelectionKey key;
    private @Nullable TlsBuffers tlsBuffers;
    private String host = "";
    private int port;
    private Deque<InetSocketAddress> untried = new ArrayDeque<>();

    /** Why the first address failed. Later ones are often of an IP version that the machine lacks. */
    private @Nullable String firstError;

    CallerConnection(long id, CallerLoop loop) {
        this.id = id;
        this.loop = loop;
        this.decoder = new ReplyDecoder(loop.limits());
    }

    long id() {
        return id;
    }

    /** Resolves the host name, which blocks the loop. That is harmless, because the loop serves a single caller. */
    void connect(String toHost, int toPort) {
        host = toHost;
        port = toPort;
        untried = loop.addressOrder().of(AddressOrder.lookUp(host), port);
        tryNext();
    }

    private void tryNext() {
        InetSocketAddress address = untried.poll();
        if (address == null) {
            String reason = firstError == null ? "its name cannot be resolved" : firstError;
            loop.notifyLater(this, actor -> notConnected(actor, reason));
            return;
        }
        loop.addressOrder().connecting(address);
        try {
            SocketChannel opened = SocketChannel.open();
            channel = opened;
            opened.configureBlocking(false);
            opened.setOption(StandardSocketOptions.TCP_NODELAY, true);
            if (opened.connect(address)) {
                loop.addressOrder().connected(address);
                key = loop.register(opened, SelectionKey.OP_READ, this);
                loop.notifyLater(this, this::onTcpConnected);
            } else {
                key = loop.register(opened, SelectionKey.OP_CONNECT, this);
            }
        } catch (IOException e) {
            addressFailed(e);
        }
    }

    private void addressFailed(IOException failure) {
        close();
        firstError = firstError == null ? reason(failure) : firstError;
        tryNext();
    }

    /** Called when the TCP connection is established. With TLS, the actor is notified only after the handshake. */
    private void onTcpConnected(Actor actor) {
        ClientTls tls = loop.tls();
        if (tls == null) {
            actor.connected(System.nanoTime(), id);
            return;
        }
        try {
            tlsBuffers = new TlsBuffers(tls.newEngine(host, port));
        } catch (SSLException e) {
            notConnected(actor, HandshakeProblem.why(e, host));
        }
    }

    private static String reason(IOException firstError) {
        if (firstError instanceof NoRouteToHostException) {
            return "there is no route to it";
        }
        // Java uses other exception classes for all other causes, so this does not depend on the OS
        // language.
        return firstError instanceof ConnectException
                ? "it refuses connections"
                : "the system says: " + firstError.getMessage();
    }

    private void notConnected(Actor actor, String reason) {
        close();
        loop.notifyClosed(
                actor, this, notified -> notified.notConnected(System.nanoTime(), id, reason));
    }

    private void disconnected(Actor actor) {
        close();
        loop.notifyClosed(actor, this, notified -> notified.disconnected(System.nanoTime(), id));
    }

    void send(Request request) {
        RequestEncoder.encode(request, out);
    }

    /**
     * Writes as much as the socket accepts now, and the rest once it is writable. Only reading detects a broken
     * connection.
     */
    void flush() {
        if (channel == null || key == null || !key.isValid() || !channel.isConnected()) {
            return;
        }
        ByteBuf bytes = out;
        try {
            if (tlsBuffers != null) {
                tlsBuffers.exchange(out, in);
                bytes = tlsBuffers.encryptedOut();
            }
            if (bytes.isReadable()) {
                bytes.readBytes(channel, bytes.readableBytes());
            }
        } catch (IOException e) {
            loop.notifyLater(this, this::disconnected);
            return;
        }
        if (bytes.isReadable()) {
            key.interestOps(SelectionKey.OP_READ | SelectionKey.OP_WRITE);
        } else {
            bytes.clear();
            key.interestOps(SelectionKey.OP_READ);
        }
    }

    void onReady(Actor actor) {
        if (channel == null || key == null || !key.isValid()) {
            return;
        }
        if (key.isConnectable()) {
            finishConnecting(actor, channel, key);
        } else if (key.isReadable()) {
            read(actor, channel);
        }
    }

    private void finishConnecting(Actor actor, SocketChannel opened, SelectionKey registered) {
        try {
            opened.finishConnect();
            loop.addressOrder().connected((InetSocketAddress) opened.getRemoteAddress());
        } catch (IOException e) {
            addressFailed(e);
            return;
        }
        registered.interestOps(SelectionKey.OP_READ);
        onTcpConnected(actor);
    }

    private void read(Actor actor, SocketChannel from) {
        try {
            in.discardReadBytes();
            boolean stillOpen = tlsBuffers == null
                    ? in.writeBytes(from, CHUNK_BYTES) >= 0
                    : readSecure(actor, tlsBuffers, from);
            Incoming found = decoder.next(in);
            while (found != null && channel != null) {
                deliver(actor, found);
                found = channel == null ? null : decoder.next(in);
            }
            if (!stillOpen && channel != null) {
                disconnected(actor);
            }
        } catch (IOException | ProtocolException | IllegalArgumentException e) {
            disconnected(actor);
        }
    }

    /** Returns false at the end of the stream. */
    private boolean readSecure(Actor actor, TlsBuffers bytes, SocketChannel from)
            throws IOException {
        boolean wasHandshakeDone = bytes.handshakeDone();
        int count = bytes.encryptedIn().writeBytes(from, CHUNK_BYTES);
        try {
            bytes.exchange(out, in);
            if (count < 0 && !wasHandshakeDone) {
                throw new SSLException("closed");
            }
        } catch (SSLException e) {
            if (wasHandshakeDone) {
                throw e;
            }
            notConnected(actor, HandshakeProblem.why(e, host));
            return true;
        }
        if (!wasHandshakeDone && bytes.handshakeDone()) {
            actor.connected(System.nanoTime(), id);
        }
        return count >= 0 && !bytes.peerClosed();
    }

    private void deliver(Actor actor, Incoming found) {
        if (found instanceof Reply reply) {
            actor.reply(System.nanoTime(), id, reply);
        } else if (found instanceof Push push) {
            actor.push(System.nanoTime(), id, push);
        }
    }

    void finishSending() {
        out.clear();
        try {
            if (channel != null) {
                channel.shutdownOutput();
            }
        } catch (IOException e) {
            loop.notifyLater(this, this::disconnected);
        }
    }

    void close() {
        SocketChannel open = channel;
        channel = null;
        if (open != null) {
            try {
                open.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
