package io.ringkv.runtime;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.ringkv.transport.Connection;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * A connection that applies backpressure: it pauses reading, and resumes at the end of a later turn. The subclass
 * decides when to pause. This is a superclass rather than a field, because its state is checked for every request.
 */
abstract class PausableConnection extends Connection {
    /** The number of pending events (a yield or a password check) that must finish before the next request is read. */
    private int readBlockers;

    private boolean paused;
    private boolean draining;
    private boolean inputClosed;
    private boolean discardsInput;
    private boolean hasDiscardedInput;

    /** The input that was read during a pause. It is not appended to the input buffer, which would be copied each time. */
    private final Deque<ByteBuf> readAhead = new ArrayDeque<>(0);

    private long readAheadBytes;
    private boolean readsAhead;

    PausableConnection(long id, Connections owner) {
        super(id, owner.table());
    }

    /** Whether the next request must wait. */
    abstract boolean mustPause();

    /** Whether the socket is read even during a pause, because the end of the input must be noticed. */
    abstract boolean watchesForClose();

    /**
     * Whether the client has stopped reading, and there is memory for more of its input. Clients such as redis-py send a
     * whole pipeline before they read, so backpressure alone would be a deadlock.
     */
    abstract boolean mayReadAhead();

    /** Handles the end of the input, once all requests before it have been read. */
    abstract void finishInput();

    final boolean paused() {
        return paused;
    }

    /** Whether reading has stopped for good, because the connection closes after its pending replies. */
    final boolean draining() {
        return draining;
    }

    final void markInputClosed() {
        inputClosed = true;
    }

    final boolean isInputClosed() {
        return inputClosed;
    }

    /** From now on, only the input that has been read already is decoded. */
    final void discardFurtherInput() {
        discardsInput = true;
    }

    final boolean discardsInput() {
        return discardsInput;
    }

    final boolean hasDiscardedInput() {
        return hasDiscardedInput;
    }

    final boolean isReadBlocked() {
        return readBlockers > 0;
    }

    /** Holds back the next request until the matching {@link #unblockReading}. */
    final void blockReading() {
        readBlockers++;
    }

    final void unblockReading() {
        readBlockers--;
    }

    /**
     * Postpones this connection's next requests until the event loop has served the other connections and the timer.
     */
    final void yieldLoop() {
        Channel current = channel();
        if (current != null && readBlockers == 0) {
            readBlockers++;
            Future<?> unused =
                    current.eventLoop().schedule(this::unblockAndResume, 1, TimeUnit.MILLISECONDS);
        }
    }

    private void unblockAndResume() {
        readBlockers--;
        checkResume();
    }

    final void pause() {
        paused = true;
        readsAhead = false;
        updateAutoRead();
        scheduleFlush();
    }

    private void updateAutoRead() {
        boolean reads = readsAhead || readAhead.isEmpty() && (!paused || watchesForClose());
        // A socket cannot be read after its input has been closed.
        autoRead(reads && !inputClosed);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (discardsInput) {
            hasDiscardedInput = true;
            ((ByteBuf) message).release();
            return;
        }
        if (closing() || draining || !readsAhead && readAhead.isEmpty()) {
            super.channelRead(context, message);
            return;
        }
        ByteBuf bytes = (ByteBuf) message;
        readAhead.add(bytes);
        readAheadBytes += bytes.capacity();
        // The end of the turn counts these bytes, and decides whether to go on.
        turns().input(actor -> scheduleFlush());
    }

    final long readAheadBytes() {
        return readAheadBytes;
    }

    @Override
    protected void freeResources() {
        readAhead.forEach(ByteBuf::release);
        readAhead.clear();
        readAheadBytes = 0;
    }

    /** Stops reading. The connection closes once all its pending requests have their replies. */
    final void closeAfterReplies() {
        draining = true;
        scheduleFlush();
    }

    /** Schedules a check, at the end of the turn, of whether reading can resume. */
    final void checkResume() {
        if (paused) {
            scheduleFlush();
        }
    }

    /** Resumes with the requests that are already buffered, because no read event will announce them. */
    final void resumeIfPossible() {
        if (paused && !mustPause()) {
            paused = false;
            readsAhead = false;
            decodeMore();
            decodeReadAhead();
            // Not earlier, because the next request may pause again, and each change is a system
            // call.
            updateAutoRead();
            if (inputClosed && !paused) {
                turns().input(actor -> finishInput());
            }
        } else if (paused && readsAhead != mayReadAhead()) {
            readsAhead = !readsAhead;
            updateAutoRead();
        }
    }

    private void decodeReadAhead() {
        while (!paused && !readAhead.isEmpty()) {
            ByteBuf next = readAhead.remove();
            readAheadBytes -= next.capacity();
            append(next);
            decodeMore();
            scheduleFlush();
        }
    }
}
