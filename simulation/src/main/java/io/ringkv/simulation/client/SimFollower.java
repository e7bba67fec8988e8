package io.ringkv.simulation.client;

import io.ringkv.client.core.ChangeSubscriber;
import io.ringkv.client.core.ClientSettings;
import io.ringkv.client.core.HostAndPort;
import io.ringkv.hashing.Slots;
import io.ringkv.node.port.RowSpace;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.actor.ClientActor;
import io.ringkv.protocol.actor.Network;
import io.ringkv.protocol.record.Row;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.simulation.check.Invariants;
import io.ringkv.simulation.check.StoredValues;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.World;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * A client that subscribes to the change feed with the client library's core, disconnects now and then, and keeps a
 * copy of the keys. At the end of the run, the copy must equal the cluster's data. Every change that it receives counts
 * as an acknowledged write, so all later replies must reflect it.
 */
public final class SimFollower implements ClientActor {
    private static final long PAUSE_NANOS_MAX = 300_000_000L;
    private static final long STAY_NANOS_MAX = 8_000_000_000L;
    private static final int CHECKSUM_CHARACTERS = 5;

    private final World world;
    private final Network network;
    private final SimCluster cluster;
    private final Invariants invariants;
    private final int database;
    private final SplittableRandom random;
    private final ClientSettings settings;

    private final Map<String, Version> copy = new TreeMap<>();
    /** The newest version of each key that was received on the current connection. */
    private final Map<String, Version> shown = new TreeMap<>();

    /** Null while disconnected. */
    private @Nullable ChangeSubscriber follower;

    private long changeAt;
    private byte @Nullable [] cursor;
    private boolean settles;
    private long gaps;

    /** @param database the database to subscribe to */
    public SimFollower(
            World world, Network network, SimCluster cluster, Invariants invariants, int database) {
        this.world = world;
        this.network = network;
        this.cluster = cluster;
        this.invariants = invariants;
        this.database = database;
        this.random = world.stream("follower");
        this.settings = ClientSettings.of(
                "follower",
                cluster.nodes().stream()
                        .map(node -> new HostAndPort(node.name(), node.port()))
                        .toList());
    }

    /** Whether the subscription has a cursor, and so receives every change from now on. */
    public boolean hasBegun() {
        return cursor != null;
    }

    /** Stops disconnecting on purpose. */
    public void settle() {
        settles = true;
    }

    @Override
    public void tick(long now) {
        ChangeSubscriber present = follower;
        boolean isTime = world.now() >= changeAt;
        if (present == null && isTime) {
            follower = new ChangeSubscriber(
                    settings,
                    network,
                    random,
                    Request.of(Verb.FOLLOW).in(database),
                    sometimesForeign(),
                    new Taker());
            changeAt = world.now() + random.nextLong(STAY_NANOS_MAX);
        } else if (present != null && isTime && hasBegun() && !settles) {
            present.close();
            follower = null;
            changeAt = world.now() + random.nextLong(PAUSE_NANOS_MAX);
        } else if (present != null) {
            present.tick(now);
        }
    }

    private final class Taker implements ChangeSubscriber.Listener {
        @Override
        public void subscribed(String node) {
            shown.clear();
        }

        @Override
        public void pushed(Push push) {
            switch (push.event()) {
                case "CURSOR" -> cursor = push.block();
                case "GAP" -> forget(SlotSet.parse(String.valueOf(push.field("slots"))));
                case "CHANGED", "DELETED" -> take(push);
                case "END" -> {
                    // The node closes the connection.
                }
                default -> throw new IllegalStateException("an unknown event: " + push);
            }
        }

        @Override
        public void failed(String why) {
            // The subscriber continues at another node.
        }

        @Override
        public void refused(Reply refusal) {
            // The next node may accept.
        }
    }

    /** Returns the last cursor, or sometimes a corrupted one that no node of this cluster has issued. */
    private byte @Nullable [] sometimesForeign() {
        byte[] present = cursor;
        if (present == null || random.nextInt(8) > 0) {
            return present;
        }
        byte[] foreign = present.clone();
        int at = random.nextInt(CHECKSUM_CHARACTERS);
        foreign[at] = (byte) (foreign[at] == 'A' ? 'B' : 'A');
        return foreign;
    }

    private void forget(SlotSet slots) {
        gaps++;
        copy.keySet().removeIf(key -> slots.contains(slotOf(key)));
    }

    private int slotOf(String key) {
        return Slots.of(database, key.getBytes(StandardCharsets.UTF_8));
    }

    private void take(Push push) {
        String key = push.line().words().get(1);
        Version version = Version.parse(String.valueOf(push.field("v")));
        byte[] value = push.block();
        if (version == null || value == null != push.event().equals("DELETED")) {
            throw new IllegalStateException("a change has no version or no value: " + push);
        }
        Version before = shown.put(key, version);
        if (before != null && before.compareTo(version) > 0) {
            throw new IllegalStateException(key + " goes back from " + before + " to " + version);
        }
        invariants.published(slotOf(key), key, version, value == null);
        if (value == null) {
            copy.remove(key);
            return;
        }
        copy.put(key, version);
        StoredValues.Stored stored = invariants.storedValue(slotOf(key), key, version);
        if (stored == null || !stored.value().equals(new String(value, StandardCharsets.UTF_8))) {
            throw new IllegalStateException("no disk has stored this change: " + push);
        }
    }

    /** Whether the copy equals the data of the primaries. */
    public boolean hasEverything() {
        return copy.equals(held());
    }

    private Map<String, Version> held() {
        Map<String, Version> held = new TreeMap<>();
        for (SimHost node : cluster.nodes()) {
            cluster.disks().rows(node, RowSpace.DATA).forEach((place, bytes) -> {
                int space = place.indexOf(' ');
                int slot = Integer.parseInt(place.substring(0, space));
                Assignment assignment = cluster.view().assignment(slot);
                Row row = Row.of(HexFormat.of().parseHex(bytes));
                if (assignment != null
                        && assignment.primary().equals(node.name())
                        && Slots.databaseOf(slot) == database
                        && row.isPut()) {
                    byte[] key = HexFormat.of().parseHex(place.substring(space + 1));
                    held.put(new String(key, StandardCharsets.UTF_8), row.version());
                }
            });
        }
        return held;
    }

    @Override
    public String toString() {
        return "after " + gaps + " gaps, the subscriber has " + copy + ", the cluster has " + held();
    }

    @Override
    public void connected(long now, long opened) {
        if (follower != null) {
            follower.connected(now, opened);
        }
    }

    @Override
    public void reply(long now, long from, Reply reply) {
        if (follower != null) {
            follower.reply(now, from, reply);
        }
    }

    @Override
    public void push(long now, long from, Push push) {
        if (follower != null) {
            follower.push(now, from, push);
        }
    }

    @Override
    public void disconnected(long now, long closed) {
        if (follower != null) {
            follower.disconnected(now, closed);
        }
    }
}
