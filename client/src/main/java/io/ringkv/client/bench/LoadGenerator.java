package io.ringkv.client.bench;

import io.ringkv.client.bench.LoadConnection.State;

import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Drives many connections from one thread. Each connection sends a batch of requests, waits for all replies, and sends
 * the next. Broken connections are reopened. The same loop drives every system that is compared.
 */
public final class LoadGenerator implements AutoCloseable {
    /** A rate value meaning that each connection sends its next batch as soon as the previous one has completed. */
    public static final int CLOSED_LOOP = 0;

    private static final double SECOND = 1e9;

    /** The interval between checks for connections that are closed, backing off or timed out. */
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final long RECONNECT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long MOVED_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long LATE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long MILLISECOND = TimeUnit.MILLISECONDS.toNanos(1);
    /** The sleep step for short waits. Selectors wait in whole milliseconds, too coarse for the request schedule. */
    private static final long NAP_NANOS = TimeUnit.MICROSECONDS.toNanos(20);

    /**
     * The duration and generator load of a run.
     *
     * @param seconds from the first request to the last reply
     * @param busy the fraction of time in which the generator was not waiting for replies, 0 to 1
     */
    public record Run(double seconds, double busy) {}

    private final Selector selector = Selector.open();
    private final Tally tally = new Tally();
    private final long patienceNanos;
    private final List<LoadConnection> connections = new ArrayList<>();
    /** Connections without in-flight requests, ordered by when their next request is due. */
    private final Queue<LoadConnection> idle =
            new PriorityQueue<>(Comparator.comparingLong(one -> one.schedule().next()));

    private volatile List<Seat> seats;
    private volatile boolean stopped;
    private long lookAt;
    private long waitedNanos;

    /**
     * @param seats one target for each connection
     * @param pipeline the pipeline depth
     * @param patience how long a request may take before its connection is closed
     */
    public LoadGenerator(List<Seat> seats, int pipeline, Duration patience) throws IOException {
        this.seats = seats;
        this.patienceNanos = patience.toNanos();
        for (Seat seat : seats) {
            connections.add(
                    new LoadConnection(connections.size(), seat, pipeline, selector, tally));
        }
    }

    /** Opens the connections, waits until all are open or the timeout expires, and returns how many are open. */
    public int connect() throws IOException {
        long until = System.nanoTime() + patienceNanos;
        connections.forEach(one -> connect(one, System.nanoTime()));
        while (idle.size() < connections.size() && System.nanoTime() < until && !stopped) {
            await(LOOK_NANOS);
            look(System.nanoTime());
        }
        return idle.size();
    }

    /** Returns why a connection is not open; empty if all are. */
    public String problem() {
        return connections.stream()
                .filter(one -> one.state() != State.IDLE)
                .map(LoadConnection::problem)
                .findFirst()
                .orElse("");
    }

    /** Assigns new targets. Each connection switches once its in-flight requests have completed. Thread-safe. */
    public void move(List<Seat> to) {
        seats = to;
    }

    /** Stops the current run, and makes later runs return at once. Thread-safe. */
    public void stop() {
        stopped = true;
        selector.wakeup();
    }

    /** Returns the statistics since the last call. Thread-safe. */
    public Figures figures() {
        return tally.take();
    }

    /**
     * Sends requests for the given time, and then waits for the outstanding replies.
     *
     * @param perSecond the request rate, or {@link #CLOSED_LOOP}
     */
    public Run run(int perSecond, Duration time) throws IOException {
        long began = System.nanoTime();
        long until = began + time.toNanos();
        schedule(perSecond, began);
        waitedNanos = 0;
        long now = sendUntil(until, began);
        double busy = 1 - waitedNanos / (double) Math.max(1, now - began);
        if (perSecond != CLOSED_LOOP) {
            sendLate(until);
        }
        while (connections.stream().anyMatch(one -> one.state() == State.BUSY)) {
            await(LOOK_NANOS);
            look(System.nanoTime());
        }
        return new Run((Math.max(now, tally.lastAnswerAt()) - began) / SECOND, busy);
    }

    /** Sends requests until the deadline, and returns the time at which it stopped. */
    private long sendUntil(long until, long began) throws IOException {
        long now = began;
        while (now < until && !stopped) {
            look(now);
            send(now, now);
            LoadConnection next = idle.peek();
            await(next == null ? LOOK_NANOS : next.schedule().next() - now);
            now = System.nanoTime();
        }
        return now;
    }

    /** Briefly keeps sending requests that were due before the deadline. Those still unsent count as errors. */
    private void sendLate(long until) throws IOException {
        long now = System.nanoTime();
        while (due(until) > 0 && now < until + LATE_NANOS && !stopped) {
            look(now);
            send(until, now);
            await(LOOK_NANOS);
            now = System.nanoTime();
        }
        if (!stopped) {
            tally.failed(Tally.NOT_SENT, due(until));
        }
    }

    private void schedule(int perSecond, long began) {
        List<LoadConnection> ready = List.copyOf(idle);
        idle.clear();
        for (LoadConnection one : connections) {
            one.follow(
                    perSecond == CLOSED_LOOP
                            ? Schedule.closedLoop(began)
                            : Schedule.openLoop(
                                    perSecond, connections.size(), one.number(), began));
        }
        idle.addAll(ready);
    }

    /** Returns how many requests are due at the given time and not sent yet. */
    private long due(long now) {
        return connections.stream().mapToLong(one -> one.schedule().due(now)).sum();
    }

    /** Sends the requests that are due by the time {@code due}. */
    private void send(long due, long now) {
        List<Seat> wanted = seats;
        for (LoadConnection next = idle.peek();
                next != null && next.schedule().next() <= due;
                next = idle.peek()) {
            idle.remove();
            next.sit(wanted.get(next.number()), now);
            if (next.state() == State.IDLE) {
                next.send(due, now);
            }
        }
    }

    private void connect(LoadConnection one, long now) {
        one.connect(seats.get(one.number()), now);
        if (one.state() == State.IDLE) {
            idle.add(one);
        }
    }

    /** Reconnects closed connections, ends backoffs, and aborts connections that have timed out. */
    private void look(long now) {
        if (now < lookAt) {
            return;
        }
        lookAt = now + LOOK_NANOS;
        List<Seat> wanted = seats;
        for (LoadConnection one : connections) {
            long lasted = now - one.stateSince();
            // Use a shorter timeout if the server is no longer the primary: it may have died
            // without closing its connections.
            long patience = one.isAt(wanted.get(one.number()))
                    ? patienceNanos
                    : Math.min(patienceNanos, MOVED_NANOS);
            if (one.state() == State.CLOSED && lasted >= RECONNECT_NANOS) {
                connect(one, now);
            } else if (one.state() == State.RESTING) {
                one.endRest(now);
                idle.add(one);
            } else if (one.isWaiting() && lasted >= patience) {
                one.giveUp(Tally.NO_ANSWER, "the server does not answer", now);
            }
        }
    }

    /** Waits up to the given time for socket events, and handles them. */
    private void await(long nanos) throws IOException {
        long began = System.nanoTime();
        long millis = Math.min(LOOK_NANOS, nanos) / MILLISECOND;
        if (millis > 0) {
            selector.select(millis);
        } else if (selector.selectNow() == 0 && nanos > 0) {
            LockSupport.parkNanos(Math.min(nanos, NAP_NANOS));
        }
        long now = System.nanoTime();
        waitedNanos += now - began;
        for (SelectionKey key : selector.selectedKeys()) {
            LoadConnection one = (LoadConnection) key.attachment();
            boolean wasIdle = one.state() == State.IDLE;
            one.ready(now);
            if (wasIdle && one.state() != State.IDLE) {
                idle.remove(one);
            } else if (!wasIdle && one.state() == State.IDLE) {
                idle.add(one);
            }
        }
        selector.selectedKeys().clear();
    }

    @Override
    public void close() throws IOException {
        connections.forEach(LoadConnection::close);
        selector.close();
    }
}
