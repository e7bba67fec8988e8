package io.ringkv.runtime.stats;

import io.ringkv.protocol.Item;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts the connections and commands of clients, excluding those of other servers. Only {@link #clients} is for other threads. */
public final class ClientCounts {
    private static final long SECOND_NANOS = 1_000_000_000L;

    private final AtomicInteger connected = new AtomicInteger();
    private long received;
    private long commands;
    private long bytesReceived;
    private long bytesSent;
    private long commandsPerSecond;
    private long commandsAtSample;
    private long sampledAt = System.nanoTime();

    public void connected() {
        connected.incrementAndGet();
        received++;
    }

    public void disconnected() {
        connected.decrementAndGet();
    }

    /** Undoes the count of a connection that turned out to come from a server. */
    public void wasServer() {
        connected.decrementAndGet();
        received--;
    }

    /** Undoes the count of a connection that another event loop takes over, and counts again. */
    public void movedAway() {
        received--;
    }

    public void addCommands(int count) {
        commands += count;
    }

    public void countTraffic(long in, long out) {
        bytesReceived += in;
        bytesSent += out;
    }

    public void tick(long now) {
        if (now - sampledAt >= SECOND_NANOS) {
            commandsPerSecond = Math.round(
                    (double) (commands - commandsAtSample) * SECOND_NANOS / (now - sampledAt));
            commandsAtSample = commands;
            sampledAt = now;
        }
    }

    public int clients() {
        return connected.get();
    }

    List<Item> items() {
        return List.of(
                Item.of("clients", Integer.toString(clients())),
                Item.of("connections-received", Long.toString(received)),
                Item.of("commands", Long.toString(commands)),
                Item.of("commands-per-second", Long.toString(commandsPerSecond)),
                Item.of("bytes-received", Long.toString(bytesReceived)),
                Item.of("bytes-sent", Long.toString(bytesSent)));
    }
}
