package io.ringkv.simulation.client;

import io.ringkv.node.core.config.NodeTiming;
import io.ringkv.redis.wire.RespValue;
import io.ringkv.simulation.check.SafetyViolation;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.settings.ClusterSettings;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.SimNetwork;
import io.ringkv.simulation.world.World;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A Redis client that pipelines reads and writes of its own keys, and never retries. It knows every reply in advance, so
 * it sees a command that is lost, repeated or reordered. An error without an {@link #isExcused excuse} fails the run too.
 */
public final class SimPipelineClient extends PacedClient {

    private static final long PAUSE_NANOS_MAX = 150_000_000L;
    private static final int DEPTH_MAX = 8;
    private static final int DATABASE = 9;

    /** A little less than the request timeout, because the clocks of nodes drift. */
    private static final long TIMEOUT_NANOS = NodeTiming.DEFAULT.requestTimeoutNanos() / 100 * 98;

    private static final String INCR_AND_TOUCH_OTHER_SLOT =
            "redis.call('incr', ARGV[1]) return redis.call('incr', KEYS[1])";

    /** A connection remembers which scripts need other slots, so it gets a new one this often. */
    private static final long SCRIPT_NANOS = 2_000_000_000L;

    private record Expected(String command, String reply) {}

    private final SimCluster cluster;
    private final List<String> tags;
    private final SimRedisConnection connection;
    private final Deque<Expected> expected = new ArrayDeque<>();
    private final Map<String, Long> values = new TreeMap<>();

    /** A node uses a session for a quarter of its lifetime. Only in the simulator can the rest be shorter than a timeout. */
    private final long requestIdLifeNanos;

    private int generation;
    private long sentAt;
    private long processesSeen;
    private long lastRestartAt = Long.MIN_VALUE;

    /** @param tags hash tags of slots that the cluster has */
    public SimPipelineClient(
            World world,
            ClusterSettings settings,
            SimNetwork network,
            SimCluster cluster,
            List<String> tags) {
        super(world, world.stream("pipelines"), PAUSE_NANOS_MAX);
        this.cluster = cluster;
        this.tags = tags;
        this.requestIdLifeNanos = settings.sessionLifeNanos() / 4 * 3;
        this.connection = new SimRedisConnection(
                world, network, "pipelines", this::received, expected::clear);
    }

    @Override
    public void runUntil(long end) {
        noticeRestarts();
        super.runUntil(end);
    }

    @Override
    public boolean idle() {
        return expected.isEmpty();
    }

    /** Returns the most keys that this client can have created. */
    public int keysMax() {
        return 4 * generation + 1;
    }

    private void noticeRestarts() {
        long processes = cluster.members().stream().mapToLong(SimHost::boots).sum();
        lastRestartAt = processes == processesSeen ? lastRestartAt : world.now();
        processesSeen = processes;
    }

    @Override
    protected void sendNext() {
        sentAt = world.now();
        if (!connection.isOpen()) {
            // Commands of the last connection may still take effect, so this one uses new keys.
            generation++;
            values.clear();
            connection.open(cluster.randomNode(random));
            send("OK", "SELECT " + (random.nextInt(3) == 0 ? DATABASE : 0));
        }
        if (random.nextBoolean()) {
            sendCommands();
        } else {
            connection.together(this::sendCommands);
        }
    }

    private void sendCommands() {
        for (int left = random.nextInt(DEPTH_MAX); left >= 0; left--) {
            sendCommand("{" + tags.get(random.nextInt(Math.min(2, tags.size()))) + "}pipelined"
                    + generation);
        }
    }

    private void sendCommand(String key) {
        long number = random.nextInt(1_000_000);
        switch (random.nextInt(10)) {
            case 0, 1 -> send(values.get(key), "GET " + key);
            case 2 -> {
                values.put(key, number);
                send("OK", "SET " + key + " " + number);
            }
            case 3 -> send(values.put(key, number), "GETSET " + key + " " + number);
            case 4 ->
                send(
                        values.putIfAbsent(key, number) == null ? 1 : 0,
                        "SETNX " + key + " " + number);
            case 5 -> send(values.remove(key) == null ? 0 : 1, "DEL " + key);
            case 6 -> {
                String undeclared = random.nextInt(4) == 0
                        ? "{" + tags.get(tags.size() - 1) + "}touched"
                        : key + "touched";
                send(
                        values.merge(key, 1L, Long::sum),
                        "EVAL",
                        INCR_AND_TOUCH_OTHER_SLOT + " --" + world.now() / SCRIPT_NANOS,
                        "1",
                        key,
                        undeclared);
            }
            default -> send(values.merge(key, 1L, Long::sum), "INCR " + key);
        }
    }

    private void send(@Nullable Object reply, String command, String... more) {
        expected.add(new Expected(command + " " + String.join(" ", more), String.valueOf(reply)));
        connection.send(command, more);
    }

    private void received(RespValue value) {
        Expected next = expected.remove();
        String reply = value.type() == RespValue.Type.NIL ? "null" : value.text();
        if (value.type() == RespValue.Type.ERROR && isExcused(next, reply)) {
            connection.close();
            expected.clear();
        } else if (!reply.equals(next.reply)) {
            throw new SafetyViolation(
                    "a pipelined " + next.command + " got \"" + reply + "\" instead of "
                            + next.reply + ", after " + (world.now() - sentAt) / 1_000_000 + " ms");
        }
    }

    private boolean isExcused(Expected request, String error) {
        noticeRestarts();
        boolean hasTimedOut = world.now() - sentAt >= TIMEOUT_NANOS;
        boolean hasLostId =
                request.command.startsWith("EVAL") && world.now() - sentAt >= requestIdLifeNanos;
        boolean hasNoMajority = error.contains("of the key's replicas can be reached");
        boolean hasLostCache = lastRestartAt >= sentAt - TIMEOUT_NANOS
                && (error.startsWith("UNKNOWN") || error.contains("primary is changing"));
        return hasTimedOut || hasLostId || hasNoMajority || hasLostCache || error.startsWith("OOM");
    }
}
