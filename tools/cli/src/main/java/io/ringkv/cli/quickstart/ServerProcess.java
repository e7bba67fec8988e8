package io.ringkv.cli.quickstart;

import io.ringkv.model.cluster.Port;
import io.ringkv.protocol.view.Address;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.Properties;

/**
 * A background server, as recorded in its pid file {@code DIR/<name>/process}. The file also has the start time, so a
 * later process with a reused pid is not mistaken for the server.
 */
record ServerProcess(String name, int port, long pid, long startedMs) {
    static final String HOST = Address.LOOPBACK;
    private static final long CLOCK_ERROR_MS = 2_000;

    /** Returns a placeholder for a server whose pid file is gone. Its port is inferred from the other servers. */
    static ServerProcess withoutProcess(String name, int port) {
        return new ServerProcess(name, port, 0, 0);
    }

    /**
     * Whether the process runs a storage node. Nodes are named n1, n2 and so on, and processes with both roles s1, s2.
     * All others are coordinators.
     */
    boolean isNode() {
        return name.matches("[ns][0-9]+");
    }

    boolean isCoordinator() {
        return !name.matches("n[0-9]+");
    }

    boolean hasBothRoles() {
        return isNode() && isCoordinator();
    }

    /** Returns the address of this server's coordinator role. */
    Address coordinator() {
        return new Address(HOST, hasBothRoles() ? port + Port.COORDINATOR_OFFSET : port);
    }

    Address address() {
        return new Address(HOST, port);
    }

    static Path file(Path dir, String name) {
        return dir.resolve(name).resolve("process");
    }

    /** Returns null if the pid file is missing or malformed. */
    static @Nullable ServerProcess read(Path dir, String name) throws IOException {
        Path file = file(dir, name);
        if (!Files.exists(file)) {
            return null;
        }
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            properties.load(reader);
            ServerProcess recorded = new ServerProcess(
                    name,
                    Integer.parseInt(properties.getProperty("port", "")),
                    Long.parseLong(properties.getProperty("pid", "")),
                    Long.parseLong(properties.getProperty("started", "")));
            // In a copied directory, the pid file names a process of the original.
            boolean isOurs = RunningServers.mayBeIn(dir, recorded);
            return isOurs ? recorded : withoutProcess(name, recorded.port);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** Whether the node was removed from the cluster. */
    static boolean wasRemoved(Path dir, String name) {
        return Files.exists(removedMark(dir, name));
    }

    static void markRemoved(Path dir, String name) throws IOException {
        Files.createDirectories(dir.resolve(name));
        Files.writeString(removedMark(dir, name), "");
    }

    private static Path removedMark(Path dir, String name) {
        return dir.resolve(name).resolve("removed");
    }

    void write(Path dir) throws IOException {
        Properties properties = new Properties();
        properties.setProperty("port", Integer.toString(port));
        properties.setProperty("pid", Long.toString(pid));
        properties.setProperty("started", Long.toString(startedMs));
        try (Writer writer = Files.newBufferedWriter(file(dir, name))) {
            properties.store(writer, null);
        }
    }

    /** Returns the process if it still runs, and is the one that was started. */
    Optional<ProcessHandle> handle() {
        return (pid > 0 ? ProcessHandle.of(pid) : Optional.<ProcessHandle>empty())
                .filter(ProcessHandle::isAlive)
                .filter(this::hasSameStartTime)
                .filter(process -> !isZombie(process));
    }

    /**
     * Whether the process has exited but has not been reaped. That may take seconds in a container, and Java reports
     * such a process as alive. Only Linux shows the difference.
     */
    private static boolean isZombie(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
            return stat.startsWith("Z", stat.lastIndexOf(')') + 2);
        } catch (IOException unavailable) {
            return false;
        }
    }

    private boolean hasSameStartTime(ProcessHandle process) {
        return process.info()
                .startInstant()
                .map(Instant::toEpochMilli)
                .map(started -> Math.abs(started - startedMs) < CLOCK_ERROR_MS)
                .orElse(false);
    }

    boolean isRunning() {
        return handle().isPresent();
    }
}
