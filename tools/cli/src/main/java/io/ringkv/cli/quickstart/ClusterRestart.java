package io.ringkv.cli.quickstart;

import io.ringkv.runtime.process.DirectoryTrees;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Restarts the stopped servers of an existing cluster, each with its previous port and directory. */
final class ClusterRestart {
    private final Launcher launcher;
    private final Consumer<String> log;

    ClusterRestart(Launcher launcher, Consumer<String> log) {
        this.launcher = launcher;
        this.log = log;
    }

    void run(StartedServers known) throws IOException {
        int replicas = Math.min(FirstStart.REPLICAS_MAX, known.nodes().size());
        Map<String, Integer> coordinators = new TreeMap<>();
        known.coordinators()
                .forEach(coordinator -> coordinators.put(coordinator.name(), coordinator.port()));
        String[] rebuild = {};
        if (coordinatorsLostTheirData(known)) {
            String notice = coordinators.size() == 1
                    ? "the coordinator's data is gone from "
                            + launcher.data(StartedServers.COORDINATOR) + "; it is started"
                    : "the data of all coordinators is gone; they are started";
            log.accept(notice + " with --rebuild, and go" + (coordinators.size() == 1 ? "es" : "")
                    + " on from what the nodes know");
            rebuild = new String[] {"--rebuild"};
        }
        List<ServerProcess> started = new ArrayList<>();
        for (ServerProcess server : known.all()) {
            if (!server.isRunning()) {
                started.add(
                        server.isNode()
                                ? launcher.restart(server, known.all())
                                : launcher.coordinator(
                                        server.name(), coordinators, replicas, rebuild));
            }
        }
        // Wait until they listen; before that, another program on the same port could respond
        // instead.
        started.forEach(launcher::awaitStarted);
    }

    /**
     * Whether all coordinators have lost their data, while nodes still have theirs. Empty coordinators would form a new
     * cluster, to which the nodes' data does not belong. If one of several coordinators still has its data, it readmits
     * the others.
     */
    private boolean coordinatorsLostTheirData(StartedServers known) throws IOException {
        if (!known.withBothRoles().isEmpty()) {
            return false;
        }
        boolean nodesHaveData = false;
        for (ServerProcess node : known.nodes()) {
            nodesHaveData |= !DirectoryTrees.isEmptyOrMissing(launcher.data(node.name()));
        }
        for (ServerProcess coordinator : known.coordinators()) {
            if (coordinator.isRunning()
                    || !DirectoryTrees.isEmptyOrMissing(launcher.data(coordinator.name()))) {
                return false;
            }
        }
        return nodesHaveData;
    }
}
