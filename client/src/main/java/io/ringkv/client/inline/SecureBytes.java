package io.ringkv.client.inline;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

import java.nio.ByteBuffer;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

/** Runs TLS for one connection on the caller's thread, and holds its encrypted input and output. */
public final class SecureBytes {
    private final ByteBuf received = Unpooled.buffer();
    private final ByteBuf sent = Unpooled.buffer();

    private final SSLEngine engine;
    private boolean protects;
    private boolean ended;

    public SecureBytes(SSLEngine engine) throws SSLException {
        this.engine = engine;
        engine.beginHandshake();
    }

    /** Returns the encrypted bytes read from the socket. */
    public ByteBuf received() {
        return received;
    }

    /** Returns the encrypted bytes to write to the socket. */
    public ByteBuf sent() {
        return sent;
    }

    /** Whether the handshake has finished. No application data is sent before. */
    public boolean protects() {
        return protects;
    }

    /** Whether the peer has closed the TLS stream. */
    public boolean ended() {
        return ended;
    }

    /** Advances the handshake, and encrypts and decrypts all available data. */
    public void exchange(ByteBuf toSend, ByteBuf arrived) throws SSLException {
        boolean moves = true;
        while (moves) {
            HandshakeStatus next = engine.getHandshakeStatus();
            if (next == HandshakeStatus.NEED_TASK) {
                engine.getDelegatedTask().run();
            } else if (next == HandshakeStatus.NEED_WRAP) {
                moves = encrypt(toSend);
            } else {
                boolean waits = next == HandshakeStatus.NEED_UNWRAP || !toSend.isReadable();
                boolean encrypted = !waits && encrypt(toSend);
                moves = received.isReadable() && decrypt(arrived) || encrypted;
            }
        }
        received.discardReadBytes();
    }

    private boolean encrypt(ByteBuf from) throws SSLException {
        sent.ensureWritable(engine.getSession().getPacketBufferSize());
        ByteBuffer to = sent.nioBuffer(sent.writerIndex(), sent.writableBytes());
        SSLEngineResult result = engine.wrap(from.nioBuffer(), to);
        from.skipBytes(result.bytesConsumed());
        sent.writerIndex(sent.writerIndex() + result.bytesProduced());
        return moved(result);
    }

    private boolean decrypt(ByteBuf to) throws SSLException {
        to.ensureWritable(engine.getSession().getApplicationBufferSize());
        ByteBuffer opened = to.nioBuffer(to.writerIndex(), to.writableBytes());
        SSLEngineResult result = engine.unwrap(received.nioBuffer(), opened);
        received.skipBytes(result.bytesConsumed());
        to.writerIndex(to.writerIndex() + result.bytesProduced());
        ended |= result.getStatus() == SSLEngineResult.Status.CLOSED;
        return moved(result);
    }

    private boolean moved(SSLEngineResult result) {
        protects |= result.getHandshakeStatus() == HandshakeStatus.FINISHED;
        return result.bytesConsumed() > 0 || result.bytesProduced() > 0;
    }
}
