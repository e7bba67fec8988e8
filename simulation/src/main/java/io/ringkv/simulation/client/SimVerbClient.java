package io.ringkv.simulation.client;

import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.Reply;
import io.ringkv.simulation.check.AppendHistory;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.SimNetwork;
import io.ringkv.simulation.world.World;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;

/**
 * Like {@link SimStrictClient}, for a client that pipelines untagged verbs of the text protocol. It also checks that no version stands for two
 * values.
 */
public final class SimVerbClient {
    private static final int DEPTH_MAX = 6;

    private record Sent(AppendHistory.Entry entry, String key, boolean appends) {}

    private record KeyVersion(String key, String version) {}

    private final World world;
    private final List<SimHost> nodes;
    private final SplittableRandom random;
    private final List<String> keys;
    private final AppendHistory history;
    private final SimRedisConnection connection;
    private final Deque<Sent> inFlight = new ArrayDeque<>();
    private final Map<KeyVersion, Long> lengths = new HashMap<>();
    private AppendHistory.@Nullable Entry lastSuccess;

    /** @param keys those of strings */
    public SimVerbClient(
            World world,
            SimNetwork network,
            List<SimHost> nodes,
            List<String> keys,
            AppendHistory history) {
        this.world = world;
        this.nodes = nodes;
        this.random = world.stream("verbs");
        this.keys = keys;
        this.history = history;
        this.connection =
                SimRedisConnection.ofText(world, network, "verbs", this::received, inFlight::clear);
    }

    public boolean idle() {
        return inFlight.isEmpty();
    }

    /** Sends more verbs, even if a few are still in flight. */
    public void sendPipeline() {
        if (idle() && connection.isOpen() && random.nextInt(10) == 0) {
            connection.close();
        }
        connection.ensureOpen(nodes, random);
        connection.together(() -> {
            for (int left = random.nextInt(DEPTH_MAX);
                    left >= 0 && inFlight.size() < 2 * DEPTH_MAX;
                    left--) {
                send(keys.get(random.nextInt(keys.size())), random.nextBoolean());
            }
        });
    }

    private void send(String key, boolean appends) {
        AppendHistory.Entry entry = history.begin(world.now(), appends ? List.of(key) : List.of());
        inFlight.add(new Sent(entry, key, appends));
        connection.send(appends ? "APPEND " + key + " " + entry.id() : "GET " + key);
    }

    private void received(Reply reply) {
        Sent sent = inFlight.remove();
        if (reply.isError()) {
            if (reply.errorClass() != ErrorClass.UNKNOWN) {
                sent.entry.failed();
            }
            return;
        }
        String value = new String(
                Objects.requireNonNullElse(reply.block(), new byte[0]), StandardCharsets.UTF_8);
        long length = reply.longField("bytes", value.length());
        if (sent.appends) {
            sent.entry.appended(sent.key, (int) length / sent.entry.id().length());
        } else {
            sent.entry.read(sent.key, SimTransactionClient.lastIdIn(value));
        }
        if (length > 0) {
            checkVersion(new KeyVersion(sent.key, String.valueOf(reply.field("v"))), length);
        }
        sent.entry.succeeded(world.now());
        sent.entry.follows(lastSuccess);
        lastSuccess = sent.entry;
    }

    private void checkVersion(KeyVersion version, long length) {
        Long before = lengths.put(version, length);
        if (before != null && before != length) {
            history.violated(
                    version + " stands for values of " + before + " and " + length + " bytes");
        }
    }
}
