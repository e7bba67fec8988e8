package io.ringkv.simulation.client;

import io.ringkv.client.core.ChangeSubscriber;
import io.ringkv.client.core.ClientSettings;
import io.ringkv.hashing.Slots;
import io.ringkv.model.actor.Network;
import io.ringkv.model.record.Row;
import io.ringkv.node.port.RowSpace;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.actor.ClientActor;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.simulation.check.Invariants;
import io.ringkv.simulation.check.SafetyViolation;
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
public final class SimSubscriber implements ClientActor {
    private static final long PAUSE_NANOS_MAX = 300_000_000L;
    private static final long CONNECTED_NANOS_MAX = 8_000_000_000L;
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
    private final Map<String, Version> received = new TreeMap<>();

    /** Null while disconnected. */
    private @Nullable ChangeSubscriber subscriber;

    private long nextToggleAt;
    private byte @Nullable [] cursor;
    private boolean staysConnected;
    private long gaps;

    /** @param database the database to subscribe to */
    public SimSubscriber(
            World world, Network network, SimCluster cluster, Invariants invariants, int database) {
        this.world = world;
        this.network = network;
        this.cluster = cluster;
        this.invariants = invariants;
        this.database = database;
        this.random = world.stream("follower");
        this.settings = ClientSettings.of("follower", cluster.addresses());
    }

    /** Whether the subscription has a cursor, and so receives every change from now on. */
    public boolean hasCursor() {
        return cursor != null;
    }

    /** Stops disconnecting on purpose. */
    public void stayConnected() {
        staysConnected = true;
    }

    @Override
    public void tick(long now) {
        ChangeSubscriber current = subscriber;
        boolean toggleDue = world.now() >= nextToggleAt;
        if (current == null && toggleDue) {
            subscriber = new ChangeSubscriber(
                    settings,
                    network,
                    random,
                    Request.of(Verb.FOLLOW).in(database),
                    resumeCursor(),
                    new FeedListener());
            nextToggleAt = world.now() + random.nextLong(CONNECTED_NANOS_MAX);
        } else if (current != null && toggleDue && hasCursor() && !staysConnected) {
            current.close();
            subscriber = null;
            nextToggleAt = world.now() + random.nextLong(PAUSE_NANOS_MAX);
        } else if (current != null) {
            current.tick(now);
        }
    }

    private final class FeedListener implements ChangeSubscriber.Listener {
        @Override
        public void subscribed(String node) {
            received.clear();
        }

        @Override
        public void pushed(Push push) {
            switch (push.event()) {
                case "CURSOR" -> cursor = push.block();
                case "GAP" -> forget(SlotSet.parse(String.valueOf(push.field("slots"))));
                case "CHANGED", "DELETED" -> applyChange(push);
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
    private byte @Nullable [] resumeCursor() {
        byte[] current = cursor;
        if (current == null || random.nextInt(8) > 0) {
            return current;
        }
        byte[] corrupted = current.clone();
        int at = random.nextInt(CHECKSUM_CHARACTERS);
        corrupted[at] = (byte) (corrupted[at] == 'A' ? 'B' : 'A');
        return corrupted;
    }

    private void forget(SlotSet slots) {
        gaps++;
        copy.keySet().removeIf(key -> slots.contains(slotOf(key)));
    }

    private int slotOf(String key) {
        return Slots.of(database, key.getBytes(StandardCharsets.UTF_8));
    }

    private void applyChange(Push push) {
        String key = push.line().words().get(1);
        Version version = Version.parse(String.valueOf(push.field("v")));
        byte[] value = push.block();
        // The copy has only strings, so a collection takes its key out of it.
        boolean isString = push.event().equals("CHANGED") && push.field("type") == null;
        if (version == null || (value != null) != isString) {
            throw new IllegalStateException("a change has no version or no value: " + push);
        }
        Version before = received.put(key, version);
        if (before != null && before.compareTo(version) > 0) {
            throw new SafetyViolation(key + " goes back from " + before + " to " + version);
        }
        invariants.published(slotOf(key), key, version, value == null);
        if (value == null) {
            copy.remove(key);
            return;
        }
        copy.put(key, version);
        StoredValues.Stored stored = invariants.storedValue(slotOf(key), key, version);
        if (stored == null || !stored.matches(value)) {
            throw new SafetyViolation("no disk has stored this change: " + push);
        }
    }

    /** Whether the copy equals the strings of the primaries. */
    public boolean matchesCluster() {
        return copy.equals(primaryVersions());
    }

    private Map<String, Version> primaryVersions() {
        Map<String, Version> primaryVersions = new TreeMap<>();
        for (SimHost node : cluster.members()) {
            cluster.disks().rows(node, RowSpace.DATA).forEach((slotAndKey, bytes) -> {
                int space = slotAndKey.indexOf(' ');
                int slot = Integer.parseInt(slotAndKey.substring(0, space));
                Assignment assignment = cluster.view().assignment(slot);
                Row row = Row.of(HexFormat.of().parseHex(bytes));
                if (assignment != null
                        && assignment.primary().equals(node.name())
                        && Slots.databaseOf(slot) == database
                        && row.holdsKey()
                        && !row.holdsCollection()) {
                    byte[] key = HexFormat.of().parseHex(slotAndKey.substring(space + 1));
                    primaryVersions.put(new String(key, StandardCharsets.UTF_8), row.version());
                }
            });
        }
        return primaryVersions;
    }

    @Override
    public String toString() {
        return "after " + gaps + " gaps, the subscriber has " + copy + ", the cluster has "
                + primaryVersions();
    }

    @Override
    public void connected(long now, long opened) {
        if (subscriber != null) {
            subscriber.connected(now, opened);
        }
    }

    @Override
    public void reply(long now, long from, Reply reply) {
        if (subscriber != null) {
            subscriber.reply(now, from, reply);
        }
    }

    @Override
    public void push(long now, long from, Push push) {
        if (subscriber != null) {
            subscriber.push(now, from, push);
        }
    }

    @Override
    public void disconnected(long now, long closed) {
        if (subscriber != null) {
            subscriber.disconnected(now, closed);
        }
    }
}
