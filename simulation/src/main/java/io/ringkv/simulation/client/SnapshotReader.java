package io.ringkv.simulation.client;

import io.ringkv.model.actor.Network;
import io.ringkv.node.core.service.backup.Backups;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Address;
import io.ringkv.simulation.world.World;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.function.Consumer;

/** Reads the pages of a backup, from one node after the other. Its client passes on the events of its connections. */
final class SnapshotReader {
    private static final long TIMEOUT_NANOS = 8_000_000_000L;
    private static final long NONE = -1;
    private static final int SHARDS_MAX = 8;

    /** @param isFirst whether it is yet to be learned which shards of the node have a part */
    private record NodeAddress(String host, int port, int shard, boolean isFirst) {}

    private final World world;
    private final Network network;
    private final Deque<NodeAddress> remainingNodes = new ArrayDeque<>();
    private Consumer<Reply> onPage = page -> {};
    private Consumer<Boolean> onEnd = isComplete -> {};
    private NodeAddress current = new NodeAddress("", 0, 0, true);
    private long connection = NONE;
    private String id = "";
    private long page;
    private long deadline;

    SnapshotReader(World world, Network network) {
        this.world = world;
        this.network = network;
    }

    boolean isReading() {
        return connection != NONE;
    }

    /**
     * @param begun the reply to the request that took the snapshot
     * @param end takes whether all pages have been read
     */
    void read(Reply begun, Consumer<Reply> pages, Consumer<Boolean> end) {
        id = String.valueOf(begun.field("backup"));
        onPage = pages;
        onEnd = end;
        for (Item node : begun.items()) {
            Address address = Address.parse(node.word(2));
            remainingNodes.add(new NodeAddress(address.host(), address.port(), 0, true));
        }
        nextNode();
    }

    private void nextNode() {
        disconnect();
        if (remainingNodes.isEmpty()) {
            onEnd.accept(true);
            return;
        }
        deadline = world.now() + TIMEOUT_NANOS;
        page = 0;
        current = remainingNodes.remove();
        connection = network.connectToShard(current.host, current.port, current.shard);
    }

    private void disconnect() {
        if (connection != NONE) {
            network.close(connection);
        }
        connection = NONE;
    }

    void abort() {
        if (isReading()) {
            disconnect();
            remainingNodes.clear();
            onEnd.accept(false);
        }
    }

    void connected(long opened) {
        if (opened == connection) {
            requestPage();
        }
    }

    private void requestPage() {
        network.request(
                connection,
                Request.builder(Verb.BACKUP)
                        .option(Option.POS, page)
                        .option(Option.FORMAT, Formats.CURRENT)
                        .argument("READ")
                        .argument(id)
                        .build());
    }

    void reply(long from, Reply reply) {
        if (from != connection) {
            return;
        }
        if (reply.isError(ErrorCode.BAD_ARGUMENT)
                && current.isFirst
                && page == 0
                && current.shard < SHARDS_MAX) {
            // This shard may be the primary of no slot.
            remainingNodes.addFirst(
                    new NodeAddress(current.host, current.port, current.shard + 1, true));
            nextNode();
            return;
        }
        if (reply.isError()) {
            RequestSender.requireValidRequest(reply);
            abort();
            return;
        }
        addOtherShards(reply);
        onPage.accept(reply);
        if (reply.field("last") != null) {
            nextNode();
        } else {
            page++;
            requestPage();
        }
    }

    /** A real node reads its shards for the client, outside the core. Here the client does that. */
    private void addOtherShards(Reply reply) {
        String shards = reply.field(Backups.SHARDS);
        if (shards != null && current.isFirst) {
            Arrays.stream(shards.split(",", -1))
                    .map(Integer::parseInt)
                    .filter(shard -> shard != current.shard)
                    .forEach(shard -> remainingNodes.add(
                            new NodeAddress(current.host, current.port, shard, false)));
        }
    }

    void disconnected(long closed) {
        if (closed == connection) {
            connection = NONE;
            remainingNodes.clear();
            onEnd.accept(false);
        }
    }

    void tick() {
        if (world.now() > deadline) {
            abort();
        }
    }
}
