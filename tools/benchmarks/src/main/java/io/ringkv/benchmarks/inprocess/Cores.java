package io.ringkv.benchmarks.inprocess;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.node.port.KeyValueStore;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.codec.RequestDecoder;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.EpochGaps;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Three node cores in one thread; the first is the primary of all slots. They exchange encoded messages without
 * sockets.
 */
final class Cores implements AutoCloseable {
    static final long CLIENT = 1;

    private static final int NODES = 3;
    private static final long TICK_NANOS = 10_000_000;
    private static final int TICKS_TO_FORM = 600;
    private static final long TURN_NANOS = 20_000;

    private final List<KeyValueStore> stores = new ArrayList<>();
    private final List<CoreNode> nodes = new ArrayList<>();
    private final List<Link> links = new ArrayList<>();
    private final RequestDecoder decoder = new RequestDecoder(Limits.DEFAULT);
    private final ByteBuf replies = Unpooled.directBuffer();
    private long lastConnectionId = CLIENT;
    private long now = 1_000_000_000_000L;
    private long sequence;
    private int replied;

    /** @param openStore opens the store of each node */
    Cores(IntFunction<KeyValueStore> openStore, boolean leases) {
        for (int i = 1; i <= NODES; i++) {
            stores.add(openStore.apply(i));
            nodes.add(new CoreNode(this, i, stores.get(i - 1), leases));
        }
        nodes.forEach(node -> node.core().start(now));
        View view = view();
        for (int tick = 0; tick < TICKS_TO_FORM; tick++) {
            now += TICK_NANOS;
            nodes.forEach(node -> node.core().tick(now));
            do {
                nodes.forEach(node -> node.deliverEvents(view));
            } while (exchange());
        }
    }

    private static View view() {
        List<Member> members = new ArrayList<>();
        List<Disk> disks = new ArrayList<>();
        for (int i = 1; i <= NODES; i++) {
            members.add(new Member(
                    "n" + i, "d" + i, i, "n" + i, 5000, "", 1, MemberState.UP, 0, false));
            disks.add(new Disk("n" + i, "d" + i));
        }
        Assignment assignment = new Assignment(5, "n1", 1, disks, List.of(), false, List.of());
        return new View(
                "c",
                "",
                5,
                NODES,
                100,
                members,
                List.of(new View.AssignedSlots(assignment, SlotSet.ALL)),
                EpochGaps.NONE);
    }

    /** Delivers each node's incoming messages and ends its event loop turn. Returns whether anything was delivered. */
    private boolean exchange() {
        boolean delivered = false;
        for (int i = 0; i < nodes.size(); i++) {
            CoreNode node = nodes.get(i);
            for (int j = 0; j < links.size(); j++) {
                if (links.get(j).hasDataFor(node)) {
                    links.get(j).deliver(node, now);
                    delivered = true;
                }
            }
            node.core().endTurn(now);
        }
        return delivered;
    }

    /** Serves a batch of requests until all have replies. */
    void serve(ByteBuf requests, int count) {
        now += TURN_NANOS;
        replied = 0;
        replies.clear();
        for (Inbound next = decoder.next(requests); next != null; next = decoder.next(requests)) {
            nodes.get(0).core().request(now, CLIENT, ++sequence, (Request) next);
        }
        nodes.get(0).core().endTurn(now);
        while (replied < count) {
            if (!exchange()) {
                throw new IllegalStateException(replied + " of " + count + " replies");
            }
        }
    }

    void replied(Reply reply) {
        if (reply.isError()) {
            throw new IllegalStateException(reply.toString());
        }
        replied++;
    }

    ByteBuf replies() {
        return replies;
    }

    long now() {
        return now;
    }

    long newConnection() {
        return ++lastConnectionId;
    }

    void add(Link link) {
        links.add(link);
    }

    Link link(long connection) {
        for (int i = 0; i < links.size(); i++) {
            if (links.get(i).id == connection) {
                return links.get(i);
            }
        }
        throw new IllegalStateException("there is no connection " + connection);
    }

    CoreNode node(int number) {
        return nodes.get(number - 1);
    }

    @Override
    public void close() {
        stores.forEach(KeyValueStore::close);
    }
}
