package io.ringkv.cli.inline;

import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.protocol.actor.ClientNetwork;
import io.ringkv.transport.AddressOrder;
import io.ringkv.transport.tls.ClientTls;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * An event loop that runs one client on the caller's thread, with the JDK's own sockets. It runs only while the caller
 * waits, and then handles whatever arrived meanwhile. It suits programs that send one request at a time.
 */
public final class CallerLoop implements ClientNetwork, AutoCloseable {
    private static final long TICK_MILLIS = Actor.TICK_NANOS / 1_000_000;

    private final Selector selector;
    private final Limits limits;
    private final @Nullable ClientTls tls;
    private final Map<Long, CallerConnection> byId = new LinkedHashMap<>();
    private final Deque<Consumer<Actor>> pending = new ArrayDeque<>();
    private final AddressOrder addressOrder = new AddressOrder();
    private long nextId = 1;
    private long tickedAt = System.nanoTime();

    /** @param tls used for all connections; null for plaintext */
    public CallerLoop(Limits limits, @Nullable ClientTls tls) {
        this.limits = limits;
        this.tls = tls;
        try {
            selector = Selector.open();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs event loop turns until the condition holds. */
    public void runUntil(Actor actor, BooleanSupplier done) throws InterruptedException {
        while (!done.getAsBoolean()) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            turn(actor);
        }
    }

    private void turn(Actor actor) {
        notifyPending(actor);
        new ArrayList<>(byId.values()).forEach(CallerConnection::flush);
        try {
            if (pending.isEmpty()) {
                selector.select(TICK_MILLIS);
            } else {
                selector.selectNow();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        for (SelectionKey key : selector.selectedKeys()) {
            if (key.attachment() instanceof CallerConnection connection) {
                connection.onReady(actor);
            }
        }
        selector.selectedKeys().clear();
        long now = System.nanoTime();
        if (now - tickedAt >= Actor.TICK_NANOS) {
            tickedAt = now;
            actor.tick(now);
        }
        actor.endTurn(now);
    }

    private void notifyPending(Actor actor) {
        for (int i = pending.size(); i > 0; i--) {
            pending.remove().accept(actor);
        }
    }

    AddressOrder addressOrder() {
        return addressOrder;
    }

    Limits limits() {
        return limits;
    }

    @Nullable
    ClientTls tls() {
        return tls;
    }

    SelectionKey register(SocketChannel channel, int interest, CallerConnection connection)
            throws IOException {
        return channel.register(selector, interest, connection);
    }

    /**
     * Notifies the actor in a later turn, never within the call that caused the event. Skipped if the connection was
     * closed meanwhile.
     */
    void notifyLater(CallerConnection connection, Consumer<Actor> event) {
        pending.add(actor -> {
            if (byId.containsValue(connection)) {
                event.accept(actor);
            }
        });
    }

    /** Unregisters the connection and notifies the actor now, unless the actor itself has closed it. */
    void notifyClosed(Actor actor, CallerConnection connection, Consumer<Actor> event) {
        if (byId.remove(connection.id(), connection)) {
            event.accept(actor);
        }
    }

    @Override
    public long connect(String host, int port) {
        CallerConnection connection = new CallerConnection(nextId++, this);
        byId.put(connection.id(), connection);
        connection.connect(host, port);
        return connection.id();
    }

    @Override
    public void request(long connection, Request request) {
        CallerConnection known = byId.get(connection);
        if (known != null) {
            known.send(request);
        }
    }

    /** Closes only the output of a connection, so that its replies still arrive. Unsent bytes are dropped. */
    public void finishSending(long connection) {
        CallerConnection known = byId.get(connection);
        if (known != null) {
            known.finishSending();
        }
    }

    @Override
    public void close(long connection) {
        CallerConnection known = byId.remove(connection);
        if (known != null) {
            known.close();
        }
    }

    @Override
    public void close() {
        byId.values().forEach(CallerConnection::close);
        byId.clear();
        try {
            selector.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
