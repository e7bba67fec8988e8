package io.ringkv.simulation.client;

import io.ringkv.model.access.Catalog;
import io.ringkv.model.actor.Network;
import io.ringkv.model.index.IndexDefinition;
import io.ringkv.model.request.CopyStep;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.actor.ClientActor;
import io.ringkv.simulation.history.Operation;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.World;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A Redis that follows the cluster, together with the part of its node that lies outside the core. Whenever it fails, it starts
 * again with a snapshot. Each value that it has is a read in the history, from the time as of which the copy claims to be complete.
 */
public final class SimLiveCopy implements ClientActor {
    /** The client id in the history; distinct from the ids of the workload clients. */
    private static final int CLIENT = -15;

    private static final long TIMEOUT_NANOS = 20_000_000_000L;
    private static final long RETRY_NANOS = 500_000_000L;
    private static final long READ_INTERVAL_NANOS = 700_000_000L;
    private static final long NONE = -1;

    /** The node's clock may be faster than the world's. */
    private static final double SLOWEST_CLOCK_RATE = 0.99;

    private final World world;
    private final Network network;
    private final List<SimHost> nodes;
    private final List<String> keys;
    private final Consumer<Operation> history;
    private final SplittableRandom random;
    private final SnapshotReader reader;

    private RedisModel copy = new RedisModel();
    private long connection = NONE;
    private Consumer<Reply> onReply = reply -> {};
    private Runnable onCommands = () -> {};
    private SimBackup.Listener listener = (from, to, strings) -> {};
    private String id = "";
    private long deadline;
    private long followedAt;
    private long nextReadAt;
    private boolean isPaused;
    private boolean isIdle;
    private boolean compares;
    private String difference = "it has not been compared";
    private long snapshots;
    private long bytes;

    /** @param keys the keys whose values go into the history */
    public SimLiveCopy(
            World world,
            Network network,
            List<SimHost> nodes,
            List<String> keys,
            Consumer<Operation> history) {
        this.world = world;
        this.network = network;
        this.nodes = nodes;
        this.keys = keys;
        this.history = history;
        this.random = world.stream("copy");
        this.reader = new SnapshotReader(world, network);
    }

    /** Returns how often it has loaded a snapshot. */
    public long snapshots() {
        return snapshots;
    }

    /** Returns the length of the commands so far. */
    public long bytes() {
        return bytes;
    }

    /** Returns a string of database 0 that has no expiry. */
    public @Nullable String get(String key) {
        return copy.lastingString(key);
    }

    /** Runs the check whenever the copy has executed some commands. */
    public void afterEachReply(Runnable check) {
        onCommands = check;
    }

    /** The copy must be a snapshot of one moment, like a backup. */
    public void alsoPassTo(SimBackup.Listener another) {
        listener = another;
    }

    /** While it is paused, it takes no commands, but keeps the copy open. */
    public void pause(boolean on) {
        isPaused = on;
    }

    /** Compares the copy with new snapshots of the cluster, until {@link #matchesCluster}. */
    public void compare() {
        compares = true;
        difference = "it has not been compared";
    }

    public boolean matchesCluster() {
        return difference.isEmpty();
    }

    @Override
    public void tick(long now) {
        reader.tick();
        if (isIdle && connection != NONE) {
            poll();
        } else if (world.now() > deadline && connection != NONE) {
            stop();
        } else if (world.now() > deadline) {
            SimHost node = nodes.get(random.nextInt(nodes.size()));
            deadline = world.now() + TIMEOUT_NANOS;
            connection = network.connect(node.name(), node.port());
        }
    }

    private void stop() {
        long closed = connection;
        connection = NONE;
        isIdle = false;
        deadline = world.now() + RETRY_NANOS;
        reader.abort();
        if (closed != NONE) {
            network.close(closed);
        }
    }

    private void send(Request.Builder request, Consumer<Reply> next) {
        isIdle = false;
        onReply = next;
        deadline = world.now() + TIMEOUT_NANOS;
        network.request(connection, request.build());
    }

    @Override
    public void connected(long now, long opened) {
        reader.connected(opened);
        if (opened == connection) {
            followedAt = world.now();
            send(
                    CopyStep.FOLLOW.request("redis-8.8").option(Option.TIMEOUT, "15s"),
                    stopOnError(this::load));
        }
    }

    private Consumer<Reply> stopOnError(Consumer<Reply> next) {
        return reply -> {
            if (reply.isError()) {
                stop();
            } else {
                next.accept(reply);
            }
        };
    }

    private void load(Reply begun) {
        id = String.valueOf(begun.field("backup"));
        RedisModel loaded = new RedisModel();
        reader.read(begun, loaded::load, isComplete -> {
            if (isComplete) {
                copy = loaded;
                snapshots++;
                poll();
            } else {
                stop();
            }
        });
    }

    private void poll() {
        if (isPaused) {
            send(CopyStep.KEEP.request(id), stopOnError(kept -> isIdle = true));
        } else {
            send(CopyStep.CHANGES.request(id), stopOnError(this::apply));
        }
    }

    private void apply(Reply changes) {
        byte[] commands = Objects.requireNonNull(changes.block());
        copy.execute(commands);
        onCommands.run();
        bytes += commands.length;
        if (world.now() < nextReadAt) {
            poll();
            return;
        }
        nextReadAt = world.now() + READ_INTERVAL_NANOS;
        recordReads(followedAt
                + (long) (SLOWEST_CLOCK_RATE * 1_000 * changes.longField(CopyStep.AS_OF, 0)));
        if (compares) {
            send(Request.builder(Verb.BACKUP).argument("BEGIN"), this::compareWith);
        } else {
            poll();
        }
    }

    private void recordReads(long asOf) {
        listener.backedUp(asOf, world.now(), copy.strings());
        for (String key : keys) {
            String value = copy.lastingString(key);
            if (value != null) {
                history.accept(Operation.read(CLIENT, key, value, asOf, world.now()));
            }
        }
    }

    private void compareWith(Reply begun) {
        if (begun.isError()) {
            poll();
            return;
        }
        RedisModel cluster = new RedisModel();
        reader.read(begun, cluster::load, isComplete -> {
            if (isComplete) {
                difference = copy.indexes().equals(indexesOf(begun))
                        ? copy.difference(cluster, begun.longField("at-ms", 0))
                        : "it has the indexes " + copy.indexes();
                compares = !difference.isEmpty();
            }
            isIdle = true;
        });
    }

    private static Set<String> indexesOf(Reply begun) {
        return Catalog.ofBackup(begun).indexes().all().stream()
                .map(IndexDefinition::name)
                .collect(Collectors.toSet());
    }

    @Override
    public void reply(long now, long from, Reply reply) {
        reader.reply(from, reply);
        if (from == connection) {
            onReply.accept(reply);
        }
    }

    @Override
    public void disconnected(long now, long closed) {
        reader.disconnected(closed);
        if (closed == connection) {
            connection = NONE;
            stop();
        }
    }

    @Override
    public String toString() {
        return "the live copy after " + snapshots + " snapshots: "
                + difference.substring(0, Math.min(2_000, difference.length()));
    }
}
