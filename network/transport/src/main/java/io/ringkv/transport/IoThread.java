package io.ringkv.transport;

import io.netty.channel.EventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;

import java.util.concurrent.TimeUnit;

/** A Netty event loop that leaves no socket open when it stops. */
public final class IoThread extends SingleThreadIoEventLoop {
    static final long STOP_SECONDS_MAX = 2;

    public IoThread(DefaultThreadFactory threads, IoHandlerFactory ioHandlers) {
        super(null, threads, ioHandlers);
    }

    static EventLoop of(DefaultThreadFactory threads, boolean usesEpoll) {
        return new IoThread(
                threads, usesEpoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
    }

    /** Netty skips closing the channels if the shutdown is requested while the loop runs a task. */
    @Override
    protected void run() {
        super.run();
        ioHandler().prepareToDestroy();
    }

    /** Closes all channels, and waits for the thread. Must not be called on the event loop thread. */
    public void stop() {
        shutdownGracefully(0, STOP_SECONDS_MAX, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
