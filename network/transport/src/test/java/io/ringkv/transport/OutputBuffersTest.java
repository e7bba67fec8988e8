package io.ringkv.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.DefaultThreadFactory;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.TimeUnit;

class OutputBuffersTest {
    private static final int TIMEOUT_MILLIS = 60_000;

    private final Sockets sockets = Sockets.best();
    private final EventLoop loop = sockets.newEventLoop(new DefaultThreadFactory("test"));
    private final OutputBuffers buffers = new OutputBuffers();
    private final ChannelHandler sender = new ChannelInboundHandlerAdapter();
    private final Channel channel;
    private final Socket peer;

    OutputBuffersTest() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            channel = new Bootstrap()
                    .group(loop)
                    .channel(sockets.channel())
                    .option(ChannelOption.SO_SNDBUF, 16 << 10)
                    .handler(sender)
                    .connect(server.getLocalSocketAddress())
                    .syncUninterruptibly()
                    .channel();
            peer = server.accept();
            peer.setSoTimeout(TIMEOUT_MILLIS);
        }
    }

    @AfterEach
    void close() throws IOException {
        peer.close();
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
        buffers.close();
    }

    private void onLoop(Runnable action) {
        loop.submit(action).syncUninterruptibly();
    }

    private void send(byte... bytes) {
        onLoop(() -> buffers.send(channel, sender, buffers.take(channel, 1).writeBytes(bytes)));
    }

    @Test
    void output_keeps_its_order_while_the_socket_fills_and_empties() throws IOException {
        Random random = new Random(1);
        byte[] all = new byte[4 << 20];
        random.nextBytes(all);

        int read = 0;
        for (int sent = 0; sent < all.length; ) {
            int end = Math.min(all.length, sent + 1 + random.nextInt(2 * OutputBuffers.BYTES_MAX));
            send(Arrays.copyOfRange(all, sent, end));
            sent = end;
            if (sent == all.length || random.nextInt(32) == 0) {
                int count = sent == all.length ? sent - read : random.nextInt(sent - read + 1);
                assertThat(peer.getInputStream().readNBytes(count))
                        .isEqualTo(Arrays.copyOfRange(all, read, read + count));
                read += count;
            }
        }
    }

    @Test
    void an_empty_buffer_flushes_the_earlier_ones() throws IOException {
        onLoop(() -> {
            ChannelFuture unused = channel.write(Unpooled.wrappedBuffer(new byte[] {7}));
        });

        send();

        assertThat(peer.getInputStream().read()).isEqualTo(7);
    }

    @Test
    void a_handler_before_the_sender_gets_the_bytes() throws IOException {
        channel.pipeline().addFirst(new ChannelOutboundHandlerAdapter() {
            @Override
            public void write(ChannelHandlerContext context, Object plain, ChannelPromise promise) {
                ChannelFuture unused = context.write(((ByteBuf) plain).setByte(0, 2), promise);
            }
        });

        send((byte) 1);

        assertThat(peer.getInputStream().read()).isEqualTo(2);
    }
}
