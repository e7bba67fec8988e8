package io.ringkv.transport;

import io.netty.util.collection.LongObjectHashMap;
import io.netty.util.collection.LongObjectMap;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.actor.ClientNetwork;
import io.ringkv.transport.tls.Outgoing;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * The connections of one event loop, by the ids under which its actor knows them. It opens the outbound ones itself; a
 * server adds those that it accepts. For the event loop thread only.
 */
public final class ConnectionTable implements ClientNetwork {
    /** A client's longest line grows when a node forwards it, to three times its length if it is not UTF-8. */
    private static final int FORWARDED_LINE_FACTOR = 4;

    private final Turns turns;
    private final Dialer dialer;
    private final Limits nodeLimits;
    private final LongObjectMap<Connection> byId = new LongObjectHashMap<>();
    private final OutputBuffers outputBuffers = new OutputBuffers();
    private Consumer<Connection> removalListener = connection -> {};
    private LongConsumer incompleteReplies = bytes -> {};
    private long nextId = 1;

    ConnectionTable(Turns turns, Dialer dialer, Limits limits) {
        this.turns = turns;
        this.dialer = dialer;
        this.nodeLimits = limits.betweenServers()
                .withLineBytesMax(FORWARDED_LINE_FACTOR * limits.lineBytesMax());
    }

    Turns turns() {
        return turns;
    }

    OutputBuffers outputBuffers() {
        return outputBuffers;
    }

    /** Returns the limits for what a server sends. */
    public Limits nodeLimits() {
        return nodeLimits;
    }

    /** Sets the TLS policy for new connections that the actor opens. */
    public void useTls(Outgoing outgoing) {
        dialer.useTls(outgoing);
    }

    /** Sets the listener that is called once for each connection that leaves the table. */
    public void onRemoval(Consumer<Connection> listener) {
        removalListener = listener;
    }

    /** Sets the listener for each change in the memory that partly received replies take. */
    public void onIncompleteReplies(LongConsumer listener) {
        incompleteReplies = listener;
    }

    void countIncompleteReplies(long change) {
        incompleteReplies.accept(change);
    }

    /** Returns an id that no other connection of this loop has. */
    public long newId() {
        return nextId++;
    }

    public @Nullable Connection get(long id) {
        return byId.get(id);
    }

    /** Returns a live view, in no particular order. */
    public Collection<Connection> all() {
        return byId.values();
    }

    public void add(Connection connection) {
        byId.put(connection.id(), connection);
    }

    /** Returns false if the connection was removed before. */
    boolean remove(Connection connection) {
        boolean isRemoved = byId.remove(connection.id()) != null;
        if (isRemoved) {
            removalListener.accept(connection);
        }
        return isRemoved;
    }

    @Override
    public long connect(String host, int port) {
        return connectToShard(host, port, OutboundConnection.ANY_SHARD);
    }

    /** Opens a connection to one shard of the node at this address. */
    public long connectToShard(String host, int port, int shard) {
        OutboundConnection outbound =
                new OutboundConnection(newId(), this, host, port, shard, nodeLimits);
        add(outbound);
        dialer.dial(host, port, outbound);
        return outbound.id();
    }

    /** Reconnects with TLS after a plaintext connection was rejected. Returns false if this process cannot use TLS. */
    boolean dialWithTls(String host, int port, OutboundConnection outbound) {
        boolean usesTls = dialer.tlsPolicy().refusedPlain(host, port);
        if (usesTls) {
            outbound.detachChannel();
            dialer.dial(host, port, outbound);
        }
        return usesTls;
    }

    @Override
    public void request(long connection, Request request) {
        if (byId.get(connection) instanceof OutboundConnection outbound) {
            outbound.request(request);
        }
    }

    @Override
    public void close(long connection) {
        Connection known = byId.get(connection);
        if (known != null) {
            remove(known);
            known.closeByActor();
        }
    }

    /** Frees the remaining resources after the loop has stopped. */
    void close() {
        dialer.close();
        outputBuffers.close();
    }
}
