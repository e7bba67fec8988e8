package io.ringkv.cli.quickstart;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The servers that were started in a directory: first the coordinators, then the nodes, by number. A server whose
 * directory was deleted still counts; its port is inferred, since ports are assigned in ascending order.
 */
record StartedServers(List<ServerProcess> all) {
    /** The name of a single coordinator; several are called c1, c2 and so on. */
    static final String COORDINATOR = "coordinator";

    StartedServers {
        all = List.copyOf(all);
    }

    /** Returns the servers, except nodes that are marked as removed from the cluster. */
    static StartedServers in(Path dir) throws IOException {
        return new StartedServers(includingRemoved(dir).all.stream()
                .filter(server -> !ServerProcess.wasRemoved(dir, server.name()))
                .toList());
    }

    /**
     * Returns the current members. Queries the running coordinators, and marks nodes that were removed meanwhile.
     *
     * @param timeout the timeout for each coordinator
     */
    static StartedServers current(Path dir, Duration timeout) throws IOException {
        StartedServers known = in(dir);
        List<ServerProcess> running =
                known.coordinators().stream().filter(ServerProcess::isRunning).toList();
        List<ServerProcess> stopped = known.nodes().stream()
                .filter(node -> !node.isCoordinator() && !node.isRunning())
                .toList();
        if (running.isEmpty() || stopped.isEmpty()) {
            return known;
        }
        try (LocalCluster local = LocalCluster.of(running)) {
            List<String> removed = local.removedNodes(running, timeout);
            for (ServerProcess node : stopped) {
                if (removed.contains(node.name())) {
                    ServerProcess.markRemoved(dir, node.name());
                }
            }
        }
        return in(dir);
    }

    /**
     * Returns all servers ever started here, from their pid files. If a pid file is missing or stale, a process that
     * runs in that directory is used instead.
     */
    static StartedServers includingRemoved(Path dir) throws IOException {
        Map<String, ServerProcess> running = RunningServers.in(dir);
        List<ServerProcess> both = find(dir, running, "s", Quickstart.NODES_MAX);
        if (!both.isEmpty()) {
            return new StartedServers(
                    inferMissingPorts(both, both.get(both.size() - 1).port() - both.size()));
        }
        List<ServerProcess> nodes = find(dir, running, "n", Quickstart.NODES_MAX);
        List<ServerProcess> all = new ArrayList<>(coordinatorsIn(dir, running));
        if (all.isEmpty() && nodes.isEmpty()) {
            return new StartedServers(List.of());
        }
        if (all.isEmpty()) {
            all.add(ServerProcess.withoutProcess(COORDINATOR, portBefore(nodes)));
        }
        all.addAll(inferMissingPorts(nodes, all.get(all.size() - 1).port()));
        return new StartedServers(all);
    }

    List<ServerProcess> coordinators() {
        return all.stream().filter(ServerProcess::isCoordinator).toList();
    }

    List<ServerProcess> nodes() {
        return all.stream().filter(ServerProcess::isNode).toList();
    }

    List<ServerProcess> withBothRoles() {
        return all.stream().filter(ServerProcess::hasBothRoles).toList();
    }

    boolean isAnyRunning() {
        return all.stream().anyMatch(ServerProcess::isRunning);
    }

    /** Whether all servers run, and there is at least one. */
    boolean areAllRunning() {
        return !all.isEmpty() && all.stream().allMatch(ServerProcess::isRunning);
    }

    static List<Integer> ports(List<ServerProcess> servers) {
        return servers.stream().map(ServerProcess::port).toList();
    }

    private static List<ServerProcess> coordinatorsIn(Path dir, Map<String, ServerProcess> running)
            throws IOException {
        ServerProcess only = find(dir, running, COORDINATOR);
        if (only != null) {
            return List.of(only);
        }
        List<ServerProcess> known = find(dir, running, "c", Quickstart.COORDINATORS_MAX);
        List<ServerProcess> found = new ArrayList<>();
        int nextPort = 0;
        for (int i = known.size() - 1; i >= 0; i--) {
            ServerProcess server = known.get(i);
            boolean isPortUnknown = server.port() == 0;
            found.add(
                    0,
                    isPortUnknown
                            ? ServerProcess.withoutProcess(server.name(), nextPort - 1)
                            : server);
            nextPort = found.get(0).port();
        }
        return found;
    }

    /**
     * Returns the servers with this name prefix, up to the highest known number. Missing ones in between have port 0.
     */
    private static List<ServerProcess> find(
            Path dir, Map<String, ServerProcess> running, String prefix, int max)
            throws IOException {
        int highest = max;
        while (highest > 0 && find(dir, running, prefix + highest) == null) {
            highest--;
        }
        List<ServerProcess> all = new ArrayList<>();
        for (int number = 1; number <= highest; number++) {
            ServerProcess server = find(dir, running, prefix + number);
            all.add(server == null ? ServerProcess.withoutProcess(prefix + number, 0) : server);
        }
        return all;
    }

    /** Returns null for a server with neither a pid file nor a running process. */
    private static @Nullable ServerProcess find(
            Path dir, Map<String, ServerProcess> running, String name) throws IOException {
        ServerProcess recorded = ServerProcess.read(dir, name);
        ServerProcess found = running.get(name);
        return found != null && (recorded == null || !recorded.isRunning()) ? found : recorded;
    }

    private static List<ServerProcess> inferMissingPorts(List<ServerProcess> servers, int before) {
        List<ServerProcess> all = new ArrayList<>();
        int port = before;
        for (ServerProcess server : servers) {
            boolean isPortUnknown = server.port() == 0;
            port = isPortUnknown ? port + 1 : server.port();
            all.add(isPortUnknown ? ServerProcess.withoutProcess(server.name(), port) : server);
        }
        return all;
    }

    private static int portBefore(List<ServerProcess> nodes) {
        int known = 0;
        while (nodes.get(known).port() == 0) {
            known++;
        }
        return nodes.get(known).port() - known - 1;
    }
}
