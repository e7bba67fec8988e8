package io.ringkv.simulation.search;

import io.ringkv.redis.wire.RespValue;
import io.ringkv.simulation.client.PacedClient;
import io.ringkv.simulation.client.SimRedisConnection;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.world.SimNetwork;
import io.ringkv.simulation.world.World;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Overwrites and deletes one hash. After an unknown outcome it goes on with a new key, because that write may still happen. */
final class DocumentWriter extends PacedClient {
    private static final long PAUSE_NANOS_MAX = 150_000_000L;
    private static final List<String> REFUSALS = List.of("TRYAGAIN ", "CLUSTERDOWN ", "OOM ");

    /** The second key makes it a cross-slot transaction. */
    private static final String IN_TRANSACTION =
            "redis.call('exists', KEYS[2]) return redis.call('hset', KEYS[1], unpack(ARGV))";

    private final SimCluster cluster;
    private final SimRedisConnection connection;
    private final Supplier<DocumentHistory> newKey;
    private final String otherKey;
    private DocumentHistory document;
    private boolean inFlight;

    DocumentWriter(
            World world,
            SimNetwork network,
            SimCluster cluster,
            String name,
            Supplier<DocumentHistory> newKey,
            String otherKey) {
        super(world, world.stream(name), PAUSE_NANOS_MAX);
        this.cluster = cluster;
        this.connection =
                new SimRedisConnection(world, network, name, this::received, this::closed);
        this.newKey = newKey;
        this.otherKey = otherKey;
        this.document = newKey.get();
    }

    @Override
    public boolean idle() {
        return !inFlight;
    }

    @Override
    protected void sendNext() {
        inFlight = true;
        connection.ensureOpen(cluster.nodes(), random);
        int state = document.beginWrite();
        // A long value moves the hash into pages.
        String fields = "state " + state + " color " + DocumentHistory.color(state) + " rank "
                + DocumentHistory.rank(state) + " body " + "word,".repeat(state % 7 == 3 ? 200 : 1);
        if (!DocumentHistory.exists(state)) {
            connection.send("DEL " + document.key());
        } else if (random.nextInt(8) == 0) {
            String arguments = "2 " + document.key() + " " + otherKey + " " + fields;
            connection.send(
                    "EVAL",
                    Stream.concat(Stream.of(IN_TRANSACTION), Stream.of(arguments.split(" ")))
                            .toArray(String[]::new));
        } else {
            connection.send("HSET " + document.key() + " " + fields);
        }
    }

    private void received(RespValue value) {
        if (value.type() != RespValue.Type.ERROR) {
            document.acknowledged();
        } else if (REFUSALS.stream().anyMatch(value.text()::startsWith)) {
            document.refused();
            connection.close();
        } else {
            document = newKey.get();
            connection.close();
        }
        inFlight = false;
    }

    private void closed() {
        document = inFlight ? newKey.get() : document;
        inFlight = false;
    }
}
