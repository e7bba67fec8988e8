package io.ringkv.server;

import io.ringkv.coordinator.server.CoordinatorProcess;
import io.ringkv.node.server.NodeProcess;
import io.ringkv.protocol.memory.MemoryBudget;
import io.ringkv.runtime.process.ServerCommand;

import java.io.IOException;
import java.util.function.Consumer;

/**
 * A coordinator and a node in one process, each with its own event loop and port, like two processes. They share only
 * the process's lifetime and its memory budget. The node starts second and stops first, because it needs the coordinator to register and to
 * shut down cleanly.
 */
final class BothRoles implements ServerCommand.Running {
    private final String id;
    private final CoordinatorProcess coordinator;
    private final NodeProcess node;

    private BothRoles(String id, CoordinatorProcess coordinator, NodeProcess node) {
        this.id = id;
        this.coordinator = coordinator;
        this.node = node;
    }

    static BothRoles start(BothSettings settings, Consumer<Throwable> onFailure)
            throws IOException, InterruptedException {
        MemoryBudget memory = settings.node().newMemoryBudget();
        CoordinatorProcess coordinator =
                CoordinatorProcess.start(settings.coordinator(), memory, onFailure);
        NodeProcess node = NodeProcess.start(settings.node(), memory, onFailure);
        return new BothRoles(settings.coordinator().self().id(), coordinator, node);
    }

    @Override
    public String ready() {
        return "ready server " + id + ": " + node.ready() + "; " + coordinator.ready();
    }

    @Override
    public void stop() {
        node.stop();
        coordinator.stop();
    }
}
