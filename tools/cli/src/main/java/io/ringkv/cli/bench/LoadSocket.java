package io.ringkv.cli.bench;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.cli.inline.TlsBuffers;
import io.ringkv.transport.tls.ClientTls;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/** A connected non-blocking socket, optionally with TLS. */
final class LoadSocket {
    private static final int CHUNK_BYTES = 64 << 10;

    private final SocketChannel channel;
    private final @Nullable TlsBuffers tlsBuffers;
    private final ByteBuf toSend = Unpooled.buffer();
    private final ByteBuf decrypted = Unpooled.buffer();

    /** @param tls null for none */
    LoadSocket(SocketChannel channel, InetSocketAddress server, @Nullable ClientTls tls)
            throws IOException {
        this.channel = channel;
        this.tlsBuffers = tls == null
                ? null
                : new TlsBuffers(tls.newEngine(server.getHostString(), server.getPort()));
    }

    /** Whether requests can be sent. With TLS, the handshake must have finished. */
    boolean isReady() {
        return tlsBuffers == null || tlsBuffers.handshakeDone();
    }

    /** Writes as much as the socket accepts now. Returns whether data remains. */
    boolean write(ByteBuffer from) throws IOException {
        if (tlsBuffers == null) {
            channel.write(from);
            return from.hasRemaining();
        }
        toSend.writeBytes(from);
        tlsBuffers.exchange(toSend, decrypted);
        toSend.discardReadBytes();
        tlsBuffers.encryptedOut().readBytes(channel, tlsBuffers.encryptedOut().readableBytes());
        tlsBuffers.encryptedOut().discardReadBytes();
        return tlsBuffers.encryptedOut().isReadable();
    }

    /** Reads the available bytes, up to the buffer's free space. Throws once the server has closed the connection. */
    void read(ByteBuffer into) throws IOException {
        boolean eof;
        if (tlsBuffers == null) {
            eof = channel.read(into) < 0;
        } else {
            eof = tlsBuffers.encryptedIn().writeBytes(channel, CHUNK_BYTES) < 0;
            tlsBuffers.exchange(toSend, decrypted);
            int count = Math.min(into.remaining(), decrypted.readableBytes());
            into.put(decrypted.nioBuffer(decrypted.readerIndex(), count));
            decrypted.skipBytes(count).discardReadBytes();
            eof = (eof || tlsBuffers.peerClosed()) && count == 0;
        }
        if (eof) {
            throw new IOException("the server closed the connection");
        }
    }
}
