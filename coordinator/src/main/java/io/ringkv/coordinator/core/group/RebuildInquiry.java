package io.ringkv.coordinator.core.group;

import io.ringkv.coordinator.core.connection.CoordinatorHello;
import io.ringkv.coordinator.core.connection.ConnectionOwner;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.access.Users;
import io.ringkv.protocol.actor.Network;
import io.ringkv.protocol.view.ViewCodec;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Collects the views of nodes for a rebuild. It queries every node that tries to register, at its advertised address.
 * No node is admitted before {@link Rebuild} has enough views, and nodes retry by themselves.
 */
public final class RebuildInquiry implements ConnectionOwner {
    private static final String VIEW_TAG = "v";
    private static final String USERS_TAG = "u";
    private static final long PATIENCE_NANOS = 5_000_000_000L;

    private record Question(String id, long deadline) {}

    private final Rebuild rebuild;
    private final Network network;
    private final String secret;
    private final Consumer<String> journal;
    private final Map<Long, Question> asked = new TreeMap<>();
    /** The newest users that a node has sent. */
    private Users users = Users.NONE;

    private String lastObstacle = "";
    private long now;

    public RebuildInquiry(
            Rebuild rebuild, Network network, String secret, Consumer<String> journal) {
        this.rebuild = rebuild;
        this.network = network;
        this.secret = secret;
        this.journal = journal;
    }

    public void register(long connection, long sequence, Request request) {
        String id = request.argument(0);
        rebuild.seen(request.longOption(Option.EPOCH, 0));
        if (asked.values().stream().noneMatch(question -> question.id.equals(id))) {
            int port = Integer.parseInt(request.argument(2));
            asked.put(
                    network.connect(request.argument(1), port),
                    new Question(id, now + PATIENCE_NANOS));
        }
        network.answer(
                connection,
                sequence,
                Reply.error(
                        ErrorCode.STARTING,
                        "the coordinator is being rebuilt from the views of nodes; " + id
                                + " is admitted after that"));
    }

    @Override
    public boolean owns(long connection) {
        return asked.containsKey(connection);
    }

    @Override
    public void connected(long connection) {
        Question question = asked.get(connection);
        if (question == null) {
            return;
        }
        network.request(
                connection,
                CoordinatorHello.with(secret).option(Option.TO, question.id).build());
        network.request(
                connection, Request.builder(Verb.GET_USERS).tag(USERS_TAG).build());
        network.request(connection, Request.builder(Verb.GET_VIEW).tag(VIEW_TAG).build());
    }

    @Override
    public void reply(long connection, Reply reply) {
        if (USERS_TAG.equals(reply.tag())) {
            // A node of version 0.1.0 has no users, and replies with an error.
            byte[] block = reply.block();
            Users carried = block == null ? Users.NONE : Users.decode(block);
            users = carried.version() > users.version() ? carried : users;
            return;
        }
        boolean isView = VIEW_TAG.equals(reply.tag());
        Question question = asked.get(connection);
        if (question == null || !isView && reply.isOk()) {
            return;
        }
        asked.remove(connection);
        network.close(connection);
        byte[] block = reply.block();
        if (isView && reply.isOk() && block != null) {
            rebuild.carries(question.id, ViewCodec.decode(block));
        }
    }

    @Override
    public void disconnected(long connection) {
        asked.remove(connection);
    }

    @Override
    public void tick(long at) {
        now = at;
        List<Long> late = asked.entrySet().stream()
                .filter(one -> one.getValue().deadline <= at)
                .map(Map.Entry::getKey)
                .toList();
        late.forEach(connection -> {
            asked.remove(connection);
            network.close(connection);
        });
    }

    /** Returns the record with the rebuilt metadata, once there are enough views. */
    public List<MetadataRecord> records() {
        String obstacle = rebuild.obstacle();
        if (obstacle != null) {
            say("rebuilding: " + obstacle);
            return List.of();
        }
        say("rebuilt from the newest view that nodes have saved");
        MetadataRecord cluster = MetadataRecord.ClusterRebuilt.of(rebuild.result());
        return users.version() == 0
                ? List.of(cluster)
                : List.of(cluster, new MetadataRecord.UsersChanged(users));
    }

    /** Logs a message unless it repeats the last one. */
    private void say(String what) {
        if (!what.equals(lastObstacle)) {
            lastObstacle = what;
            journal.accept(what);
        }
    }

    public Reply status() {
        String obstacle = rebuild.obstacle();
        String why = "the coordinator is being rebuilt from the views of nodes"
                + (obstacle == null ? "" : ": " + obstacle);
        return Reply.ok().withItem(Item.of("REASON").withText(why)).with("health", "UNAVAILABLE");
    }
}
