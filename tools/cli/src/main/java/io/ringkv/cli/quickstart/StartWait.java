package io.ringkv.cli.quickstart;

import io.ringkv.client.core.Health;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Address;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Waits for a cluster that was just started. Prints its address, or why it is not healthy. */
final class StartWait {
    private static final int LOG_LINES = 20;
    private static final long START_MILLIS_MAX = 90_000;
    /**
     * The cluster must be healthy in this many consecutive polls, because slots move back to a node that has just
     * joined, with a brief handoff.
     */
    private static final int HEALTHY_POLLS = 6;

    private final Path dir;
    private final Launcher launcher;
    private final SuggestedCommands suggestedCommands;
    private final Consumer<String> output;

    StartWait(
            Path dir,
            Launcher launcher,
            SuggestedCommands suggestedCommands,
            Consumer<String> output) {
        this.dir = dir;
        this.launcher = launcher;
        this.suggestedCommands = suggestedCommands;
        this.output = output;
    }

    /**
     * Waits until every server is a healthy member. If a server exits or the timeout expires, prints the reason and
     * returns false.
     */
    boolean await() throws IOException {
        StartedServers known = StartedServers.in(dir);
        List<ServerProcess> all = known.all();
        long deadline = System.currentTimeMillis() + START_MILLIS_MAX;
        int healthy = 0;
        try (LocalCluster localCluster = LocalCluster.of(all)) {
            while (System.currentTimeMillis() < deadline) {
                for (ServerProcess server : all) {
                    if (!server.isRunning()) {
                        return wasRemoved(server)
                                ? await()
                                : reportFailure(server.name() + " has exited", server);
                    }
                }
                // Query the coordinator, since a node's reply may be stale.
                Reply status = localCluster.status(all.get(0));
                healthy = isHealthy(status, known.nodes().size()) ? healthy + 1 : 0;
                if (status != null && healthy == HEALTHY_POLLS) {
                    // Other nodes may have joined since the start.
                    long nodes = status.longField("nodes", 0);
                    output.accept("the cluster is healthy: "
                            + (nodes == 1 ? "one node" : nodes + " nodes"));
                    printAddresses(all);
                    return true;
                }
                LocalCluster.pause();
            }
        }
        return reportFailure("the cluster did not become healthy in time", all.get(0));
    }

    private static boolean isHealthy(@Nullable Reply status, int nodes) {
        return status != null
                && Health.of(status) == Health.HEALTHY
                && status.longField("nodes", 0) >= nodes
                // The status has a note for a node that is still joining.
                && status.items().stream().allMatch(item -> item.field("node") == null);
    }

    /** Prints the addresses. Other commands use the default port, where another program or none may be listening. */
    private void printAddresses(List<ServerProcess> all) {
        int port = all.get(0).port();
        if (port != Address.FIRST_PORT) {
            output.accept("it does not use the default port: "
                    + suggestedCommands.kv("status --server 127.0.0.1:" + port));
        }
        String addresses = all.stream()
                .map(server -> server.address().toString())
                .collect(Collectors.joining(","));
        output.accept(
                "set this variable, so that commands find the cluster even if one of its processes "
                        + "is down: "
                        + SuggestedCommands.variable("KV_SERVER", addresses));
    }

    private boolean wasRemoved(ServerProcess server) throws IOException {
        boolean removed = StartedServers.current(dir, LocalCluster.TIMEOUT).all().stream()
                .noneMatch(current -> current.name().equals(server.name()));
        if (removed) {
            output.accept(
                    server.name() + " was removed from the cluster, and is no longer started");
        }
        return removed;
    }

    private boolean reportFailure(String what, ServerProcess server) throws IOException {
        Path log = launcher.log(server.name());
        output.accept(what + "; the end of " + log + ":");
        ServerLog.lastLines(log, LOG_LINES).forEach(line -> output.accept("  " + line));
        if (!server.isRunning() && launcher.portWasTaken(server.name())) {
            output.accept("a cluster keeps its original ports: stop the program that uses port "
                    + server.port() + ", which may be the cluster that this directory was "
                    + "copied from, or start a new cluster with its own --dir");
        }
        return false;
    }
}
