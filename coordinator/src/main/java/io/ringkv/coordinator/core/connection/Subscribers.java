package io.ringkv.coordinator.core.connection;

import io.ringkv.model.actor.Network;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.view.View;
import io.ringkv.protocol.view.ViewCodec;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The connections that have subscribed to views. Each first gets a full view and then only deltas, which are encoded
 * once for all.
 */
public final class Subscribers {
    private final Network network;
    private final Set<Long> nodes = new LinkedHashSet<>();
    private final Set<Long> clients = new LinkedHashSet<>();

    public Subscribers(Network network) {
        this.network = network;
    }

    /** @param isNode whether it gets the views with their shards */
    public void add(long connection, boolean isNode) {
        (isNode ? nodes : clients).add(connection);
    }

    public void remove(long connection) {
        nodes.remove(connection);
        clients.remove(connection);
    }

    public void push(View before, View view) {
        push(nodes, before, view);
        if (!clients.isEmpty()) {
            push(clients, before.byNode(), view.byNode());
        }
    }

    /** Saves the nodes the wait for their next heartbeat. */
    public void announceCatalog(long version) {
        Push push = Push.of(Push.USERS).with("users", version);
        nodes.forEach(connection -> network.push(connection, push));
    }

    private void push(Set<Long> connections, View before, View view) {
        if (!connections.isEmpty()) {
            Push push = Push.of("VIEW")
                    .with("epoch", view.epoch())
                    .with("base", before.epoch())
                    .withBlock(ViewCodec.encodeChange(before, view));
            connections.forEach(connection -> network.push(connection, push));
        }
    }
}
