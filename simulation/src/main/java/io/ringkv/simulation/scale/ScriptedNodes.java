package io.ringkv.simulation.scale;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.coordinator.core.CoordinatorCore;
import io.ringkv.coordinator.core.metadata.Colocation;
import io.ringkv.coordinator.core.metadata.CoordinatorConfig;
import io.ringkv.model.actor.Network;
import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.model.request.Hello;
import io.ringkv.model.settings.CrossSlot;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.PushEncoder;
import io.ringkv.protocol.codec.RequestEncoder;
import io.ringkv.protocol.message.Message;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * A coordinator core with stub nodes. They register, reply to pings, send heartbeats, and report every term as active
 * at once. The log commits every entry. The class counts the bytes that the coordinator sends.
 */
final class ScriptedNodes implements Network {
    static final long SECOND = 1_000_000_000L;

    private final int size;
    private final CoordinatorCore core;
    private final CountingLog log = new CountingLog();
    private final Deque<Runnable> arrived = new ArrayDeque<>();
    private final List<Integer> pushes = new ArrayList<>();
    private final Set<Integer> deadNodes = new TreeSet<>();
    private long now = 1_000 * SECOND;
    private long sequences;
    private long nextConnection = 1_000_000;

    ScriptedNodes(int size) {
        this.size = size;
        CoordinatorConfig config = new CoordinatorConfig(
                "scale",
                "",
                3,
                100,
                600 * SECOND,
                3 * SECOND,
                60 * SECOND,
                600 * SECOND,
                false,
                "",
                0,
                SlotSet.ALL,
                Colocation.OFF,
                CrossSlot.STRICT);
        core = new CoordinatorCore(config, this, log, () -> now / 1_000_000, what -> {});
        core.leading(now, true);
        tick();
        for (int node = 1; node <= size; node++) {
            register(node);
        }
        heartbeats();
        heartbeats();
        tick();
        reportActive();
    }

    View view() {
        return core.view();
    }

    /** Returns the size of each push to a subscriber since the last call, in bytes. */
    List<Integer> takePushes() {
        List<Integer> taken = List.copyOf(pushes);
        pushes.clear();
        return taken;
    }

    /** Returns the size of each log entry since the last call, in bytes. */
    List<Integer> takeEntries() {
        return log.takeSizes();
    }

    private void register(int node) {
        core.accepted(now, node);
        request(
                node,
                Hello.ofNode(new Hello.Sender("n" + node, (1L << 61) + node, null), "")
                        .toBuilder());
        request(
                node,
                Request.builder(Verb.REGISTER_NODE)
                        .option(Option.INCARNATION, (1L << 61) + node)
                        .option(Option.DATA_ID, "d" + node)
                        .option(Option.STORE, "whole")
                        .option(Option.EPOCH, 0)
                        .option(Option.WEIGHT, 1)
                        .argument("n" + node)
                        .argument("10.0." + node / 250 + "." + (1 + node % 250))
                        .argument("5001"));
    }

    /** Returns the heartbeat of a node that is in sync. */
    Request.Builder heartbeat(int node) {
        return Request.builder(Verb.HEARTBEAT)
                .option(Option.NODE, "n" + node)
                .option(Option.INCARNATION, (1L << 61) + node)
                .option(Option.EPOCH, view().epoch())
                .option(Option.WRITES, 1_000_000)
                .option(Option.FORMAT, Formats.CURRENT)
                .option(Option.STORE, "whole");
    }

    int heartbeatBytes() {
        ByteBuf bytes = Unpooled.buffer();
        RequestEncoder.encode(heartbeat(1).build(), bytes);
        return bytes.readableBytes();
    }

    /** Sends a heartbeat from each running node. */
    void heartbeats() {
        for (int node = 1; node <= size; node++) {
            if (!deadNodes.contains(node)) {
                request(node, heartbeat(node));
            }
        }
    }

    /** Lets every primary report that it is active in its slots. */
    void reportActive() {
        Map<String, SlotTerms> byPrimary = new LinkedHashMap<>();
        for (View.AssignedSlots assignedSlots : view().assignedSlots()) {
            SlotTerms terms = byPrimary.computeIfAbsent(
                    assignedSlots.assignment().primary(), id -> new SlotTerms());
            assignedSlots
                    .slots()
                    .forEach(slot -> terms.add(slot, assignedSlots.assignment().term()));
        }
        byPrimary.forEach((id, terms) -> request(
                Integer.parseInt(id.substring(1)),
                Request.builder(Verb.ACTIVE).value(terms.encode())));
    }

    void subscribe(int node) {
        request(node, Request.builder(Verb.SUBSCRIBE_VIEW));
    }

    /** Stops a node's heartbeats. The others continue until the coordinator has declared the node DOWN. */
    void die(int node) {
        deadNodes.add(node);
        seconds(4);
    }

    void seconds(int seconds) {
        for (int i = 0; i < 2 * seconds; i++) {
            now += SECOND / 2;
            heartbeats();
            tick();
        }
    }

    private void request(int node, Request.Builder request) {
        core.request(now, node, ++sequences, request.build());
        runUntilIdle();
    }

    private void tick() {
        core.tick(now);
        runUntilIdle();
    }

    /** Runs event loop turns until the last event has no more consequences. */
    private void runUntilIdle() {
        core.endTurn(now);
        byte[] entry = log.next();
        while (entry != null || !arrived.isEmpty()) {
            if (entry == null) {
                arrived.remove().run();
            } else {
                core.committed(now, entry);
            }
            core.endTurn(now);
            entry = log.next();
        }
    }

    // ---- output of the coordinator

    @Override
    public long connect(String host, int port) {
        long connection = nextConnection++;
        arrived.add(() -> core.connected(now, connection));
        return connection;
    }

    /** Nodes get no requests but pings. */
    @Override
    public void request(long connection, Request request) {
        if (request.verb() == Verb.PING) {
            arrived.add(() -> core.reply(now, connection, Reply.pong().withTag(request.tag())));
        }
    }

    @Override
    public void sendReply(long connection, long sequence, Reply reply) {
        if (reply.isError()) {
            throw new IllegalStateException("the coordinator refuses: " + reply);
        }
    }

    @Override
    public void allowOutOfOrderReplies(long connection) {
        // The order of replies does not matter here.
    }

    @Override
    public void push(long connection, Push push) {
        ByteBuf bytes = Unpooled.buffer();
        PushEncoder.encode(push, bytes);
        pushes.add(bytes.readableBytes());
    }

    @Override
    public long connectToShard(String host, int port, int shard) {
        return connect(host, port);
    }

    @Override
    public long connectInProcess(int shard) {
        throw new IllegalStateException("a coordinator has no shards");
    }

    @Override
    public void deliver(long connection, Message message) {
        throw new IllegalStateException("a coordinator has no pub/sub clients");
    }

    @Override
    public void disconnect(long connection, @Nullable String reason) {
        close(connection);
    }

    @Override
    public void close(long connection) {
        // There is no per-connection state to release.
    }
}
