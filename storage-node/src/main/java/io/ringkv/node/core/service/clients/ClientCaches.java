package io.ringkv.node.core.service.clients;

import io.ringkv.hashing.Slots;
import io.ringkv.model.actor.ClientInfo;
import io.ringkv.model.actor.Network;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.execution.script.ReadKeys;
import io.ringkv.node.core.execution.script.Scripts;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.service.blocking.BlockedClients;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.RespArray;
import io.ringkv.protocol.message.Message;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.redis.clients.Tracking;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.BatchAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.ScriptAction;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The clients of this node that have turned {@code CLIENT TRACKING} on, and the keys that they have read. When in doubt, it
 * invalidates, by name if it can, because some clients do not understand the message that means all keys (rule K5).
 */
public final class ClientCaches implements Peers.Listener, StatsSource {
    private static final int ENTRY_BYTES = 200;
    private static final int READER_BYTES = 64;
    private static final int INVALIDATIONS_PER_TURN = 1_000;

    private final NodeConfig config;
    private final Reservation memory;
    private final Network network;
    private final DurableView views;
    private final Peers peers;
    private final TrackedKeys localKeys;

    /** For each tracking connection, the one that receives its invalidations. */
    private final Map<Long, Long> receivers = new LinkedHashMap<>();

    /** Those of {@link #receivers} that name another connection, so that a disconnect need not search all. */
    private final Map<Long, Long> redirects = new LinkedHashMap<>();

    /** The tracking connections with {@code BCAST}, which learn of a flush from the primaries. */
    private final Set<Long> broadcasting = new LinkedHashSet<>();

    /** The tables whose keys are all being invalidated. */
    private final Deque<Map<Key, Set<Long>>> stale = new ArrayDeque<>();

    /** The client ids of the connections with {@code NOLOOP}. */
    private final Map<Long, Long> writers = new LinkedHashMap<>();

    private Map<Key, Set<Long>> readers = new LinkedHashMap<>();

    public ClientCaches(
            NodeConfig config,
            NodePorts ports,
            DurableView views,
            Peers peers,
            TrackedKeys localKeys) {
        this.config = config;
        this.network = ports.network();
        this.memory = ports.memory().reservation(Purpose.TRACKED_KEYS);
        this.views = views;
        this.peers = peers;
        this.localKeys = localKeys;
    }

    void enable(ClientInfo client, long receiver, Tracking options) {
        if (!options.prefixes().isEmpty()) {
            broadcasting.add(client.connection());
        }
        receivers.put(client.connection(), receiver);
        redirects.compute(
                client.connection(),
                (connection, earlier) -> receiver == connection ? null : receiver);
        writers.compute(
                client.connection(),
                (connection, earlier) -> options.noLoop() ? client.id() : null);
    }

    void disable(long connection) {
        receivers.remove(connection);
        redirects.remove(connection);
        writers.remove(connection);
        broadcasting.remove(connection);
    }

    /** Names the client in its write, if it has chosen {@code NOLOOP}. */
    DataRequest withWriter(long connection, DataRequest request) {
        Long writer = writers.isEmpty() ? null : writers.get(connection);
        return writer != null && request.action().writes()
                ? request.with(request.origin().withWriter(writer))
                : request;
    }

    private boolean isWriter(long connection, long writer) {
        return writer != 0 && writers.getOrDefault(connection, 0L) == writer;
    }

    boolean receivesInvalidations(long connection) {
        return isTracking(connection) || redirects.containsValue(connection);
    }

    boolean isTracking(long connection) {
        return receivers.containsKey(connection);
    }

    /** Registers keys before they are read, here and at their primaries. */
    void track(long connection, int database, List<byte[]> names) {
        Map<String, List<byte[]>> byPrimary = new TreeMap<>();
        for (byte[] name : names) {
            if (addReader(connection, keyOf(database, name))) {
                byPrimary
                        .computeIfAbsent(primaryOf(database, name), any -> new ArrayList<>())
                        .add(name);
            }
        }
        byPrimary.forEach((node, keys) -> {
            if (node.equals(config.id())) {
                keys.forEach(name -> localKeys.track(OperationReplies.LOCAL, database, name));
            } else {
                peers.of(node)
                        .sendOneWay(
                                trackRequest(database, RespArray.encode(keys)).build());
            }
        });
        shrink(TrackedKeys.DROPS_PER_KEY * names.size());
    }

    /**
     * A blocked client takes messages, so an invalidation can overtake the reply that it is about. It is then sent again
     * after that reply.
     */
    BlockedClients.Cache ofBlockingRead(long connection, int database, List<byte[]> names) {
        return new BlockedClients.Cache() {
            @Override
            public void beforeRead(List<byte[]> keys) {
                track(connection, database, keys);
            }

            @Override
            public void afterReply() {
                for (byte[] name : names) {
                    if (!readers.getOrDefault(keyOf(database, name), Collections.emptySet())
                            .contains(connection)) {
                        send(connection, Message.invalidation(name, 0));
                    }
                }
            }
        };
    }

    /**
     * Registers the keys that the scripts of an operation have read, and announces their flushes. Returns its reply without the
     * keys.
     */
    Reply trackScripts(Operation operation, Reply reply) {
        DataRequest request = operation.request();
        if (Scripts.hasFlushed(reply)) {
            announceFlush();
        }
        if (!reportsKeys(request.action()) || !reply.isOk()) {
            return reply;
        }
        boolean isCrossSlot = reply.field(OperationReplies.CROSS_SLOT_FIELD) != null;
        if (request.action() instanceof ScriptAction script) {
            return ReadKeys.removeFrom(
                    reply,
                    reads ->
                            trackScript(operation, script, request.database(), reads, isCrossSlot));
        }
        List<Item> items = new ArrayList<>(reply.items());
        int selected = request.database();
        for (int i = 0; i < Math.min(items.size(), request.action().parts().size()); i++) {
            Action part = request.action().parts().get(i);
            int database = part.databaseAfter(selected);
            selected = database;
            if (!(part instanceof ScriptAction script)) {
                continue;
            }
            Reply ofPart = new Reply(null, List.of(), items.get(i).line());
            items.set(
                    i,
                    new Item(ReadKeys.removeFrom(
                                    ofPart,
                                    reads -> trackScript(
                                            operation, script, database, reads, isCrossSlot))
                            .line()));
        }
        return reply.withItems(items);
    }

    private static boolean reportsKeys(Action action) {
        return action instanceof BatchAction batch
                ? batch.anyPart(ClientCaches::reportsKeys)
                : action instanceof ScriptAction script && script.options().reportsReadKeys();
    }

    private void trackScript(
            Operation operation,
            ScriptAction script,
            int database,
            List<ReadKeys.Read> reads,
            boolean isCrossSlot) {
        long connection = operation.connection();
        if (!isTracking(connection)) {
            return;
        }
        if (reads.isEmpty()) {
            send(connection, Message.invalidationOfAllKeys());
        }
        Set<Key> declared = new LinkedHashSet<>();
        script.call().keys().forEach(name -> declared.add(keyOf(database, name)));
        Map<String, List<ReadKeys.Read>> byPrimary = new TreeMap<>();
        for (ReadKeys.Read read : reads) {
            Key key = keyOf(database, read.key());
            boolean isDeclared = declared.contains(key);
            if (!isDeclared) {
                addReader(connection, key);
            }
            // A declared key was registered before, but the manager's read can overtake that.
            if (!isDeclared || isCrossSlot && readers.containsKey(key)) {
                byPrimary
                        .computeIfAbsent(primaryOf(database, read.key()), any -> new ArrayList<>())
                        .add(read);
            }
        }
        byPrimary.forEach((node, keys) -> {
            if (node.equals(config.id())) {
                localKeys.trackAfterRead(OperationReplies.LOCAL, database, keys);
            } else {
                peers.of(node)
                        .sendOneWay(trackRequest(database, ReadKeys.encode(keys))
                                .option(Option.READ_KEYS)
                                .build());
            }
        });
        shrink(TrackedKeys.DROPS_PER_KEY * reads.size());
    }

    private static Key keyOf(int database, byte[] name) {
        return new Key(Slots.of(database, name), name);
    }

    /** Returns whether the key had no reader. */
    private boolean addReader(long connection, Key key) {
        Set<Long> known = readers.computeIfAbsent(key, any -> new LinkedHashSet<>(2));
        boolean isNew = known.isEmpty();
        memory.add((known.add(connection) ? READER_BYTES : 0L)
                + (isNew ? ENTRY_BYTES + key.bytes().length : 0));
        return isNew;
    }

    /** Returns this node in place of an unreachable primary. It then invalidates the key at once. */
    private String primaryOf(int database, byte[] name) {
        Assignment assignment = views.view().assignment(Slots.of(database, name));
        Peer primary = assignment == null ? null : peers.get(assignment.primary());
        return primary != null && primary.ready() ? primary.id() : config.id();
    }

    private static Request.Builder trackRequest(int database, byte[] keys) {
        return Request.builder(Verb.TRACK)
                .option(Option.DB, database)
                .value(keys)
                .tag("t");
    }

    void tick() {
        localKeys.shrink(INVALIDATIONS_PER_TURN);
        shrink(INVALIDATIONS_PER_TURN);
    }

    private void shrink(int keysMax) {
        for (int i = 0; i < keysMax && !readers.isEmpty() && memory.mustShrink(); i++) {
            invalidate(readers, readers.keySet().iterator().next(), 0);
        }
    }

    /** Takes an {@link Push#INVALIDATE} push of a primary. */
    public void invalidate(Push push) {
        byte[] name = push.block();
        if (name == null) {
            invalidateAll();
        } else {
            invalidate(
                    readers,
                    keyOf((int) push.longField("db", 0), name),
                    push.longField(TrackedKeys.WRITER_FIELD, 0));
        }
    }

    private void invalidate(Map<Key, Set<Long>> table, Key key, long writer) {
        Set<Long> connections = table.remove(key);
        if (connections != null) {
            memory.release(
                    ENTRY_BYTES + key.bytes().length + (long) READER_BYTES * connections.size());
            Message message = Message.invalidation(key.bytes(), 0);
            for (long connection : connections) {
                if (isWriter(connection, writer)) {
                    // A read that follows the write in its pipeline relies on the earlier TRACK.
                    addReader(connection, key);
                } else {
                    send(connection, message);
                }
            }
        }
    }

    /** Sends an invalidation to a tracking connection, or to the one that it redirects to. */
    public void send(long connection, Message invalidation) {
        Long receiver = receivers.get(connection);
        if (receiver != null && !isWriter(connection, invalidation.writer())) {
            network.deliver(receiver, invalidation);
        }
    }

    /**
     * Sends the null invalidation to the tracking clients of all nodes, because some programs listen for it. No cache
     * depends on it: the primaries invalidate the flushed keys by name.
     */
    void announceFlush() {

        Request notice = trackRequest(0, RespArray.encode(List.of()))
                .option(Option.FLUSH)
                .build();
        peers.all().stream().filter(Peer::ready).forEach(peer -> peer.sendOneWay(notice));
        flushed();
    }

    void flushed() {
        receivers.keySet().stream()
                .filter(connection -> !broadcasting.contains(connection))
                .toList()
                .forEach(connection -> send(connection, Message.invalidationOfAllKeys()));
    }

    private void invalidateAll() {
        if (!readers.isEmpty() && config.rules().isEnabled(Rule.K5)) {
            stale.add(readers);
            readers = new LinkedHashMap<>();
        }
    }

    @Override
    public void opened(long now, Peer peer) {
        // Keys are registered as they are read.
    }

    /** The peer may have been a primary. And if this node is cut off, others may write its own keys soon. */
    @Override
    public void lost(long now, Peer peer) {
        invalidateAll();
    }

    /** A client whose receiver is gone would never learn of changes, so it is disconnected too. */
    void disconnected(long connection) {
        disable(connection);
        for (Map.Entry<Long, Long> entry : redirects.entrySet().stream()
                .filter(each -> each.getValue() == connection)
                .toList()) {
            network.disconnect(
                    entry.getKey(), "the connection that received its invalidations has closed");
        }
    }

    public boolean hasPendingWork() {
        return !stale.isEmpty();
    }

    public void endTurn() {
        for (int i = 0; i < INVALIDATIONS_PER_TURN && !stale.isEmpty(); i++) {
            Map<Key, Set<Long>> table = stale.element();
            invalidate(table, table.keySet().iterator().next(), 0);
            if (table.isEmpty()) {
                stale.remove();
            }
        }
    }

    @Override
    public Reply addStats(Reply stats) {
        return stats.withItem(StatsSource.count("tracking-clients", receivers.size()))
                .withItem(StatsSource.count("tracked-keys", readers.size()));
    }
}
