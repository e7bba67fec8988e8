package io.ringkv.integration.harness;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Runs one client that repeats the same round of commands, each time with new keys. An interrupted round is abandoned,
 * and the client starts a new one through the next node. Only a fault that the test has injected may interrupt one.
 */
public final class RespRounds implements AutoCloseable {
    private static final Duration TIMEOUT = Tool.TIMEOUT;
    private static final long PAUSE_MILLIS = 50;
    /** A connected client. */
    public interface Client extends AutoCloseable {
        /** Runs one round, which includes setting the key {@code id} to {@code id}, except in a {@link Program}. */
        void round(String id) throws Interrupted;

        @Override
        void close();
    }

    /** Creates a client, which connects at the latest in its first round. */
    public interface Connector {
        Client connect(int port) throws Interrupted;
    }

    /** A connector whose rounds write keys of their own choice, and that therefore checks them itself. */
    public interface Program extends Connector {
        /** Checks that no acknowledged write is lost. The rounds must have ended. */
        void check(int port);
    }

    /** The connection broke, or an error says that the cluster is temporarily unavailable. */
    public static final class Interrupted extends Exception {
        private static final long serialVersionUID = 1L;

        private final boolean isErrorReply;

        public Interrupted(RuntimeException brokenConnection) {
            this(brokenConnection, false);
        }

        private Interrupted(RuntimeException cause, boolean isErrorReply) {
            super(cause);
            this.isErrorReply = isErrorReply;
        }

        /** Wraps an error that a failover can cause, and rethrows any other. */
        public static Interrupted ofErrorReply(RuntimeException error) {
            String message = String.valueOf(error.getMessage());
            if (List.of("TRYAGAIN ", "CLUSTERDOWN ", "UNKNOWN ").stream()
                    .noneMatch(message::startsWith)) {
                throw error;
            }
            return new Interrupted(error, true);
        }
    }

    private final String name;
    private final InjectedFaults faults;
    private final List<Integer> ports;
    private final Connector connector;
    private final Queue<String> done = new ConcurrentLinkedQueue<>();
    private final Pace pace = new Pace(Duration.ofMillis(10));
    private final Thread thread;
    private volatile boolean stopped;
    private volatile @Nullable Throwable failure;

    public RespRounds(
            String name, InjectedFaults faults, List<Integer> ports, Connector connector) {
        this.faults = faults;
        this.name = name;
        this.ports = ports;
        this.connector = connector;
        thread = new Thread(this::run, name);
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        int started = 0;
        // Clients with a pool may find a broken connection long after the fault.
        long clientStart = System.nanoTime();
        try {
            for (int i = 0; !stopped; i++) {
                long roundStart = System.nanoTime();
                try (Client client = connector.connect(ports.get(i % ports.size()))) {
                    while (!stopped) {
                        String id = name + ":" + started++;
                        roundStart = System.nanoTime();
                        client.round(id);
                        done.add(id);
                        pace.pause();
                    }
                } catch (Interrupted e) {
                    faults.clientError(
                            e.isErrorReply ? roundStart : clientStart, name + ": " + e.getCause());
                    Thread.sleep(PAUSE_MILLIS);
                }
            }
        } catch (Throwable e) {
            failure = e;
        }
    }

    public void awaitMore(int rounds) {
        int before = done.size();
        boolean progressed =
                pace.await(TIMEOUT, () -> failure != null || done.size() >= before + rounds);
        assertThat(failure).isNull();
        assertThat(progressed)
                .as("%d more rounds of %s after %d", rounds, name, before)
                .isTrue();
    }

    /** Checks that the value of every acknowledged round is present. */
    public void check(int port) throws IOException {
        assertThat(failure).isNull();
        if (connector instanceof Program program) {
            program.check(port);
            return;
        }
        try (RespWire wire = new RespWire(port)) {
            for (String id : done) {
                assertThat(wire.call("GET", id))
                        .isEqualTo("$" + id.length() + "\r\n" + id + "\r\n");
            }
        }
    }

    @Override
    public void close() throws InterruptedException {
        stopped = true;
        thread.join(TIMEOUT.toMillis());
        assertThat(thread.isAlive()).isFalse();
    }
}
