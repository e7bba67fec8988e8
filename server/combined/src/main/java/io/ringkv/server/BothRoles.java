package io.ringkv.server;

import io.ringkv.coordinator.server.upgrade.UpgradingCoordinator;
import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.node.server.NodeProcess;
import io.ringkv.runtime.CatalogGate;
import io.ringkv.runtime.process.ServerCommand;
import io.ringkv.server.redis.RedisConfig;
import io.ringkv.server.redis.RedisStart;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.function.Consumer;

/**
 * A coordinator and a node in one process, each with its own event loop and port, like two processes. They share only
 * the process's lifetime and its memory budget. The node starts second and stops first, because it needs the coordinator to register and to
 * shut down cleanly.
 */
final class BothRoles implements ServerCommand.Running {
    private final String id;
    private final UpgradingCoordinator coordinator;
    private final NodeProcess node;
    private final @Nullable RedisStart redisStart;

    private BothRoles(
            String id,
            UpgradingCoordinator coordinator,
            NodeProcess node,
            @Nullable RedisStart redisStart) {
        this.redisStart = redisStart;
        this.id = id;
        this.coordinator = coordinator;
        this.node = node;
    }

    static BothRoles start(BothSettings settings, Consumer<Throwable> onFailure)
            throws IOException, InterruptedException {
        MemoryBudget memory = settings.node().newMemoryBudget();
        RedisConfig redis = settings.redis();
        CatalogGate gate =
                redis == null ? CatalogGate.open() : CatalogGate.closed(!redis.admitsAnonymous());
        UpgradingCoordinator coordinator =
                new UpgradingCoordinator(settings.coordinator(), memory, gate, onFailure);
        RedisStart redisStart = redis == null
                ? null
                : RedisStart.prepare(
                        redis,
                        settings.dataDir(),
                        settings.node(),
                        coordinator::loop,
                        gate,
                        settings.coordinator().rebuild());
        NodeProcess node = NodeProcess.start(settings.node(), memory, gate, onFailure);
        if (redisStart != null) {
            redisStart.finish(node, onFailure);
        }
        return new BothRoles(settings.coordinator().self().id(), coordinator, node, redisStart);
    }

    @Override
    public String ready() {
        return "ready server " + id + ": " + node.ready() + "; " + coordinator.ready();
    }

    @Override
    public void prepareStop() throws InterruptedException {
        if (redisStart != null) {
            redisStart.saveBeforeStop();
        }
    }

    @Override
    public void stop() {
        if (redisStart != null) {
            redisStart.close();
        }
        node.stop();
        coordinator.stop();
    }
}
