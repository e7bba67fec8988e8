package io.ringkv.client.bench;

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
        RESTING
    }

    /** Longer than any line of a reply. */
    private static final int IN_BYTES = 16 << 10;

    private final int number;
    private final Selector selector;
    private final Tally tally;
    private final ByteBuffer in = ByteBuffer.allocateDirect(IN_BYTES);
    private final Operation[] operations;
    /** The start time of each request of the batch, from which its latency counts. */
    private final long[] since;

    private AnswerReader answers = new AnswerReader();
    private ByteBuffer out = ByteBuffer.allocateDirect(0);
    private Seat seat;
    private Schedule schedule = Schedule.closedLoop(0);
    private @Nullable SocketChannel channel;
    private @Nullable LoadSocket socket;
    private @Nullable SelectionKey key;
    private State state = State.CLOSED;
    private String problem = "";
    private long stateSince;
    private int sent;
    private int answered;
    private boolean refused;

    LoadConnection(int number, Seat seat, int pipeline, Selector selector, Tally tally) {
        this.number = number;
        this.seat = seat;
        this.selector = selector;
        this.tally = tally;
        this.operations = new Operation[pipeline];
        this.since = new long[pipeline];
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
    String problem() {
        return problem;
    }

    private void enter(State next, long now) {
        state = next;
        stateSince = now;
    }

    /** Whether this connection's server is that of the given target. */
    boolean isAt(Seat wanted) {
        return wanted.server().equals(seat.server());
    }

    /** Switches to a target while no request is in flight. Reconnects if the target has another server. */
    void sit(Seat wanted, long now) {
        boolean stays = isAt(wanted);
        seat = wanted;
        if (!stays) {
            disconnect(now);
            connect(wanted, now);
        }
    }

    void connect(Seat wanted, long now) {
        seat = wanted;
        enter(State.OPENING, now);
        in.clear();
        answers = new AnswerReader();
        sent = 0;
        answered = 0;
        try {
            SocketChannel opened = SocketChannel.open();
            channel = opened;
            opened.configureBlocking(false);
            opened.setOption(StandardSocketOptions.TCP_NODELAY, true);
            boolean connected = opened.connect(seat.server());
            key = opened.register(selector, SelectionKey.OP_CONNECT, this);
            if (connected) {
                open(opened, now);
            }
        } catch (IOException e) {
            lose(String.valueOf(e.getMessage()), now);
        } catch (UnresolvedAddressException e) {
            lose("the name " + seat.server().getHostString() + " cannot be resolved", now);
        }
    }

    private void open(SocketChannel connected, long now) throws IOException {
        LoadSocket made =
                new LoadSocket(connected, seat.server(), seat.opening().tls());
        socket = made;
        out.clear().flip();
        flush();
        if (made.isReady()) {
            greet(now);
        }
    }

    private void greet(long now) throws IOException {
        byte[] greeting = seat.opening().greeting();
        if (greeting.length == 0) {
            enter(State.IDLE, now);
            return;
        }
        out = ByteBuffer.allocateDirect(greeting.length);
        out.put(greeting).flip();
        flush();
    }

    /** Starts a run with a new schedule. */
    void follow(Schedule newSchedule) {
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
        int bytesMax = seat.workload().operationBytesMax() * count;
        if (out.capacity() < bytesMax) {
            out = ByteBuffer.allocateDirect(bytesMax);
        }
        out.clear();
        for (int i = 0; i < count; i++) {
            since[i] = schedule.take(now);
            operations[i] = seat.workload().append(out);
        }
        seat.workload().endBatch(count, out);
        out.flip();
        sent = count;
        answered = 0;
        refused = false;
        enter(State.BUSY, now);
        try {
            flush();
        } catch (IOException e) {
            lose(String.valueOf(e.getMessage()), now);
        }
    }

    private void flush() throws IOException {
        LoadSocket to = socket;
        if (to != null) {
            interest(
                    to.write(out)
                            ? SelectionKey.OP_READ | SelectionKey.OP_WRITE
                            : SelectionKey.OP_READ);
        }
    }

    private void interest(int operation) {
        SelectionKey registered = key;
        if (registered != null && registered.interestOps() != operation) {
            registered.interestOps(operation);
        }
    }

    /** Handles the selector's ready events. */
    void ready(long now) {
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
                    shakeHands(opened, now);
                }
            }
        } catch (IOException e) {
            lose(String.valueOf(e.getMessage()), now);
        }
    }

    private void shakeHands(LoadSocket opened, long now) throws IOException {
        opened.read(in);
        flush();
        if (opened.isReady()) {
            greet(now);
        }
    }

    private void receive(LoadSocket from, long now) throws IOException {
        boolean hasMore = true;
        while (hasMore && state != State.CLOSED) {
            from.read(in);
            hasMore = !in.hasRemaining();
            in.flip();
            for (Answer next = answers.next(in, seat.workload());
                    next != null;
                    next = answers.next(in, seat.workload())) {
                take(next, now);
            }
            in.compact();
            if (!in.hasRemaining()) {
                throw new IOException("the server sent a line that is too long for a reply");
            }
        }
    }

    private void take(Answer answer, long now) {
        String error = answer.error();
        if (state == State.OPENING) {
            if (error == null) {
                enter(State.IDLE, now);
            } else {
                tally.failed(error, 1);
                lose("the login was refused: " + error, now);
            }
            return;
        }
        for (int i = 0; i < answer.operations() && answered < sent; i++) {
            if (!answer.isRefusal()) {
                tally.answered(operations[answered], now, since[answered]);
            }
            if (error != null) {
                tally.failed(error, 1);
            }
            answered++;
        }
        refused |= answer.isRefusal();
        if (answered == sent) {
            enter(refused ? State.RESTING : State.IDLE, now);
        }
    }

    /** Ends the backoff, so that requests can be sent again. */
    void endRest(long now) {
        enter(State.IDLE, now);
    }

    /** Closes the connection. Its in-flight requests have an unknown outcome, and each counts as an error. */
    void giveUp(String code, String why, long now) {
        tally.failed(code, sent - answered);
        answered = sent;
        problem = why;
        disconnect(now);
    }

    private void lose(String why, long now) {
        giveUp(Tally.CONNECTION_LOST, why, now);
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
                problem = String.valueOf(e.getMessage());
            }
        }
    }
}
