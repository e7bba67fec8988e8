package io.ringkv.client.command.backup;

import io.ringkv.client.CannotConnectException;
import io.ringkv.client.KvException;
import io.ringkv.client.RingKvClient;
import io.ringkv.client.command.cluster.Cluster;
import io.ringkv.client.command.cluster.LargeValues;
import io.ringkv.client.command.invocation.CommandException;
import io.ringkv.client.command.invocation.CommonOptions;
import io.ringkv.client.command.invocation.ExitCode;
import io.ringkv.client.core.HostAndPort;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.keys.ListedKeys;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** All keys of a cluster as they were at one moment. The nodes keep them until this is closed, or a minute without a question. */
final class FrozenCluster implements AutoCloseable {
    /** Receives the keys of a page, which all belong to one database. */
    @FunctionalInterface
    interface Taker {
        void take(int database, List<ListedKey> keys);
    }

    /** The next page of a node. */
    private record Part(
            String node, HostAndPort address, CompletableFuture<Reply> page, long number) {}

    /** A page may have a value of 64 MiB, and the memory for pages must not grow with the number of nodes. */
    private static final int PAGES_IN_FLIGHT_MAX = 3;

    private final RingKvClient client;
    private final Duration timeout;
    private final Duration pageTimeout;
    private final Reply begun;
    private final Deque<Part> left = new ArrayDeque<>();
    private final Deque<Supplier<Part>> unsent = new ArrayDeque<>();

    /** Freezes the cluster. Writers wait for some milliseconds. */
    FrozenCluster(CommonOptions options) {
        try (Cluster cluster = Cluster.of(options)) {
            pageTimeout = LargeValues.timeout(options.time(), cluster);
        }
        client = options.connect("kv-backup");
        timeout = options.time();
        try {
            begun = await(client.request(
                    Request.builder(Verb.BACKUP).argument("BEGIN").build(), timeout));
        } catch (RuntimeException e) {
            client.close();
            throw e;
        }
        for (Item item : begun.items()) {
            ask(item.word(1), HostAndPort.parse(item.word(2)), 0);
        }
    }

    private static Reply await(CompletableFuture<Reply> reply) {
        try {
            return Cluster.good(reply.join());
        } catch (CompletionException e) {
            throw e.getCause() instanceof KvException known ? known : e;
        }
    }

    /** Returns the answer, which describes the moment. */
    Reply begun() {
        return begun;
    }

    /** Asks a node for a page, which it prepares while others are read. */
    private void ask(String node, HostAndPort address, long page) {
        Request read = Request.builder(Verb.BACKUP)
                .option(Option.POS, page)
                .argument("READ")
                .argument(String.valueOf(begun.field("backup")))
                .build();
        unsent.add(() -> new Part(node, address, client.request(read, address, pageTimeout), page));
        sendUnsent();
    }

    private void sendUnsent() {
        while (!unsent.isEmpty() && left.size() < PAGES_IN_FLIGHT_MAX) {
            left.add(unsent.remove().get());
        }
    }

    /** Reads a page of each node in turn, so that no node waits for long. */
    void forEach(Taker taker) {
        while (!left.isEmpty()) {
            Part part = left.element();
            Reply page;
            try {
                page = await(part.page);
            } catch (KvException e) {
                throw new CommandException(
                        ExitCode.of(e),
                        "node " + part.node + " did not give all its keys: " + e.getMessage()
                                + (e instanceof CannotConnectException
                                        ? ". A backup reads from each node at its advertised"
                                                + " address; check these with: kv doctor"
                                        : ". Try again once kv status says HEALTHY"));
            }
            left.remove();
            sendUnsent();
            if (page.field("last") == null) {
                ask(part.node, part.address, part.number + 1);
            }
            byte[] block = page.block();
            taker.take(
                    (int) page.longField("db", 0),
                    block == null ? List.of() : ListedKeys.decode(block));
        }
    }

    /** Tells a node that the backup is safe on a disk, for its metrics. The backup is good whatever the answer. */
    void saved(Consumer<String> warning) {
        Request saved = Request.builder(Verb.BACKUP).argument("SAVED").build();
        try {
            Reply unused = await(client.request(saved, timeout));
        } catch (KvException e) {
            warning.accept(
                    "the backup is complete, but the metrics may not show it: " + e.getMessage());
        }
    }

    /** The nodes give their old rows up with the connections. */
    @Override
    public void close() {
        client.close();
    }
}
