package io.ringkv.runtime;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;

/** A client's connection that another thread writes to directly, as fast as the client reads. */
public final class RawReply implements AutoCloseable {
    private static final int CHUNK_BYTES = 64 << 10;

    private final Channel channel;
    private final String client;

    RawReply(Channel channel, String client) {
        this.channel = channel;
        this.client = client;
    }

    /**
     * Sends all of the input, and returns its length. Must not be called on the event loop thread.
     *
     * @throws IOException also if the client disconnects, or reads nothing for this long
     */
    public long send(InputStream input, Duration stallMax)
            throws IOException, InterruptedException {
        long bytes = 0;
        byte[] chunk = new byte[CHUNK_BYTES];
        for (int read = input.read(chunk); read >= 0; read = input.read(chunk)) {
            ChannelFuture written = channel.writeAndFlush(Unpooled.copiedBuffer(chunk, 0, read));
            if (!written.await(stallMax.toMillis()) || !written.isSuccess()) {
                throw new IOException("the client has disconnected, or has stopped reading");
            }
            bytes += read;
        }
        return bytes;
    }

    @Override
    public void close() {
        ChannelFuture unused = channel.close();
    }

    @Override
    public String toString() {
        return client;
    }
}
