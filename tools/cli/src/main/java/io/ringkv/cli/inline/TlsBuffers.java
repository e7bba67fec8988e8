package io.ringkv.cli.inline;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;

import java.nio.ByteBuffer;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

/** Runs TLS for one connection on the caller's thread, and holds its encrypted input and output. */
public final class TlsBuffers {
    private final ByteBuf encryptedIn = Unpooled.buffer();
    private final ByteBuf encryptedOut = Unpooled.buffer();

    private final SSLEngine engine;
    private boolean handshakeDone;
    private boolean peerClosed;

    public TlsBuffers(SSLEngine engine) throws SSLException {
        this.engine = engine;
        engine.beginHandshake();
    }

    /** Returns the encrypted bytes read from the socket. */
    public ByteBuf encryptedIn() {
        return encryptedIn;
    }

    /** Returns the encrypted bytes to write to the socket. */
    public ByteBuf encryptedOut() {
        return encryptedOut;
    }

    /** Whether the handshake has finished. No application data is sent before. */
    public boolean handshakeDone() {
        return handshakeDone;
    }

    /** Whether the peer has closed the TLS stream. */
    public boolean peerClosed() {
        return peerClosed;
    }

    /** Advances the handshake, and encrypts and decrypts all available data. */
    public void exchange(ByteBuf plainOut, ByteBuf plainIn) throws SSLException {
        boolean progress = true;
        while (progress) {
            HandshakeStatus next = engine.getHandshakeStatus();
            if (next == HandshakeStatus.NEED_TASK) {
                engine.getDelegatedTask().run();
            } else if (next == HandshakeStatus.NEED_WRAP) {
                progress = encrypt(plainOut);
            } else {
                boolean skipEncrypt = next == HandshakeStatus.NEED_UNWRAP || !plainOut.isReadable();
                boolean encrypted = !skipEncrypt && encrypt(plainOut);
                progress = encryptedIn.isReadable() && decrypt(plainIn) || encrypted;
            }
        }
        encryptedIn.discardReadBytes();
    }

    private boolean encrypt(ByteBuf from) throws SSLException {
        encryptedOut.ensureWritable(engine.getSession().getPacketBufferSize());
        ByteBuffer to =
                encryptedOut.nioBuffer(encryptedOut.writerIndex(), encryptedOut.writableBytes());
        SSLEngineResult result = engine.wrap(from.nioBuffer(), to);
        from.skipBytes(result.bytesConsumed());
        encryptedOut.writerIndex(encryptedOut.writerIndex() + result.bytesProduced());
        return madeProgress(result);
    }

    private boolean decrypt(ByteBuf to) throws SSLException {
        to.ensureWritable(engine.getSession().getApplicationBufferSize());
        ByteBuffer plaintext = to.nioBuffer(to.writerIndex(), to.writableBytes());
        SSLEngineResult result = engine.unwrap(encryptedIn.nioBuffer(), plaintext);
        encryptedIn.skipBytes(result.bytesConsumed());
        to.writerIndex(to.writerIndex() + result.bytesProduced());
        peerClosed |= result.getStatus() == SSLEngineResult.Status.CLOSED;
        return madeProgress(result);
    }

    private boolean madeProgress(SSLEngineResult result) {
        handshakeDone |= result.getHandshakeStatus() == HandshakeStatus.FINISHED;
        return result.bytesConsumed() > 0 || result.bytesProduced() > 0;
    }
}
