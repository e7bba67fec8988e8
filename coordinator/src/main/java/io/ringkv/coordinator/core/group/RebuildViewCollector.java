package io.ringkv.coordinator.core.group;

import io.ringkv.coordinator.core.connection.CoordinatorHello;
import io.ringkv.coordinator.core.connection.Inquirer;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.hashing.Shards;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.actor.Network;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.ViewCodec;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Collects the views of nodes for a rebuild. It queries every node that tries to register, at its advertised address.
 * No node is admitted before {@link Rebuild} has enough views, and nodes retry by themselves.
 */
public final class RebuildViewCollector extends Inquirer {
    private static final String VIEW_TAG = "v";
    private static final String USERS_TAG = "u";
    private static final long TIMEOUT_NANOS = 5_000_000_000L;

    private final Rebuild rebuild;
    private final String secret;
    private final Consumer<String> journal;
    private final Set<String> beingQueried = new TreeSet<>();
    private final Set<String> nodesWithShards = new TreeSet<>();
    /** The newest users that a node has sent. */
    private Catalog catalog = Catalog.NONE;

    private String lastMessage = "";
    private long now;

    public RebuildViewCollector(
            Rebuild rebuild, Network network, String secret, Consumer<String> journal) {
        super(network);
        this.rebuild = rebuild;
        this.secret = secret;
        this.journal = journal;
    }

    /** Returns the refusal of this registration. */
    public Reply register(Request request) {
        String id = request.argument(0);
        rebuild.observeEpoch(request.longOption(Option.EPOCH, 0));
        if (beingQueried.add(id)) {
            List<Request> requests = List.of(
                    CoordinatorHello.with(secret).option(Option.TO, id).build(),
                    Request.builder(Verb.GET_USERS).tag(USERS_TAG).build(),
                    Request.builder(Verb.GET_VIEW).tag(VIEW_TAG).build());
            long connection =
                    connect(id, request.argument(1), Integer.parseInt(request.argument(2)));
            inquire(connection, now + TIMEOUT_NANOS, requests, reply -> onView(id, reply));
        }
        return Reply.error(
                ErrorCode.STARTING,
                "the coordinator is being rebuilt from the views of nodes; " + id
                        + " is admitted after that");
    }

    /** Without a view, only registrations show which nodes have several shards. */
    private long connect(String id, String host, int port) {
        int shard = Shards.indexOf(id);
        if (shard > 0) {
            nodesWithShards.add(Shards.nodeOf(id));
        }
        return nodesWithShards.contains(Shards.nodeOf(id))
                ? network.connectToShard(host, port, shard)
                : network.connect(host, port);
    }

    @Override
    public void reply(long connection, Reply reply) {
        if (USERS_TAG.equals(reply.tag())) {

            byte[] block = reply.block();
            Catalog received = block == null ? Catalog.NONE : Catalog.decode(block);
            catalog = received.version() > catalog.version() ? received : catalog;
        } else {
            super.reply(connection, reply);
        }
    }

    private void onView(String id, @Nullable Reply reply) {
        beingQueried.remove(id);
        byte[] view = reply != null && VIEW_TAG.equals(reply.tag()) && reply.isOk()
                ? reply.block()
                : null;
        if (view != null) {
            rebuild.addView(id, ViewCodec.decode(view));
        }
    }

    @Override
    public void tick(long at) {
        now = at;
        super.tick(at);
    }

    /** Returns the record with the rebuilt metadata, once there are enough views. */
    public List<MetadataRecord> records() {
        String blockedReason = rebuild.blockedReason();
        if (blockedReason != null) {
            logOnce("rebuilding: " + blockedReason);
            return List.of();
        }
        logOnce("rebuilt from the newest view that nodes have saved");
        MetadataRecord cluster = MetadataRecord.ClusterRebuilt.of(rebuild.result());
        return catalog.version() == 0
                ? List.of(cluster)
                : List.of(cluster, new MetadataRecord.CatalogChanged(catalog));
    }

    /** Logs a message unless it repeats the last one. */
    private void logOnce(String message) {
        if (!message.equals(lastMessage)) {
            lastMessage = message;
            journal.accept(message);
        }
    }

    public Reply status() {
        String blockedReason = rebuild.blockedReason();
        String reason = "the coordinator is being rebuilt from the views of nodes"
                + (blockedReason == null ? "" : ": " + blockedReason);
        return Reply.ok()
                .withItem(Item.of("REASON").withText(reason))
                .with("health", "UNAVAILABLE");
    }
}
