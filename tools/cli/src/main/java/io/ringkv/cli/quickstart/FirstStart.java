package io.ringkv.cli.quickstart;

import io.ringkv.model.cluster.Port;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Starts a new cluster on free ports. Another program may take a port between the check and the start; the server then
 * restarts on the next port. No node starts before the coordinator listens. Otherwise the node could join a foreign
 * cluster that got the coordinator's port.
 */
final class FirstStart {
    static final int REPLICAS_MAX = 3;

    private final Launcher launcher;
    private final Consumer<String> log;
    private final Ports ports;

    FirstStart(Launcher launcher, Consumer<String> log, int basePort) {
        this.launcher = launcher;
        this.log = log;
        this.ports = new Ports(basePort);
    }

    /** Returns when every process is listening, or has exited for a reason other than a port conflict. */
    void run(int coordinators, int nodes) throws IOException {
        int replicas = Math.min(REPLICAS_MAX, nodes);
        List<ServerProcess> started = startCoordinators(coordinators, replicas);
        if (started.stream().allMatch(ServerProcess::isRunning)) {
            startNodes(nodes, started.stream().map(ServerProcess::port).toList());
            launcher.slowDiskWarning("n1").ifPresent(log);
        }
    }

    /** Starts processes with both roles. */
    void run(int servers) throws IOException {
        startTogether(servers, "s%d", launcher::server);
        launcher.slowDiskWarning("s1").ifPresent(log);
    }

    private List<ServerProcess> startCoordinators(int count, int replicas) throws IOException {
        return startTogether(
                count,
                count == 1 ? StartedServers.COORDINATOR : "c%d",
                (name, all) -> launcher.coordinator(name, all, replicas));
    }

    /** Starts the named process of a group, given the names and ports of all. */
    @FunctionalInterface
    private interface Starter {
        ServerProcess start(String name, Map<String, Integer> all) throws IOException;
    }

    /** Starts processes that know each other's ports. If one has a port conflict, all are restarted on other ports. */
    private List<ServerProcess> startTogether(int count, String nameFormat, Starter start)
            throws IOException {
        Map<String, Integer> all = new TreeMap<>();
        for (int i = 1; i <= count; i++) {
            all.put(
                    String.format(Locale.ROOT, nameFormat, i),
                    ports.next(
                            Port.COORDINATOR_OFFSET,
                            Port.LOG_OFFSET,
                            Port.COORDINATOR_OFFSET + Port.LOG_OFFSET));
        }
        List<ServerProcess> started = new ArrayList<>();
        for (String name : all.keySet()) {
            started.add(start.start(name, all));
        }
        boolean conflict = false;
        for (ServerProcess process : started) {
            conflict |= hadPortConflict(process);
        }
        if (!conflict) {
            return started;
        }
        for (ServerProcess process : started) {
            process.handle().ifPresent(ProcessHandle::destroyForcibly);
            LocalCluster.await(() -> !process.isRunning(), LocalCluster.TIMEOUT.toMillis());
            launcher.deleteFiles(process.name());
        }
        log.accept("another program took a port of " + all + " first; trying others");
        return startTogether(count, nameFormat, start);
    }

    private void startNodes(int nodes, List<Integer> coordinatorPorts) throws IOException {
        List<ServerProcess> started = new ArrayList<>();
        for (int i = 1; i <= nodes; i++) {
            started.add(launcher.node("n" + i, ports.next(), coordinatorPorts));
        }
        for (ServerProcess first : started) {
            ServerProcess node = first;
            while (hadPortConflict(node)) {
                node = restartOnNextPort(node, coordinatorPorts);
            }
        }
    }

    private boolean hadPortConflict(ServerProcess server) throws IOException {
        launcher.awaitStarted(server);
        return !server.isRunning() && launcher.portWasTaken(server.name());
    }

    private ServerProcess restartOnNextPort(ServerProcess node, List<Integer> coordinatorPorts)
            throws IOException {
        launcher.deleteFiles(node.name());
        ServerProcess next = launcher.node(node.name(), ports.next(), coordinatorPorts);
        log.accept("another program took port " + node.port() + " first; " + node.name()
                + " uses port " + next.port());
        return next;
    }
}
