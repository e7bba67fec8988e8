package io.ringkv.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.DefaultThreadFactory;

import org.junit.jupiter.api.Test;

import java.net.InetAddress;
import java.util.concurrent.CountDownLatch;

class IoThreadTest {
    @Test
    void a_stop_during_a_task_closes_the_sockets() throws InterruptedException {
        Sockets sockets = Sockets.best();
        IoThread thread = (IoThread) sockets.newEventLoop(new DefaultThreadFactory("test"));
        Channel listener = new ServerBootstrap()
                .group(thread)
                .channel(sockets.serverChannel())
                .childHandler(new ChannelInboundHandlerAdapter())
                .bind(InetAddress.getLoopbackAddress(), 0)
                .sync()
                .channel();
        CountDownLatch running = new CountDownLatch(1);
        thread.execute(() -> {
            running.countDown();
            await().until(thread::isShuttingDown);
        });
        running.await();
        thread.stop();
        assertThat(listener.isOpen()).isFalse();
    }
}
