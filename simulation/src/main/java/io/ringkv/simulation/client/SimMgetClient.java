package io.ringkv.simulation.client;

import io.ringkv.redis.wire.RespValue;
import io.ringkv.simulation.check.AppendHistory;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.SimNetwork;
import io.ringkv.simulation.world.World;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads the strings of {@link SimTransactionClient} with plain {@code MGET}s, through any node. */
public final class SimMgetClient extends PacedClient {
    private static final long PAUSE_NANOS_MAX = 100_000_000L;
    private static final int PIPELINE_DEPTH = 3;

    private final List<SimHost> nodes;
    private final List<String> keys;
    private final AppendHistory history;
    private final SimRedisConnection connection;

    private int inFlight;

    public SimMgetClient(
            World world,
            SimNetwork network,
            List<SimHost> nodes,
            List<String> keys,
            AppendHistory history) {
        super(world, world.stream("mget"), PAUSE_NANOS_MAX);
        this.nodes = nodes;
        this.keys = keys;
        this.history = history;
        this.connection =
                new SimRedisConnection(world, network, "mget", this::received, () -> inFlight = 0);
    }

    @Override
    public boolean idle() {
        return inFlight < PIPELINE_DEPTH;
    }

    @Override
    protected void sendNext() {
        connection.ensureOpen(nodes, random);
        inFlight++;
        connection.send("MGET " + String.join(" ", keys));
    }

    private void received(RespValue reply) {
        inFlight--;
        if (reply.type() == RespValue.Type.ARRAY) {
            Map<String, List<String>> values = new TreeMap<>();
            for (int i = 0; i < keys.size(); i++) {
                values.put(
                        keys.get(i),
                        SimTransactionClient.idsIn(reply.elements().get(i).text()));
            }
            history.checkWhole(values);
        }
    }
}
