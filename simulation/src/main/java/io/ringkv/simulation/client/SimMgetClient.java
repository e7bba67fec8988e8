package io.ringkv.simulation.client;

import io.ringkv.redis.wire.RespValue;
import io.ringkv.simulation.check.AppendHistory;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.SimNetwork;
import io.ringkv.simulation.world.World;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Reads the strings of {@link SimTransactionClient} with plain {@code MGET}s, through any node. */
public final class SimMgetClient {
    private static final long PAUSE_NANOS_MAX = 100_000_000L;
    private static final int PIPELINE_DEPTH = 3;

    private final World world;
    private final List<SimHost> nodes;
    private final SplittableRandom random;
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
        this.world = world;
        this.nodes = nodes;
        this.random = world.stream("mget");
        this.keys = keys;
        this.history = history;
        this.connection =
                new SimRedisConnection(world, network, "mget", this::received, this::closed);
    }

    /** Keeps sending requests until the given time. */
    public void runUntil(long end) {
        if (world.now() >= end) {
            return;
        }
        if (!connection.isOpen()) {
            connection.open(nodes.get(random.nextInt(nodes.size())));
        }
        if (inFlight < PIPELINE_DEPTH) {
            inFlight++;
            connection.send("MGET " + String.join(" ", keys));
        }
        world.after(random.nextLong(PAUSE_NANOS_MAX), () -> runUntil(end));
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

    private void closed() {

        inFlight = 0;
    }
}
