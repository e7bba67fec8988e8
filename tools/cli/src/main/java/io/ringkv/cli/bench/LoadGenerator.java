package io.ringkv.cli.bench;

import io.ringkv.cli.bench.LoadConnection.State;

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
    private static final long CHECK_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final long RECONNECT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long OLD_PRIMARY_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long MILLISECOND = TimeUnit.MILLISECONDS.toNanos(1);
    /** The sleep step for short waits. Selectors wait in whole milliseconds, too coarse for the request schedule. */
    private static final long PARK_NANOS = TimeUnit.MICROSECONDS.toNanos(20);

    /**
     * The duration and generator load of a run.
     *
     * @param seconds from the first request to the last reply
     * @param busy the fraction of time in which the generator was not waiting for replies, 0 to 1
     */
    public record Run(double seconds, double busy) {}

    private final Selector selector = Selector.open();
    private final StatsCollector collector = new StatsCollector();
    private final long timeoutNanos;
    private final List<LoadConnection> connections = new ArrayList<>();
    /** Connections without in-flight requests, ordered by when their next request is due. */
    private final Queue<LoadConnection> idle = new PriorityQueue<>(
            Comparator.comparingLong(connection -> connection.schedule().next()));

    private volatile List<LoadTarget> targets;
    private volatile boolean stopped;
    private long nextCheckAt;
    private long waitedNanos;

    /**
     * @param targets one target for each connection
     * @param pipeline the pipeline depth
     * @param timeout how long a request may take before its connection is closed
     */
    public LoadGenerator(List<LoadTarget> targets, int pipeline, Duration timeout)
            throws IOException {
        this.targets = targets;
        this.timeoutNanos = timeout.toNanos();
        for (LoadTarget target : targets) {
            connections.add(
                    new LoadConnection(connections.size(), target, pipeline, selector, collector));
        }
    }

    /** Opens the connections, waits until all are open or the timeout expires, and returns how many are open. */
    public int connect() throws IOException {
        long until = System.nanoTime() + timeoutNanos;
        connections.forEach(connection -> connect(connection, System.nanoTime()));
        while (idle.size() < connections.size() && System.nanoTime() < until && !stopped) {
            await(CHECK_INTERVAL_NANOS);
            checkConnections(System.nanoTime());
        }
        return idle.size();
    }

    /** Returns why a connection is not open; empty if all are. */
    public String connectError() {
        return connections.stream()
                .filter(connection -> connection.state() != State.IDLE)
                .map(LoadConnection::lastError)
                .findFirst()
                .orElse("");
    }

    /** Assigns new targets. Each connection switches once its in-flight requests have completed. Thread-safe. */
    public void retarget(List<LoadTarget> to) {
        targets = to;
    }

    /** Stops the current run, and makes later runs return at once. Thread-safe. */
    public void stop() {
        stopped = true;
        selector.wakeup();
    }

    /** Returns the statistics since the last call. Thread-safe. */
    public LoadStats takeStats() {
        return collector.take();
    }

    /**
     * Sends requests for the given time, and then waits for the outstanding replies.
     *
     * @param perSecond the request rate, or {@link #CLOSED_LOOP}
     */
    public Run run(int perSecond, Duration time) throws IOException {
        long start = System.nanoTime();
        long until = start + time.toNanos();
        schedule(perSecond, start);
        waitedNanos = 0;
        long now = sendUntil(until, start);
        double busy = 1 - waitedNanos / (double) Math.max(1, now - start);
        if (perSecond != CLOSED_LOOP) {
            sendLate(until);
        }
        while (connections.stream().anyMatch(connection -> connection.state() == State.BUSY)) {
            await(CHECK_INTERVAL_NANOS);
            checkConnections(System.nanoTime());
        }
        return new Run((Math.max(now, collector.lastReplyAt()) - start) / SECOND, busy);
    }

    /** Sends requests until the deadline, and returns the time at which it stopped. */
    private long sendUntil(long until, long start) throws IOException {
        long now = start;
        while (now < until && !stopped) {
            checkConnections(now);
            send(now, now);
            LoadConnection next = idle.peek();
            await(next == null ? CHECK_INTERVAL_NANOS : next.schedule().next() - now);
            now = System.nanoTime();
        }
        return now;
    }

    /** Briefly keeps sending requests that were due before the deadline. Those still unsent count as errors. */
    private void sendLate(long until) throws IOException {
        long now = System.nanoTime();
        while (due(until) > 0 && now < until + GRACE_NANOS && !stopped) {
            checkConnections(now);
            send(until, now);
            await(CHECK_INTERVAL_NANOS);
            now = System.nanoTime();
        }
        if (!stopped) {
            collector.failed(StatsCollector.NOT_SENT, due(until));
        }
    }

    private void schedule(int perSecond, long start) {
        List<LoadConnection> ready = List.copyOf(idle);
        idle.clear();
        for (LoadConnection connection : connections) {
            connection.setSchedule(
                    perSecond == CLOSED_LOOP
                            ? Schedule.closedLoop(start)
                            : Schedule.openLoop(
                                    perSecond, connections.size(), connection.number(), start));
        }
        idle.addAll(ready);
    }

    /** Returns how many requests are due at the given time and not sent yet. */
    private long due(long now) {
        return connections.stream()
                .mapToLong(connection -> connection.schedule().due(now))
                .sum();
    }

    /** Sends the requests that are due by the time {@code due}. */
    private void send(long due, long now) {
        List<LoadTarget> currentTargets = targets;
        for (LoadConnection next = idle.peek();
                next != null && next.schedule().next() <= due;
                next = idle.peek()) {
            idle.remove();
            next.retarget(currentTargets.get(next.number()), now);
            if (next.state() == State.IDLE) {
                next.send(due, now);
            }
        }
    }

    private void connect(LoadConnection connection, long now) {
        connection.connect(targets.get(connection.number()), now);
        if (connection.state() == State.IDLE) {
            idle.add(connection);
        }
    }

    /** Reconnects closed connections, ends backoffs, and aborts connections that have timed out. */
    private void checkConnections(long now) {
        if (now < nextCheckAt) {
            return;
        }
        nextCheckAt = now + CHECK_INTERVAL_NANOS;
        List<LoadTarget> currentTargets = targets;
        for (LoadConnection connection : connections) {
            long elapsed = now - connection.stateSince();
            // Use a shorter timeout if the server is no longer the primary: it may have died
            // without closing its connections.
            long timeout = connection.hasSameServerAs(currentTargets.get(connection.number()))
                    ? timeoutNanos
                    : Math.min(timeoutNanos, OLD_PRIMARY_TIMEOUT_NANOS);
            if (connection.state() == State.CLOSED && elapsed >= RECONNECT_NANOS) {
                connect(connection, now);
            } else if (connection.state() == State.BACKING_OFF) {
                connection.endBackoff(now);
                idle.add(connection);
            } else if (connection.isWaiting() && elapsed >= timeout) {
                connection.abort(StatsCollector.NO_ANSWER, "the server does not answer", now);
            }
        }
    }

    /** Waits up to the given time for socket events, and handles them. */
    private void await(long nanos) throws IOException {
        long start = System.nanoTime();
        long millis = Math.min(CHECK_INTERVAL_NANOS, nanos) / MILLISECOND;
        if (millis > 0) {
            selector.select(millis);
        } else if (selector.selectNow() == 0 && nanos > 0) {
            LockSupport.parkNanos(Math.min(nanos, PARK_NANOS));
        }
        long now = System.nanoTime();
        waitedNanos += now - start;
        for (SelectionKey key : selector.selectedKeys()) {
            LoadConnection connection = (LoadConnection) key.attachment();
            boolean wasIdle = connection.state() == State.IDLE;
            connection.onReady(now);
            if (wasIdle && connection.state() != State.IDLE) {
                idle.remove(connection);
            } else if (!wasIdle && connection.state() == State.IDLE) {
                idle.add(connection);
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
