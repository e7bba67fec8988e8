package io.ringkv.runtime.stats;

import io.ringkv.protocol.Item;

import java.util.List;

/** Counts the connections and commands of clients, excluding those of other servers. For the event loop thread only. */
public final class ClientCounts {
    private int connected;
    private long received;
    private long commands;

    public void connected() {
        connected++;
        received++;
    }

    public void disconnected() {
        connected--;
    }

    /** Undoes the count of a connection that turned out to come from a server. */
    public void wasServer() {
        connected--;
        received--;
    }

    /** Undoes the count of a connection that another event loop takes over, and counts again. */
    public void movedAway() {
        received--;
    }

    public void command() {
        commands++;
    }

    public int clients() {
        return connected;
    }

    List<Item> items() {
        return List.of(
                Item.of("clients", Integer.toString(connected)),
                Item.of("connections-received", Long.toString(received)),
                Item.of("commands", Long.toString(commands)));
    }
}
