package io.ringkv.integration.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.InjectedFaults;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.protocol.record.Version;
import io.ringkv.simulation.history.Operation;
import io.ringkv.simulation.history.Operation.Kind;
import io.ringkv.simulation.history.Operation.Status;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Concurrent clients that read, write, delete and compare-and-set a few keys, and record their requests and results. A
 * third of them use the library with request ids, a third use it without, and a third use raw sockets to any node.
 */
final class RecordedLoad implements AutoCloseable {
    private static final int CLIENTS = 9;
    private static final int KEYS = 12;
    private static final long PAUSE_NANOS = 4_000_000L;

    /** 60 ops/s from all clients together. A node throttles its moves from 100 ops/s on. */
    private static final long SLOW_PAUSE_NANOS = 150_000_000L;

    private static final Duration ANSWERED_WITHIN = Duration.ofSeconds(60);

    /** Every written value is unique, so that a value identifies its version. */
    private final class Client implements Runnable {
        private final int number;
        private final Caller caller;
        private final Random random;
        private final Map<String, Caller.CallResult> lastSeen = new HashMap<>();
        private final List<Operation> operations = new ArrayList<>();
        private final List<String> unanswered = new ArrayList<>();
        private int valuesWritten;

        Client(int number, Caller caller) {
            this.number = number;
            this.caller = caller;
            random = new Random(number);
        }

        @Override
        public void run() {
            while (!stopped) {
                randomOperation("k" + random.nextInt(KEYS));
                LockSupport.parkNanos(pauseNanos);
            }
            for (int i = 0; i < KEYS && !abandoned; i++) {
                String key = "k" + i;
                if (!Await.holdsWithin(
                        ANSWERED_WITHIN,
                        () -> abandoned || execute(Kind.GET, key).status() == Status.OK)) {
                    unanswered.add("client " + number + " about " + key);
                }
            }
            caller.close();
        }

        private void randomOperation(String key) {
            int chance = random.nextInt(100);
            if (chance < 45 || !lastSeen.containsKey(key)) {
                execute(Kind.GET, key);
            } else if (chance < 70) {
                execute(Kind.PUT, key);
            } else if (chance < 95) {
                execute(Kind.CAS, key);
            } else {
                execute(Kind.DELETE, key);
            }
        }

        private Caller.CallResult execute(Kind kind, String key) {
            String input =
                    kind == Kind.PUT || kind == Kind.CAS ? number + "." + valuesWritten++ : null;
            Caller.CallResult last = lastSeen.getOrDefault(
                    key, new Caller.CallResult(Status.OK, null, Version.NONE));
            long called = System.nanoTime();
            Caller.CallResult answer = switch (kind) {
                case GET -> caller.get(key);
                case PUT -> caller.put(key, input);
                case DELETE -> caller.delete(key);
                case CAS -> caller.compareAndSet(key, last.version(), input);
            };
            long returned = System.nanoTime();
            // A read whose reply was lost changed nothing.
            Status status = kind == Kind.GET && answer.status() == Status.UNKNOWN
                    ? Status.FAIL
                    : answer.status();
            operations.add(new Operation(
                    number,
                    kind,
                    key,
                    input,
                    kind == Kind.CAS ? last.value() : null,
                    kind == Kind.GET ? answer.value() : null,
                    status,
                    called,
                    status == Status.UNKNOWN ? Long.MAX_VALUE : returned));
            if (answer.status() == Status.OK) {
                lastSeen.put(key, answer);
                succeeded.incrementAndGet();
            } else if (answer.status() != Status.CONFLICT) {
                faults.clientError(
                        called,
                        kind + " " + key + " of client " + number + ": " + answer.status()
                                + " after " + (returned - called) / 1_000_000 + " ms");
            }
            return answer;
        }
    }

    private final InjectedFaults faults;
    private final List<Client> clients = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final List<Throwable> failures = Collections.synchronizedList(new ArrayList<>());
    private final AtomicInteger succeeded = new AtomicInteger();
    private volatile long pauseNanos = PAUSE_NANOS;
    private volatile boolean stopped;
    private volatile boolean abandoned;

    /** @param servers any servers of the cluster, for the library; raw sockets connect to the nodes */
    RecordedLoad(List<RealServer> servers, List<RealServer> nodes) {
        faults = nodes.get(0).faults();
        for (int i = 0; i < CLIENTS; i++) {
            Caller caller = i % 3 == 2
                    ? new WireCaller(nodes, i)
                    : new LibraryCaller(servers, /* withRequestIds */ i % 3 == 0);
            clients.add(new Client(i, caller));
        }
        for (Client client : clients) {
            Thread thread = new Thread(client, "client-" + client.number);
            thread.setDaemon(true);
            thread.setUncaughtExceptionHandler((in, failure) -> failures.add(failure));
            threads.add(thread);
            thread.start();
        }
    }

    static List<String> keys() {
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < KEYS; i++) {
            keys.add("k" + i);
        }
        return keys;
    }

    int succeeded() {
        return succeeded.get();
    }

    /** Lets slots move at full speed, until the next {@link #awaitMore}. */
    void slowDown() {
        pauseNanos = SLOW_PAUSE_NANOS;
    }

    void awaitMore(int count) {
        pauseNanos = PAUSE_NANOS;
        int before = succeeded();
        Await.until(
                count + " more operations", ANSWERED_WITHIN, () -> succeeded() >= before + count);
    }

    /** Stops the load after each client has read every key successfully. Returns the history of all clients. */
    History finish() {
        close();
        List<Operation> all = new ArrayList<>();
        List<String> unanswered = new ArrayList<>();
        for (Client client : clients) {
            all.addAll(client.operations);
            unanswered.addAll(client.unanswered);
        }
        assertThat(failures).as("clients that failed").isEmpty();
        assertThat(unanswered).as("final reads that never succeeded").isEmpty();
        return new History(all);
    }

    /** Stops the load without the final reads, because the history will not be checked. */
    void abandon() {
        abandoned = true;
        close();
    }

    @Override
    public void close() {
        stopped = true;
        for (Thread thread : threads) {
            try {
                thread.join(KEYS * ANSWERED_WITHIN.toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
