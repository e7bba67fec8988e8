package io.ringkv.benchmarks.inprocess;

import io.netty.buffer.ByteBuf;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.actor.Network;
import io.ringkv.model.cluster.ViewReplies;
import io.ringkv.model.memory.MemoryBudget;
import io.ringkv.node.core.NodeCore;
import io.ringkv.node.core.config.Durability;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.config.NodeTiming;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.config.StoreLimit;
import io.ringkv.node.port.Background;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.node.port.NodeDisk;
import io.ringkv.node.port.SearchPort;
import io.ringkv.node.port.StoreException;
import io.ringkv.node.port.StoreHealth;
import io.ringkv.node.shared.SharedState;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.codec.ReplyEncoder;
import io.ringkv.protocol.message.Message;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;

/**
 * The core of one node, with a stub coordinator that has a fixed view, and a stub disk that completes everything at
 * once.
 */
final class CoreNode implements Network, NodeDisk {
    private static final long START_MS = 1_700_000_000_000L;

    private final Cores cluster;
    private final int number;
    private final NodeCore core;
    private final Deque<Runnable> events = new ArrayDeque<>();
    private final List<Request> toCoordinator = new ArrayList<>();
    private long coordinator = -1;

    CoreNode(Cores cluster, int number, KeyValueStore store, boolean leases) {
        this.cluster = cluster;
        this.number = number;
        MemoryBudget memory = new MemoryBudget(NodeBounds.DEFAULT.memoryBytes());
        this.core = NodeCore.create(
                config(number, leases),
                new NodePorts(
                        this,
                        store,
                        this,
                        () -> START_MS + cluster.now() / 1_000_000,
                        new SplittableRandom(number),
                        new NoBackground(),
                        noSearch(),
                        memory.openAccount(),
                        new SharedState(memory),
                        what -> {}));
    }

    private static SearchPort noSearch() {
        Class<?>[] types = {SearchPort.class};
        return (SearchPort) Proxy.newProxyInstance(
                SearchPort.class.getClassLoader(), types, (port, method, arguments) -> {
                    throw new UnsupportedOperationException("this node has no search index");
                });
    }

    private static NodeConfig config(int number, boolean leases) {
        return new NodeConfig(
                "n" + number,
                1,
                "d" + number,
                number,
                0,
                List.of(),
                StoreHealth.EMPTY,
                "n" + number,
                5000,
                0,
                0,
                0,
                List.of(new Address("coordinator", 5000)),
                "",
                1,
                "",
                0,
                "",
                Durability.OS,
                leases,
                NodeTiming.DEFAULT,
                NodeBounds.DEFAULT,
                StoreLimit.NONE,
                Rules.ALL);
    }

    /** A stub: no benchmark operation runs in the background. */
    private static final class NoBackground implements Background {
        @Override
        public int concurrency() {
            return 0;
        }

        @Override
        public WorkHandle submit(Work work) {
            throw new IllegalStateException("no benchmark runs long scripts");
        }
    }

    NodeCore core() {
        return core;
    }

    /** Delivers the node's pending events: opened connections, saved views, and the coordinator's replies. */
    void deliverEvents(View view) {
        while (!events.isEmpty()) {
            events.remove().run();
        }
        List<Request> requests = List.copyOf(toCoordinator);
        toCoordinator.clear();
        for (Request request : requests) {
            Reply reply = switch (request.verb()) {
                case SUBSCRIBE_VIEW, GET_VIEW -> ViewReplies.view(view, 0);
                case REGISTER_NODE -> Reply.ok().with("epoch", view.epoch()).with("store", "whole");
                default -> Reply.ok().with("epoch", view.epoch());
            };
            core.reply(cluster.now(), coordinator, reply.withTag(request.tag()));
        }
    }

    // ---- network

    @Override
    public long connect(String host, int port) {
        long id = cluster.newConnection();
        if (host.equals("coordinator")) {
            coordinator = id;
            events.add(() -> core.connected(cluster.now(), id));
        } else {
            CoreNode to = cluster.node(host.charAt(1) - '0');
            cluster.add(new Link(id, this, to));
            to.events.add(() -> {
                to.core.accepted(cluster.now(), id);
                events.add(() -> core.connected(cluster.now(), id));
            });
        }
        return id;
    }

    @Override
    public void request(long connection, Request request) {
        if (connection == coordinator) {
            toCoordinator.add(request);
        } else {
            cluster.link(connection).request(request);
        }
    }

    @Override
    public void sendReply(long connection, long sequence, Reply reply) {
        ByteBuf replies = cluster.replies();
        if (connection == Cores.CLIENT) {
            cluster.replied(reply);
            ReplyEncoder.encode(reply, replies);
        } else {
            cluster.link(connection).sendReply(sequence, reply);
        }
    }

    @Override
    public void allowOutOfOrderReplies(long connection) {
        cluster.link(connection).allowOutOfOrderReplies();
    }

    @Override
    public void push(long connection, Push push) {
        throw new IllegalStateException("no benchmark has subscribers");
    }

    @Override
    public long connectToShard(String host, int port, int shard) {
        throw new IllegalStateException("no benchmark has shards");
    }

    @Override
    public long connectInProcess(int shard) {
        throw new IllegalStateException("no benchmark has shards");
    }

    @Override
    public void deliver(long connection, Message message) {
        throw new IllegalStateException("no benchmark has subscribers");
    }

    @Override
    public void disconnect(long connection, @Nullable String reason) {
        close(connection);
    }

    @Override
    public void close(long connection) {
        throw new IllegalStateException("n" + number + " closes connection " + connection);
    }

    // ---- disk

    @Override
    public void saveView(View view) {
        events.add(() -> core.viewSaved(cluster.now(), view.epoch()));
    }

    @Override
    public void saveCatalog(Catalog catalog) {
        events.add(() -> core.catalogSaved(cluster.now(), catalog));
    }

    @Override
    public void registered(long incarnation, boolean doubtful) {
        // Nothing to persist, since these nodes never restart.
    }

    @Override
    public void sync(long batch) {
        events.add(() -> core.synced(cluster.now(), batch));
    }

    @Override
    public void markSuspectAndExit(StoreException why) {
        throw why;
    }
}
