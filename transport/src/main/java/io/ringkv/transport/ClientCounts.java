package io.ringkv.transport;

import io.ringkv.protocol.Item;

import java.util.List;

/** Counts the connections and commands of clients, excluding those of other servers. For the event loop thread only. */
final class ClientCounts {
    private int connected;
    private long received;
    private long commands;

    void connected() {
        connected++;
        received++;
    }

    void disconnected() {
        connected--;
    }

    /** Undoes the count of a connection that turned out to come from a server. */
    void wasServer() {
        connected--;
        received--;
    }

    void command() {
        commands++;
    }

    int clients() {
        return connected;
    }

    List<Item> items() {
        return List.of(
                Item.of("clients", Integer.toString(connected)),
                Item.of("connections-received", Long.toString(received)),
                Item.of("commands", Long.toString(commands)));
    }
}
