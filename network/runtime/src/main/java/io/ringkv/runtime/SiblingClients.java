package io.ringkv.runtime;

import io.ringkv.protocol.actor.Actor;
import io.ringkv.protocol.message.Message;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Lets a shard send messages to the clients of the other shards of its process, because {@code CLIENT TRACKING} may
 * redirect to any client of the node. Such a client gets a connection id here too. For the event loop thread only.
 */
final class SiblingClients {
    /** The limit for the messages to one client that wait for its shard's event loop. */
    private static final long QUEUED_BYTES_MAX = 4 << 20;

    /** A client's connection on the shard that has accepted it. Any thread may use it. */
    static final class Client {
        private final Connections owner;
        private final long connection;
        private final List<Runnable> closeListeners = new ArrayList<>(0);
        private final AtomicLong queuedBytes = new AtomicLong();
        private volatile boolean isOverrun;
        private boolean isClosed;

        private Client(Connections owner, long connection) {
            this.owner = owner;
            this.connection = connection;
        }

        private synchronized boolean onClose(Runnable listener) {
            return !isClosed && closeListeners.add(listener);
        }

        private synchronized void closed() {
            isClosed = true;
            closeListeners.forEach(Runnable::run);
        }
    }

    private final Connections own;
    private final LongSupplier nextId;
    private final Map<Long, Client> byConnection = new HashMap<>();
    private final Map<Client, Long> connections = new HashMap<>();

    SiblingClients(Connections own, LongSupplier nextId) {
        this.own = own;
        this.nextId = nextId;
    }

    /** Announces a client of this shard to the others. */
    void opened(long clientId, long connection) {
        own.shards().clients().put(clientId, new Client(own, connection));
    }

    void closed(long clientId) {
        Client client = own.shards().clients().remove(clientId);
        if (client != null) {
            client.closed();
        }
    }

    /** Returns -1 if no other shard has this client. The actor is notified when the connection closes. */
    long connectionOf(long clientId) {
        Client client = own.shards().clients().get(clientId);
        if (client == null || client.owner == own) {
            return -1;
        }
        if (!connections.containsKey(client)) {
            long connection = nextId.getAsLong();
            if (client.onClose(() -> own.links().post(actor -> disconnected(actor, connection)))) {
                connections.put(client, connection);
                byConnection.put(connection, client);
            }
        }
        return connections.getOrDefault(client, -1L);
    }

    private void disconnected(Actor actor, long connection) {
        connections.remove(byConnection.remove(connection));
        actor.disconnected(System.nanoTime(), connection);
    }

    void deliver(long connection, Message message) {
        Client client = byConnection.get(connection);
        if (client == null || client.isOverrun) {
            return;
        }
        if (client.queuedBytes.addAndGet(message.bytes()) > QUEUED_BYTES_MAX) {
            client.isOverrun = true;
            client.owner
                    .links()
                    .post(actor -> client.owner.disconnect(
                            client.connection, "its shard has fallen too far behind"));
            return;
        }
        client.owner.links().post(actor -> {
            client.queuedBytes.addAndGet(-message.bytes());
            client.owner.deliver(client.connection, message);
        });
    }
}
