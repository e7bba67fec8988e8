package io.ringkv.simulation.search;

import io.ringkv.model.index.Indexes;
import io.ringkv.redis.wire.RespValue;
import io.ringkv.simulation.check.SafetyViolation;
import io.ringkv.simulation.client.PacedClient;
import io.ringkv.simulation.client.SimRedisConnection;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.world.SimNetwork;
import io.ringkv.simulation.world.World;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.UnaryOperator;

/** Creates an index, writes a key, and drops the index with its keys. If all of that succeeds, the key must be gone. */
final class IndexDropper extends PacedClient {
    private static final long PAUSE_NANOS_MAX = 10_000_000_000L;

    private final SimCluster cluster;
    private final UnaryOperator<String> newName;
    private final SimRedisConnection connection;

    /** The first one awaits its reply. */
    private final Deque<String> commands = new ArrayDeque<>();

    private int keys;

    /** @param newName returns a new key with a prefix */
    IndexDropper(
            World world, SimNetwork network, SimCluster cluster, UnaryOperator<String> newName) {
        super(world, world.stream("index dropper"), PAUSE_NANOS_MAX);
        this.cluster = cluster;
        this.newName = newName;
        this.connection =
                new SimRedisConnection(world, network, "dropper", this::received, commands::clear);
    }

    int keysMax() {
        return keys;
    }

    @Override
    public boolean idle() {
        return commands.isEmpty();
    }

    @Override
    protected void sendNext() {
        String key = newName.apply("scratch:");
        connection.ensureOpen(cluster.nodes(), random);
        keys++;
        commands.addAll(List.of(
                "FT.CREATE scratch PREFIX 1 scratch: SCHEMA color TAG",
                "HSET " + key + " color red",
                "FT.DROPINDEX scratch DD",
                "EXISTS " + key));
        connection.send(commands.element());
    }

    private void received(RespValue reply) {
        String command = commands.remove();
        if (reply.type() == RespValue.Type.ERROR && !reply.text().equals(Indexes.NAME_IN_USE)) {
            commands.clear();
            connection.close();
        } else if (!idle()) {
            connection.send(commands.element());
        } else if (!reply.text().equals("0")) {
            throw new SafetyViolation("FT.DROPINDEX DD has left a key: " + command);
        }
    }
}
