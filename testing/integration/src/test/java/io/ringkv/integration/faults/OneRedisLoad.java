package io.ringkv.integration.faults;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.integration.harness.RespWire;

import java.io.IOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/** Clients that pipeline data before a flag, and set several keys at once. They record whatever one Redis would never show. */
final class OneRedisLoad implements AutoCloseable {
    private static final int ROUNDS_PER_WAIT = 200;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final AtomicLong GENERATIONS = new AtomicLong();

    private final List<Thread> threads = new ArrayList<>();
    private final Set<String> anomalies = ConcurrentHashMap.newKeySet();
    private final Set<Written> reordered = ConcurrentHashMap.newKeySet();

    /** The rounds with an error reply. The commands after it are still executed. */
    private final Set<Written> excused = ConcurrentHashMap.newKeySet();

    private final AtomicLong errors = new AtomicLong();
    private final AtomicLong writes = new AtomicLong();
    private final AtomicLong reads = new AtomicLong();

    private final boolean mayLoseWrites;
    private volatile Written written = new Written(0, 0);
    private volatile boolean isStopped;

    /** @param generation names the keys of one connection of the writer, because those of the last may still change */
    private record Written(long generation, long round) {
        String key(String name) {
            return name + ":" + generation;
        }
    }

    @FunctionalInterface
    private interface Client {
        void run(RespWire wire) throws IOException;
    }

    /** @param mayLoseWrites whether a power cut may lose the last writes, though never out of order */
    OneRedisLoad(List<RealServer> servers, boolean mayLoseWrites) {
        this.mayLoseWrites = mayLoseWrites;
        start(servers, 0, this::write);
        for (int i = 1; i <= 3; i++) {
            start(servers, i, wire -> {
                while (!isStopped) {
                    read(wire, written);
                }
            });
        }
    }

    private void start(List<RealServer> servers, int first, Client client) {
        Thread thread = new Thread(() -> {
            for (int i = first; !isStopped; i++) {
                RealServer server = servers.get(i % servers.size());
                try (RespWire wire = new RespWire(server.host(), server.port(), TIMEOUT)) {
                    client.run(wire);
                } catch (IOException e) {
                    errors.incrementAndGet();
                    LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
                }
            }
        });
        thread.setUncaughtExceptionHandler((failed, failure) -> anomalies.add(failure.toString()));
        threads.add(thread);
        thread.start();
    }

    private void write(RespWire wire) throws IOException {
        // This sees what a crash has left of the last connection's writes.
        read(wire, written);
        Written keys = new Written(GENERATIONS.incrementAndGet(), 0);
        for (long round = 1; !isStopped; round++) {
            written = new Written(keys.generation, round - 1);
            String value = Long.toString(round);
            try {
                List<Long> counter = numbers(
                        wire,
                        List.of(
                                List.of("INCR", keys.key("data")),
                                List.of(
                                        "MSET",
                                        keys.key("a"),
                                        value,
                                        keys.key("b"),
                                        value,
                                        keys.key("c"),
                                        value),
                                List.of("SET", keys.key("ready"), value)));
                if (counter.get(0) != round) {
                    anomalies.add("an INCR was lost or repeated");
                }
            } catch (ProtocolException errorReply) {
                excused.add(new Written(keys.generation, round));
                throw errorReply;
            }
            writes.incrementAndGet();
        }
    }

    private void read(RespWire wire, Written keys) throws IOException {
        List<Long> seen = numbers(
                wire,
                List.of(
                        List.of("GET", keys.key("ready")),
                        List.of("MGET", keys.key("a"), keys.key("b"), keys.key("c")),
                        List.of("GET", keys.key("data"))));
        if (seen.subList(1, 4).stream().distinct().count() > 1) {
            anomalies.add("an MGET has seen half of an MSET");
        }
        if (seen.get(0) > seen.get(1) || seen.get(1) > seen.get(4)) {
            reordered.add(new Written(keys.generation, Math.max(seen.get(0), seen.get(1))));
        }
        if (seen.get(0) < keys.round && !mayLoseWrites) {
            anomalies.add("an acknowledged write is lost");
        }
        reads.incrementAndGet();
    }

    /** Sends a pipeline, and returns the numbers in its replies; 0 for a missing key. Throws at an error. */
    private List<Long> numbers(RespWire wire, List<List<String>> commands) throws IOException {
        wire.send(commands.stream().map(RespWire::command).collect(Collectors.joining()));
        List<Long> numbers = new ArrayList<>();
        for (int i = 0; i < commands.size(); i++) {
            String reply = wire.readReply();
            if (reply.startsWith("-")) {
                throw new ProtocolException(reply);
            }
            reply.lines()
                    .filter(line -> line.matches(":?[0-9]+|[$]-1"))
                    .forEach(line -> numbers.add(
                            line.equals("$-1") ? 0 : Long.parseLong(line.replace(":", ""))));
        }
        return numbers;
    }

    void awaitMore() {
        long writesBefore = writes.get();
        long readsBefore = reads.get();
        Await.until(
                "more writes and reads",
                TIMEOUT,
                () -> writes.get() > writesBefore + ROUNDS_PER_WAIT
                        && reads.get() > readsBefore + ROUNDS_PER_WAIT);
    }

    /** Returns the number of error replies and broken connections. */
    long errors() {
        return errors.get();
    }

    /** Call this after {@link #close}, or to wait for an anomaly in a run without faults. */
    Set<String> anomalies() {
        if (!excused.containsAll(reordered)) {
            anomalies.add("a pipeline has taken effect out of order");
        }
        return anomalies;
    }

    @Override
    public void close() {
        stop();
    }

    void stop() {
        isStopped = true;
        Await.until("the clients stop", TIMEOUT, () -> threads.stream().noneMatch(Thread::isAlive));
    }
}
