package io.ringkv.cli.command.transfer.bulk;

import io.ringkv.cli.command.cluster.ClusterClient;
import io.ringkv.cli.command.cluster.LargeValues;
import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.client.CannotConnectException;
import io.ringkv.client.KvException;
import io.ringkv.client.ProtocolAccess;
import io.ringkv.client.RingKvClient;
import io.ringkv.model.keys.CollectionPart;
import io.ringkv.options.CommandException;
import io.ringkv.options.ExitCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.keys.ListedKey;
import io.ringkv.protocol.keys.ListedKeys;
import io.ringkv.protocol.view.Address;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A point-in-time snapshot of all keys of a cluster. The nodes keep it until it is closed, or has been idle for a
 * minute.
 */
public final class BackupSnapshot implements AutoCloseable {
    /** Keys of one database. */
    public record Page(int database, List<ListedKey> strings, List<Part> parts) {}

    /** @param version that of the key */
    public record Part(CollectionPart content, String version) {}

    /** The connections to the cluster. Closing them makes the nodes release the snapshot. */
    public interface Nodes extends AutoCloseable {
        /** @param node null for any */
        CompletableFuture<Reply> send(Request request, @Nullable Address node);

        @Override
        void close();
    }

    /** A pending request for a node's next page. */
    private record PendingPage(
            String node, Address address, CompletableFuture<Reply> page, long number) {}

    /** A page may hold a 64 MiB value, and memory use must not grow with the number of nodes. */
    private static final int PAGES_IN_FLIGHT_MAX = 3;

    private final Nodes nodes;
    private final Reply beginReply;
    private final Deque<PendingPage> inFlight = new ArrayDeque<>();
    private final Deque<Supplier<PendingPage>> unsent = new ArrayDeque<>();

    /** Takes a snapshot as the user of a command. */
    public static BackupSnapshot of(CommonOptions options) {
        Duration pageTimeout;
        try (ClusterClient cluster = ClusterClient.of(options)) {
            pageTimeout = LargeValues.timeout(options.requestTimeout(), cluster);
        }
        RingKvClient client = ClusterClient.connect(options, "kv-backup");
        return new BackupSnapshot(new Nodes() {
            @Override
            public CompletableFuture<Reply> send(Request request, @Nullable Address node) {
                return node == null
                        ? ProtocolAccess.send(client, request, options.requestTimeout())
                        : ProtocolAccess.send(client, request, node, pageTimeout);
            }

            @Override
            public void close() {
                client.close();
            }
        });
    }

    /** Takes the snapshot, which pauses writes for a few milliseconds. */
    public BackupSnapshot(Nodes nodes) {
        this(nodes, begin(nodes), any -> true);
    }

    /**
     * Reads a snapshot that has been taken.
     *
     * @param isRead chooses the primaries whose keys are read, by their ids
     */
    public BackupSnapshot(Nodes nodes, Reply beginReply, Predicate<String> isRead) {
        this.beginReply = beginReply;
        this.nodes = nodes;
        for (Item item : beginReply.items()) {
            if (isRead.test(item.word(1))) {
                requestPage(item.word(1), Address.parse(item.word(2)), 0);
            }
        }
    }

    private static Reply begin(Nodes nodes) {
        // The timeout outlasts a failover or a move. A user's command replaces it with its own.
        Request.Builder begin =
                Request.builder(Verb.BACKUP).option(Option.TIMEOUT, "15s").argument("BEGIN");
        try {
            return await(nodes.send(begin.option(Option.FORMAT, Formats.CURRENT).build(), null));
        } catch (RuntimeException e) {
            nodes.close();
            throw e;
        }
    }

    private static Reply await(CompletableFuture<Reply> reply) {
        try {
            return ClusterClient.throwIfError(reply.join());
        } catch (CompletionException e) {
            throw e.getCause() instanceof KvException kvFailure ? kvFailure : e;
        }
    }

    /** Returns the reply to BACKUP BEGIN, which has the snapshot's time and epoch. */
    public Reply beginReply() {
        return beginReply;
    }

    /** Requests a page from a node, which prepares it while other pages are read. */
    private void requestPage(String node, Address address, long page) {
        Request.Builder builder = Request.builder(Verb.BACKUP)
                .option(Option.POS, page)
                .argument("READ")
                .argument(String.valueOf(beginReply.field("backup")));
        Request read = builder.option(Option.FORMAT, Formats.CURRENT).build();
        unsent.add(() -> new PendingPage(node, address, nodes.send(read, address), page));
        sendUnsent();
    }

    private void sendUnsent() {
        while (!unsent.isEmpty() && inFlight.size() < PAGES_IN_FLIGHT_MAX) {
            inFlight.add(unsent.remove().get());
        }
    }

    /** Returns null after the last page. The nodes take turns, so that none is idle for long. */
    public @Nullable Page next() {
        PendingPage pending = inFlight.peek();
        if (pending == null) {
            return null;
        }
        Reply page;
        try {
            page = await(pending.page);
        } catch (KvException e) {
            throw new CommandException(
                    ExitCode.of(e),
                    "node " + pending.node + " did not return all its keys: " + e.getMessage()
                            + (e instanceof CannotConnectException
                                    ? ". A backup reads from each node at its advertised"
                                            + " address; check these with: kv doctor"
                                    : ". Try again once kv status says HEALTHY"));
        }
        inFlight.remove();
        sendUnsent();
        if (page.field("last") == null) {
            requestPage(pending.node, pending.address, pending.number + 1);
        }
        byte[] block = page.block();
        return new Page(
                (int) page.longField("db", 0),
                block == null ? List.of() : ListedKeys.decode(block),
                page.items().stream()
                        .map(part -> new Part(
                                CollectionPart.decode(Objects.requireNonNull(part.block())),
                                Objects.requireNonNull(part.field("v"))))
                        .toList());
    }

    @Override
    public void close() {
        nodes.close();
    }
}
