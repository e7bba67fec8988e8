package io.ringkv.cli.bench;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;

/**
 * One benchmark connection, which sends a batch of requests and waits for all replies. The generator tells it when to
 * connect and send, and polls its state for the result.
 */
final class LoadConnection {
    enum State {
        CLOSED,
        /** Connecting or logging in. */
        OPENING,
        IDLE,
        /** Waiting for replies. */
        BUSY,
        /** Backing off briefly after the server refused a request. */
        BACKING_OFF
    }

    /** Longer than any line of a reply. */
    private static final int IN_BYTES = 16 << 10;

    private final int number;
    private final Selector selector;
    private final StatsCollector collector;
    private final ByteBuffer in = ByteBuffer.allocateDirect(IN_BYTES);
    private final Operation[] operations;
    /** The start time of each request of the batch, from which its latency counts. */
    private final long[] startTimes;

    private ReplyLineReader replies = new ReplyLineReader();
    private ByteBuffer out = ByteBuffer.allocateDirect(0);
    private LoadTarget target;
    private Schedule schedule = Schedule.closedLoop(0);
    private @Nullable SocketChannel channel;
    private @Nullable LoadSocket socket;
    private @Nullable SelectionKey key;
    private State state = State.CLOSED;
    private String lastError = "";
    private long stateSince;
    private int sent;
    private int completed;
    private boolean refused;

    LoadConnection(
            int number,
            LoadTarget target,
            int pipeline,
            Selector selector,
            StatsCollector collector) {
        this.number = number;
        this.target = target;
        this.selector = selector;
        this.collector = collector;
        this.operations = new Operation[pipeline];
        this.startTimes = new long[pipeline];
    }

    /** Returns this connection's index in the generator's list of targets. */
    int number() {
        return number;
    }

    State state() {
        return state;
    }

    /** Whether the connection is waiting for the server. */
    boolean isWaiting() {
        return state == State.OPENING || state == State.BUSY;
    }

    /** Returns when the current state was entered. */
    long stateSince() {
        return stateSince;
    }

    /** Returns why the last connect failed or the connection was lost; empty if neither happened. */
    String lastError() {
        return lastError;
    }

    private void enter(State next, long now) {
        state = next;
        stateSince = now;
    }

    /** Whether this connection's server is that of the given target. */
    boolean hasSameServerAs(LoadTarget newTarget) {
        return newTarget.server().equals(target.server());
    }

    /** Switches to a target while no request is in flight. Reconnects if the target has another server. */
    void retarget(LoadTarget newTarget, long now) {
        boolean sameServer = hasSameServerAs(newTarget);
        target = newTarget;
        if (!sameServer) {
            disconnect(now);
            connect(newTarget, now);
        }
    }

    void connect(LoadTarget newTarget, long now) {
        target = newTarget;
        enter(State.OPENING, now);
        in.clear();
        replies = new ReplyLineReader();
        sent = 0;
        completed = 0;
        try {
            SocketChannel opened = SocketChannel.open();
            channel = opened;
            opened.configureBlocking(false);
            opened.setOption(StandardSocketOptions.TCP_NODELAY, true);
            boolean connected = opened.connect(target.server());
            key = opened.register(selector, SelectionKey.OP_CONNECT, this);
            if (connected) {
                open(opened, now);
            }
        } catch (IOException e) {
            onConnectionLost(String.valueOf(e.getMessage()), now);
        } catch (UnresolvedAddressException e) {
            onConnectionLost(
                    "the name " + target.server().getHostString() + " cannot be resolved", now);
        }
    }

    private void open(SocketChannel connected, long now) throws IOException {
        LoadSocket newSocket =
                new LoadSocket(connected, target.server(), target.setup().tls());
        socket = newSocket;
        out.clear().flip();
        flush();
        if (newSocket.isReady()) {
            logIn(now);
        }
    }

    private void logIn(long now) throws IOException {
        byte[] loginRequest = target.setup().loginRequest();
        if (loginRequest.length == 0) {
            enter(State.IDLE, now);
            return;
        }
        out = ByteBuffer.allocateDirect(loginRequest.length);
        out.put(loginRequest).flip();
        flush();
    }

    /** Starts a run with a new schedule. */
    void setSchedule(Schedule newSchedule) {
        schedule = newSchedule;
    }

    Schedule schedule() {
        return schedule;
    }

    /**
     * Sends the requests that are due, up to the pipeline depth.
     *
     * @param due the cutoff time; at least one request must be due by then
     */
    void send(long due, long now) {
        int count = (int) Math.min(operations.length, schedule.due(due));
        int bytesMax = target.workload().operationBytesMax() * count;
        if (out.capacity() < bytesMax) {
            out = ByteBuffer.allocateDirect(bytesMax);
        }
        out.clear();
        for (int i = 0; i < count; i++) {
            startTimes[i] = schedule.take(now);
            operations[i] = target.workload().append(out);
        }
        out.flip();
        sent = count;
        completed = 0;
        refused = false;
        enter(State.BUSY, now);
        try {
            flush();
        } catch (IOException e) {
            onConnectionLost(String.valueOf(e.getMessage()), now);
        }
    }

    private void flush() throws IOException {
        if (socket != null) {
            setInterestOps(
                    socket.write(out)
                            ? SelectionKey.OP_READ | SelectionKey.OP_WRITE
                            : SelectionKey.OP_READ);
        }
    }

    private void setInterestOps(int operation) {
        if (key != null && key.interestOps() != operation) {
            key.interestOps(operation);
        }
    }

    /** Handles the selector's ready events. */
    void onReady(long now) {
        SocketChannel from = channel;
        SelectionKey registered = key;
        if (from == null || registered == null || !registered.isValid()) {
            return;
        }
        try {
            if (registered.isConnectable()) {
                from.finishConnect();
                open(from, now);
                return;
            }
            if (registered.isWritable()) {
                flush();
            }
            LoadSocket opened = socket;
            if (registered.isReadable() && opened != null) {
                if (opened.isReady()) {
                    receive(opened, now);
                } else {
                    continueHandshake(opened, now);
                }
            }
        } catch (IOException e) {
            onConnectionLost(String.valueOf(e.getMessage()), now);
        }
    }

    private void continueHandshake(LoadSocket opened, long now) throws IOException {
        opened.read(in);
        flush();
        if (opened.isReady()) {
            logIn(now);
        }
    }

    private void receive(LoadSocket from, long now) throws IOException {
        boolean hasMore = true;
        while (hasMore && state != State.CLOSED) {
            from.read(in);
            hasMore = !in.hasRemaining();
            in.flip();
            for (ReplyLine next = replies.next(in, target.workload());
                    next != null;
                    next = replies.next(in, target.workload())) {
                onReply(next, now);
            }
            in.compact();
            if (!in.hasRemaining()) {
                throw new IOException("the server sent a line that is too long for a reply");
            }
        }
    }

    private void onReply(ReplyLine reply, long now) {
        String error = reply.error();
        if (state == State.OPENING) {
            if (error == null) {
                enter(State.IDLE, now);
            } else {
                collector.failed(error, 1);
                onConnectionLost("the login was refused: " + error, now);
            }
            return;
        }
        if (completed < sent) {
            if (!reply.isRefusal()) {
                collector.recordLatency(operations[completed], now, startTimes[completed]);
            }
            if (error != null) {
                collector.failed(error, 1);
            }
            completed++;
        }
        refused |= reply.isRefusal();
        if (completed == sent) {
            enter(refused ? State.BACKING_OFF : State.IDLE, now);
        }
    }

    /** Ends the backoff, so that requests can be sent again. */
    void endBackoff(long now) {
        enter(State.IDLE, now);
    }

    /** Closes the connection. Its in-flight requests have an unknown outcome, and each counts as an error. */
    void abort(String code, String why, long now) {
        collector.failed(code, sent - completed);
        completed = sent;
        lastError = why;
        disconnect(now);
    }

    private void onConnectionLost(String why, long now) {
        abort(StatsCollector.CONNECTION_LOST, why, now);
    }

    private void disconnect(long now) {
        enter(State.CLOSED, now);
        close();
    }

    void close() {
        SocketChannel open = channel;
        channel = null;
        socket = null;
        if (open != null) {
            try {
                open.close();
            } catch (IOException e) {
                // Only record it: the connection is being discarded, and its requests are already
                // counted.
                lastError = String.valueOf(e.getMessage());
            }
        }
    }
}
