package io.ringkv.simulation.client;

import io.ringkv.redis.wire.RespValue;
import io.ringkv.simulation.check.AppendHistory;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.SimNetwork;
import io.ringkv.simulation.world.World;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * A Redis client that pipelines commands on the keys of {@link SimTransactionClient}, and expects one Redis: the history
 * must also agree with the order of its pipelines. Further keys are only ever set and deleted together.
 */
public final class SimStrictClient {
    private static final int DEPTH_MAX = 6;
    private static final String LONG_WORK = "for i = 1, 300000 do end ";

    /** @param onSuccess records a reply that is no error */
    private record Command(AppendHistory.Entry entry, Consumer<RespValue> onSuccess) {}

    private final World world;
    private final List<SimHost> nodes;
    private final SplittableRandom random;
    private final List<String> keys;
    private final List<String> strings;
    private final List<String> equalKeys;
    private final AppendHistory history;
    private final SimRedisConnection connection;
    private final Deque<Command> inFlight = new ArrayDeque<>();
    private AppendHistory.@Nullable Entry lastSuccess;

    public SimStrictClient(
            String name,
            World world,
            SimNetwork network,
            List<SimHost> nodes,
            List<String> keys,
            AppendHistory history) {
        this.world = world;
        this.nodes = nodes;
        this.random = world.stream(name);
        this.keys = keys;
        this.strings = keys.stream()
                .filter(key -> !key.startsWith(SimTransactionClient.LIST_PREFIX))
                .toList();
        this.equalKeys = strings.stream().map(key -> "{" + key + "}equal").toList();
        this.history = history;
        this.connection =
                new SimRedisConnection(world, network, name, this::received, inFlight::clear);
    }

    public boolean idle() {
        return inFlight.isEmpty();
    }

    /** Sends more commands, even if a few are still in flight. */
    public void sendPipeline() {
        if (idle() && connection.isOpen() && random.nextInt(10) == 0) {
            connection.close();
        }
        connection.ensureOpen(nodes, random);
        if (random.nextInt(4) == 0) {
            sendCommands();
        } else {
            connection.together(this::sendCommands);
        }
    }

    private void sendCommands() {
        for (int left = random.nextInt(DEPTH_MAX);
                left >= 0 && inFlight.size() < 2 * DEPTH_MAX;
                left--) {
            switch (random.nextInt(12)) {
                case 0 -> mget();
                case 1, 2 -> useEqualKeys();
                case 3 -> script();
                case 4 -> mayFail();
                default -> singleKey();
            }
        }
    }

    private void singleKey() {
        String key = keys.get(random.nextInt(keys.size()));
        boolean appends = random.nextBoolean();
        AppendHistory.Entry entry = history.begin(world.now(), appends ? List.of(key) : List.of());
        send(
                entry,
                reply -> SimTransactionClient.record(entry, key, appends, reply),
                SimTransactionClient.command(key, appends ? entry.id() : null));
    }

    /** Reads one key and appends to another, which it may not declare. */
    private void script() {
        int first = random.nextInt(keys.size());
        String read = keys.get(first);
        String written = keys.get((first + random.nextInt(1, keys.size())) % keys.size());
        AppendHistory.Entry entry = history.begin(world.now(), List.of(written));
        send(
                entry,
                reply -> {
                    SimTransactionClient.record(
                            entry, read, false, reply.elements().get(0));
                    SimTransactionClient.record(
                            entry, written, true, reply.elements().get(1));
                },
                "EVAL",
                (random.nextInt(6) == 0 ? LONG_WORK : "") + SimTransactionClient.SCRIPT,
                "2",
                read,
                random.nextBoolean() ? written : read,
                SimTransactionClient.command(read, null),
                SimTransactionClient.command(written, entry.id()));
    }

    /** Fails while the key exists, which makes the node split the run. */
    private void mayFail() {
        send(history.begin(world.now(), List.of()), reply -> {}, "LLEN " + equalKeys.get(0));
    }

    private void mget() {
        AppendHistory.Entry entry = history.begin(world.now(), List.of());
        send(
                entry,
                reply -> {
                    for (int i = 0; i < strings.size(); i++) {
                        String value = reply.elements().get(i).text();
                        entry.read(strings.get(i), SimTransactionClient.lastIdIn(value));
                    }
                },
                "MGET " + String.join(" ", strings));
    }

    private void useEqualKeys() {
        AppendHistory.Entry entry = history.begin(world.now(), List.of());
        String name = List.of("MSET", "MGET", "DEL", "EXISTS").get(random.nextInt(4));
        String value = name.equals("MSET") ? " " + entry.id() : "";
        send(
                entry,
                reply -> {
                    List<String> values = reply.elements().stream()
                            .map(RespValue::text)
                            .distinct()
                            .toList();
                    boolean isWhole = values.isEmpty()
                            ? List.of("OK", "0", Integer.toString(equalKeys.size()))
                                    .contains(reply.text())
                            : values.size() == 1;
                    if (!isWhole) {
                        history.violated(name + " has seen half of a command: "
                                + (values.isEmpty() ? reply.text() : values));
                    }
                },
                name + " " + String.join(value + " ", equalKeys) + value);
    }

    private void send(
            AppendHistory.Entry entry,
            Consumer<RespValue> onSuccess,
            String command,
            String... more) {
        inFlight.add(new Command(entry, onSuccess));
        connection.send(command, more);
    }

    private void received(RespValue reply) {
        Command command = inFlight.remove();
        if (reply.type() != RespValue.Type.ERROR) {
            command.onSuccess.accept(reply);
            command.entry.succeeded(world.now());
            command.entry.follows(lastSuccess);
            lastSuccess = command.entry;
        } else if (!reply.text().startsWith("UNKNOWN")) {
            command.entry.failed();
        }
    }
}
