package io.ringkv.simulation.messaging;

import io.ringkv.redis.wire.RespValue;
import io.ringkv.simulation.client.SimRedisConnection;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.SimNetwork;
import io.ringkv.simulation.world.World;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** What the clients of this package share. */
record Context(World world, SimNetwork network, List<SimHost> nodes, List<String> violations) {
    SimRedisConnection connection(String name, Consumer<RespValue> onValue, Runnable onClosed) {
        return new SimRedisConnection(world, network, name, onValue, onClosed);
    }

    SimHost randomNode(SplittableRandom random) {
        return nodes.get(random.nextInt(nodes.size()));
    }

    void violated(String how) {
        violations.add(how);
    }
}
