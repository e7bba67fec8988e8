package io.ringkv.simulation.client;

import io.ringkv.model.actor.Network;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.actor.ClientActor;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.keys.ListedKeys;
import io.ringkv.simulation.check.SafetyViolation;
import io.ringkv.simulation.history.Operation;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.World;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A client that takes backups. A backup must be a snapshot of one moment between its first request and the reply to
 * that request. So each key of a backup is a read in the history, and related keys must be consistent. At the first
 * error, the client aborts the backup and starts a new one.
 */
public final class SimBackup extends PacedClient implements ClientActor {
    /** The client id in the history; distinct from the ids of the workload clients. */
    private static final int CLIENT = -5;

    private static final long PAUSE_NANOS_MAX = 800_000_000L;
    private static final long TIMEOUT_NANOS = 8_000_000_000L;
    private static final long NONE = -1;

    /** Receives the values of database 0 of each complete backup, and the times of its first request. */
    public interface Listener {
        void backedUp(long called, long returned, Map<String, String> values);
    }

    private final Network network;
    private final List<SimHost> nodes;
    private final List<String> keys;
    private final @Nullable SimCounterPair pair;
    private final Consumer<Operation> history;

    private final SnapshotReader reader;
    /** The values of database 0. */
    private final Map<String, String> values = new TreeMap<>();
    /** The total balance of the {@link SimTransferClient} accounts, by database. */
    private final Map<Integer, Long> sums = new TreeMap<>();

    /** Only for the request that takes the snapshot. */
    private long connection = NONE;

    private long called;
    private long returned;
    private long deadline;
    private Listener listener = (from, to, strings) -> {};

    /**
     * @param keys the keys of the workload clients
     * @param pair the two counters that must be consistent; null if keys may be evicted
     */
    public SimBackup(
            World world,
            Network network,
            List<SimHost> nodes,
            List<String> keys,
            @Nullable SimCounterPair pair,
            Consumer<Operation> history) {
        super(world, world.stream("backups"), PAUSE_NANOS_MAX);
        this.network = network;
        this.nodes = nodes;
        this.keys = keys;
        this.pair = pair;
        this.history = history;
        this.reader = new SnapshotReader(world, network);
    }

    public void alsoPassTo(Listener another) {
        listener = another;
    }

    @Override
    public boolean idle() {
        return connection == NONE && !reader.isReading();
    }

    @Override
    protected void sendNext() {
        SimHost any = nodes.get(random.nextInt(nodes.size()));
        values.clear();
        sums.clear();
        called = world.now();
        deadline = world.now() + TIMEOUT_NANOS;
        connection = network.connectToShard(any.name(), any.port(), 0);
    }

    private void disconnect() {
        network.close(connection);
        connection = NONE;
    }

    @Override
    public void connected(long now, long opened) {
        reader.connected(opened);
        if (opened == connection) {
            network.request(
                    opened, Request.builder(Verb.BACKUP).argument("BEGIN").build());
        }
    }

    @Override
    public void reply(long now, long from, Reply reply) {
        reader.reply(from, reply);
        if (from != connection) {
            return;
        }
        disconnect();
        if (!reply.isError()) {
            returned = world.now();
            reader.read(reply, this::readPage, isComplete -> {
                if (isComplete) {
                    check();
                }
            });
        }
    }

    private void readPage(Reply reply) {
        byte[] block = reply.block();
        int database = (int) reply.longField("db", 0);
        for (ListedKey listedKey : ListedKeys.decode(block == null ? new byte[0] : block)) {
            byte[] bytes = listedKey.value();
            String key = text(listedKey.key());
            String value = bytes == null ? "" : text(bytes);
            if (SimTransferClient.isAccount(key, database)) {
                sums.merge(database, SimTransferClient.amount(value), Long::sum);
            } else if (database == 0 && values.put(key, value) != null) {
                throw new SafetyViolation("a backup has " + key + " twice");
            }
        }
    }

    private void check() {
        if (sums.values().stream().anyMatch(sum -> sum != 0)) {
            throw new SafetyViolation("a backup is torn: the accounts hold " + sums);
        }
        if (pair != null) {
            pair.check(values);
        }
        listener.backedUp(called, returned, values);
        for (String key : keys) {
            String value = values.get(key);
            if (value != null) {
                history.accept(Operation.read(CLIENT, key, value, called, returned));
            }
        }
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Override
    public void disconnected(long now, long closed) {
        reader.disconnected(closed);
        if (closed == connection) {
            connection = NONE;
        }
    }

    @Override
    public void tick(long now) {
        reader.tick();
        if (connection != NONE && world.now() > deadline) {
            disconnect();
        }
    }
}
