package io.ringkv.integration.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Clients of all servers that increment one counter in pipelines, so that their writes share evaluations and commits. Some pipelines
 * have a command that fails.
 */
public final class HotCounterLoad implements AutoCloseable {
    private static final String KEY = "hot-counter";
    private static final int CLIENTS = 6;
    private static final int INCREMENTS_PER_WAIT = 1_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String INCR = RespWire.command(List.of("INCR", KEY));
    private static final String FAILING = RespWire.command(List.of("LPUSH", KEY, "element"));

    private final List<RealServer> servers;
    private final List<Thread> threads = new ArrayList<>();
    private final Set<Long> counts = ConcurrentHashMap.newKeySet();
    private final Set<String> anomalies = ConcurrentHashMap.newKeySet();

    /** The increments that were sent, and that no reply has confirmed or ruled out. */
    private final AtomicLong uncertain = new AtomicLong();

    private volatile boolean isStopped;

    public HotCounterLoad(List<RealServer> servers) {
        this.servers = List.copyOf(servers);
        for (int i = 0; i < CLIENTS; i++) {
            int client = i;
            Thread thread = new Thread(() -> run(client));
            thread.setUncaughtExceptionHandler(
                    (failed, failure) -> anomalies.add(failure.toString()));
            threads.add(thread);
            thread.start();
        }
    }

    private void run(int client) {
        for (int i = client; !isStopped; i++) {
            RealServer server = servers.get(i % servers.size());
            try (RespWire wire = new RespWire(server.host(), server.port(), TIMEOUT)) {
                for (long round = 0, last = 0; !isStopped; round++) {
                    last = pipeline(wire, 1 + 3 * client, last > 0 && round % 50 == 0, last);
                }
            } catch (IOException e) {
                // The server is down, and the next one may not be.
                LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
            }
        }
    }

    /** Returns the highest count that the connection has seen. */
    private long pipeline(RespWire wire, int depth, boolean fails, long before) throws IOException {
        uncertain.addAndGet(depth);
        wire.send(INCR.repeat(depth) + (fails ? FAILING : ""));
        long last = before;
        for (int i = 0; i < depth; i++) {
            String reply = wire.readReply();
            if (reply.startsWith(":")) {
                long count = Long.parseLong(reply.substring(1).strip());
                if (!counts.add(count) || count <= last) {
                    anomalies.add("an increment was lost, or has overtaken another");
                }
                last = count;
            }
            uncertain.addAndGet(reply.startsWith("-UNKNOWN") ? 0 : -1);
        }
        if (fails && !wire.readReply().startsWith("-")) {
            anomalies.add("a command on the wrong type has succeeded");
        }
        return last;
    }

    public void awaitMore() {
        int before = counts.size();
        Await.until("more increments", TIMEOUT, () -> counts.size() > before + INCREMENTS_PER_WAIT);
    }

    /** Stops the clients, and checks that each acknowledged increment has been applied exactly once. */
    public void audit(RealServer server) throws IOException {
        close();
        assertThat(anomalies).isEmpty();
        try (RespWire wire = new RespWire(server.host(), server.port(), TIMEOUT)) {
            long total =
                    Long.parseLong(wire.call("INCRBY", KEY, "0").substring(1).strip());
            assertThat(total).isBetween(Collections.max(counts), counts.size() + uncertain.get());
        }
    }

    @Override
    public void close() {
        isStopped = true;
        Await.until("the clients stop", TIMEOUT, () -> threads.stream().noneMatch(Thread::isAlive));
    }
}
