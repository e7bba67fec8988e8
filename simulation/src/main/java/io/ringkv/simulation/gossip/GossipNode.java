package io.ringkv.simulation.gossip;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.node.core.cluster.gossip.Gossip;
import io.ringkv.node.core.cluster.gossip.GossipEntry;
import io.ringkv.node.core.cluster.gossip.GossipMessage;
import io.ringkv.node.core.config.GossipSettings;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.codec.ReplyEncoder;
import io.ringkv.protocol.codec.RequestEncoder;
import io.ringkv.protocol.view.View;

import java.util.List;
import java.util.SplittableRandom;

/** One node of a {@link GossipCluster}, with its core, its view, and the number of bytes that it sent. */
final class GossipNode implements Gossip.Transport {
    private static final long PROBE_NANOS = 500_000_000L;

    private final GossipCluster cluster;
    private final String id;
    private final Gossip gossip;
    private final ByteBuf buffer = Unpooled.buffer();
    private View view = View.none();
    private boolean running = true;
    private long bytes;

    GossipNode(GossipCluster cluster, int number, SplittableRandom random) {
        this.cluster = cluster;
        this.id = GossipCluster.id(number);
        GossipEntry own = new GossipEntry(
                id, GossipCluster.incarnation(number), 0, GossipCluster.address(number), List.of());
        gossip = new Gossip(own, GossipSettings.DEFAULT, random, this);
    }

    Gossip gossip() {
        return gossip;
    }

    View view() {
        return view;
    }

    boolean running() {
        return running;
    }

    /** Cuts the machine's power. No other node is notified. */
    void powerCut() {
        running = false;
    }

    long bytes() {
        return bytes;
    }

    void adopt(View newer) {
        if (running && newer.epoch() > view.epoch()) {
            view = newer;
            gossip.onView(cluster.now(), newer);
        }
    }

    void tick() {
        if (running) {
            gossip.tick(cluster.now());
        }
    }

    /** Always true: a connection to a machine without power does not break before gossip suspects that machine. */
    @Override
    public boolean isConnected(String node) {
        return true;
    }

    @Override
    public void send(String node, GossipMessage message) {
        Request request = message.request();
        RequestEncoder.encode(request, buffer);
        countSentBytes();
        GossipNode to = cluster.node(node);
        cluster.later(cluster.delays().oneWay(), () -> to.requested(this, request));
    }

    private void requested(GossipNode from, Request request) {
        if (running) {
            Reply reply =
                    gossip.onMessage(cluster.now(), GossipMessage.of(request)).reply();
            ReplyEncoder.encode(reply, buffer);
            countSentBytes();
            cluster.later(cluster.delays().oneWay(), () -> from.replied(reply));
        }
    }

    private void replied(Reply reply) {
        if (running) {
            gossip.onReply(cluster.now(), GossipMessage.of(reply));
        }
    }

    private void countSentBytes() {
        bytes += buffer.readableBytes();
        buffer.clear();
    }

    @Override
    public void probe(String helper, String target) {
        GossipNode requested = cluster.node(helper);
        GossipNode probed = cluster.node(target);
        TcpDelays delays = cluster.delays();
        cluster.later(delays.oneWay(), () -> {
            if (requested.running) {
                long took = delays.handshake() + delays.oneWay() + delays.oneWay();
                boolean reached = probed.running && took < PROBE_NANOS;
                long resultDelay = (reached ? took : PROBE_NANOS) + delays.oneWay();
                cluster.later(resultDelay, () -> gossip.probed(cluster.now(), target, reached));
            }
        });
    }

    @Override
    public void fetchView(String node, long epoch) {
        TcpDelays delays = cluster.delays();
        GossipNode from = cluster.node(node);
        cluster.later(delays.oneWay() + delays.oneWay(), () -> adopt(from.view));
    }
}
