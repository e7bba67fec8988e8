package io.ringkv.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import io.ringkv.protocol.actor.Actor;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The base class of inbound and outbound connections: the input buffer, the output buffer that is flushed at the end of
 * each event loop turn, and closing. Subclasses implement the protocol.
 */
public abstract class Connection extends ChannelInboundHandlerAdapter implements Turns.Output {
    /** The memory that Netty counts for each pending write, besides its bytes. */
    private static final int ENTRY_BYTES =
            Integer.getInteger("io.netty.transport.outboundBufferEntrySizeOverhead", 96);

    public static final WriteBufferWaterMark WATER_MARK =
            new WriteBufferWaterMark(256 << 10, 1 << 20);

    private static final Logger LOG = LoggerFactory.getLogger("io.ringkv.transport");
    private static final int OUT_BYTES_MIN = 512;

    /** Netty grows a large buffer in fixed steps, so one buffer for the whole turn would take quadratic time. */
    private static final int FULL_BUFFER_BYTES = 1 << 20;

    /** A longer output gains little from sharing a system call with the next. */
    private static final int HELD_BYTES_MAX = 16 << 10;

    private static final long LINGER_SECONDS = 1;
    private static final long DROPPED_BYTES_MAX = 8 << 20;

    private final long id;
    private final ConnectionTable owner;
    private @Nullable Channel channel;
    private @Nullable ByteBuf in;
    private @Nullable ByteBuf out;

    /** This turn's output before {@link #out}. The channel must not get it until the turn's writes are stored. */
    private final List<ByteBuf> fullBuffers = new ArrayList<>();

    private int fullBytes;
    private boolean flushScheduled;
    private boolean hasHoldTimer;
    private boolean isHoldOver;
    private boolean closing;
    private boolean closedByActor;
    private boolean lingering;
    private long dropped;
    private long flushedBytes;

    /**
     * The initial capacity of a turn's output buffer: about the size of the last output, so that it seldom has to grow.
     */
    private int expectedBytes = OUT_BYTES_MIN;

    protected Connection(long id, ConnectionTable owner) {
        this.id = id;
        this.owner = owner;
    }

    /** Decodes as much of the received bytes as possible. */
    protected abstract void decode(Actor actor, ByteBuf bytes);

    /** Called when the peer has shut down its output. */
    protected abstract void inputEnded();

    /** Called after this turn's output was flushed to the channel, or held for a later turn. */
    protected abstract void flushed();

    public final long id() {
        return id;
    }

    public final Turns turns() {
        return owner.turns();
    }

    public final boolean closing() {
        return closing;
    }

    public final boolean writable() {
        Channel current = channel;
        return current != null && current.isWritable();
    }

    /** Returns the bytes written since the last flush. */
    public final int outBytes() {
        return out == null ? 0 : fullBytes + out.readableBytes();
    }

    /** Returns the unsent bytes of earlier turns above the low water mark. */
    public final long backlogBytes() {
        ChannelOutboundBuffer buffer = buffer();
        return buffer == null ? 0 : buffer.bytesBeforeWritable();
    }

    /** Returns the unsent bytes of earlier turns. Their memory is freed one whole turn's output at a time. */
    public final long pendingBytes() {
        ChannelOutboundBuffer buffer = buffer();
        return buffer == null ? 0 : buffer.totalPendingWriteBytes();
    }

    /**
     * Returns the bytes that the socket has accepted so far. Once the socket buffers are full, the number grows only
     * when the peer reads.
     */
    public final long sentBytes() {
        ChannelOutboundBuffer buffer = buffer();
        return buffer == null
                ? flushedBytes
                : flushedBytes
                        - (buffer.totalPendingWriteBytes() - (long) buffer.size() * ENTRY_BYTES)
                        + buffer.currentProgress();
    }

    private @Nullable ChannelOutboundBuffer buffer() {
        Channel current = channel;
        return current == null ? null : current.unsafe().outboundBuffer();
    }

    protected final void autoRead(boolean on) {
        if (channel != null) {
            channel.config().setAutoRead(on);
        }
    }

    /** Returns the buffer for the next message. Nothing may be written after {@link #closing}. */
    public final ByteBuf out(Channel to) {
        ByteBuf bytes = out;
        if (bytes != null && bytes.readableBytes() >= FULL_BUFFER_BYTES) {
            fullBuffers.add(bytes);
            fullBytes += bytes.readableBytes();
            bytes = null;
            out = null;
        }
        if (bytes == null) {
            bytes = owner.outputBuffers().take(to, expectedBytes);
            out = bytes;
        }
        scheduleFlush();
        return bytes;
    }

    public final @Nullable Channel channel() {
        return channel;
    }

    /** Schedules a flush at the end of the turn, even if nothing is written. */
    public final void scheduleFlush() {
        if (!flushScheduled) {
            flushScheduled = true;
            turns().written(this);
        }
    }

    /** Called when this turn's output is about to be flushed, so that more can be added. */
    protected void beforeFlush() {
        // Only subscribers have output that is encoded late.
    }

    /** Whether more output will follow at once, and the peer probably waits for all of it. */
    protected boolean expectsMoreOutput() {
        return false;
    }

    /** Keeps a short output for a later turn, if that saves a write. */
    private boolean tryHoldOutput() {
        boolean holds = out != null
                && !isHoldOver
                && !closing
                && outBytes() < HELD_BYTES_MAX
                && expectsMoreOutput();
        isHoldOver = false;
        if (holds && !hasHoldTimer) {
            hasHoldTimer = true;
            turns().afterHold(this::endHold);
        }
        return holds;
    }

    private void endHold() {
        hasHoldTimer = false;
        if (out != null) {
            isHoldOver = true;
            scheduleFlush();
        }
    }

    @Override
    public final void flush() {
        beforeFlush();
        flushScheduled = false;
        if (tryHoldOutput()) {
            flushed();
            return;
        }
        ByteBuf bytes = out;
        out = null;
        Channel to = channel;
        if (to == null) {
            return;
        }
        if (fullBytes > 0) {
            flushedBytes += fullBytes;
            for (ByteBuf full : takeFullBuffers()) {
                ChannelFuture unused = to.write(full, to.voidPromise());
            }
        }
        if (!closing) {
            if (bytes != null) {
                flushedBytes += bytes.readableBytes();
                expectedBytes = Math.max(
                        OUT_BYTES_MIN, Math.min(OutputBuffers.BYTES_MAX, bytes.readableBytes()));
                owner.outputBuffers().send(to, this, bytes);
            }
            flushed();
            return;
        }
        // The close must follow the output of earlier turns, even if this turn wrote nothing.
        ChannelFuture sent = to.writeAndFlush(bytes == null ? Unpooled.EMPTY_BUFFER : bytes);
        if (to instanceof DuplexChannel duplex
                && !closedByActor
                && !lingering
                && !duplex.isInputShutdown()) {
            sent.addListener(done -> linger(duplex));
            return;
        }
        sent.addListener(ChannelFutureListener.CLOSE);
        if (closedByActor && !sent.isDone()) {
            Future<?> unused = to.eventLoop()
                    .schedule(() -> closeChannel(to), LINGER_SECONDS, TimeUnit.SECONDS);
        }
    }

    /**
     * Reads and discards further input for a moment before closing. Closing a socket with unread input resets the
     * connection, which discards the replies that the peer has not read yet.
     */
    private void linger(DuplexChannel to) {
        lingering = true;
        SslHandler tls = to.pipeline().get(SslHandler.class);
        if (tls == null) {
            ChannelFuture unused = to.shutdownOutput();
        } else {
            // Without the close_notify alert, a TLS client would treat the replies as truncated.
            tls.closeOutbound().addListener(sent -> {
                ChannelFuture unused = to.shutdownOutput();
            });
        }
        to.config().setAutoRead(true);
        Future<?> unusedToo =
                to.eventLoop().schedule(() -> closeChannel(to), LINGER_SECONDS, TimeUnit.SECONDS);
    }

    private static void closeChannel(Channel toClose) {
        ChannelFuture unused = toClose.close();
    }

    /** Closes the connection once its output is sent, or cannot be sent. */
    public final void close() {
        closing = true;
        scheduleFlush();
    }

    /** Closes the channel so that another one can replace it, without notifying the actor. */
    final void detachChannel() {
        Channel detached = channel;
        channel = null;
        discardOutput();
        if (detached != null) {
            detached.pipeline().remove(this);
            closeChannel(detached);
        }
    }

    /** Closes the connection at the actor's request, so the actor gets no disconnect event. */
    final void closeByActor() {
        closedByActor = true;
        close();
    }

    /** Returns the direction and the peer's address, for logs. */
    protected abstract String peer();

    public final void closeNow(String why) {
        LOG.warn("closing the connection {}: {}", peer(), why);
        closing = true;
        if (channel != null) {
            closeChannel(channel);
        }
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        channel = context.channel();
        if (closedByActor) {
            closeChannel(context.channel());
        } else {
            turns().input(this::opened);
        }
    }

    /** Passes the first event of this connection to the actor. */
    protected abstract void opened(Actor actor);

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (lingering) {
            dropped += bytes.readableBytes();
            bytes.release();
            if (dropped > DROPPED_BYTES_MAX) {
                closeChannel(context.channel());
            }
            return;
        }
        append(bytes);
        decodeMore();
        turns().endIfLarge();
    }

    protected final void append(ByteBuf bytes) {
        ByteBuf buffered = in;
        if (buffered == null) {
            in = bytes;
            return;
        }
        try {
            if (buffered.isReadOnly() || buffered.writableBytes() < bytes.readableBytes()) {
                ByteBuf larger =
                        bytes.alloc().ioBuffer(buffered.readableBytes() + bytes.readableBytes());
                larger.writeBytes(buffered);
                buffered.release();
                buffered = larger;
                in = larger;
            }
            buffered.writeBytes(bytes);
        } finally {
            bytes.release();
        }
    }

    /** Returns the received bytes that are not decoded yet. */
    protected final ByteBuf received() {
        ByteBuf bytes = in;
        return bytes == null ? Unpooled.EMPTY_BUFFER : bytes;
    }

    /**
     * Decodes the received bytes, as an input of the actor's turn. Even without bytes there may be requests left,
     * because one Redis command can expand to many.
     */
    protected final void decodeMore() {
        turns().input(actor -> {
            if (!closing) {
                decode(actor, received());
            }
            ByteBuf bytes = in;
            if (bytes != null && (closing || !bytes.isReadable())) {
                in = null;
                bytes.release();
            }
        });
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent && lingering) {
            closeChannel(context.channel());
        } else if (event instanceof ChannelInputShutdownEvent) {
            inputEnded();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("the connection {} broke", peer(), cause);
        closeChannel(context.channel());
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        onChannelClosed();
    }

    /** Also called when the channel moves to another event loop. */
    public final void onChannelClosed() {
        terminate(actor -> actor.disconnected(System.nanoTime(), id));
    }

    /** Removes the connection and notifies the actor, unless the actor closed the connection itself. */
    final void terminate(Consumer<Actor> notification) {
        closing = true;
        if (owner.remove(this) && !closedByActor) {
            turns().input(notification);
        }
        release();
    }

    /** Frees what the subclass holds for this connection, which is closed. */
    protected abstract void freeResources();

    private void release() {
        freeResources();
        ByteBuf received = in;
        in = null;
        channel = null;
        if (received != null) {
            received.release();
        }
        discardOutput();
    }

    private void discardOutput() {
        takeFullBuffers().forEach(ByteBuf::release);
        if (out != null) {
            out.release();
            out = null;
        }
    }

    private List<ByteBuf> takeFullBuffers() {
        List<ByteBuf> taken = List.copyOf(fullBuffers);
        fullBuffers.clear();
        fullBytes = 0;
        return taken;
    }
}
