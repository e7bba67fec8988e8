package io.ringkv.node.core.cluster.gossip;

import io.ringkv.hashing.Shards;
import io.ringkv.model.actor.NodesOnly;
import io.ringkv.node.core.cluster.coordinator.CatalogSync;
import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.cluster.peer.ReplyOrLoss;
import io.ringkv.node.core.cluster.peer.ViewFetch;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Runs {@link Gossip} over the connections between nodes. {@code GOSSIP} with a block is a gossip message; without a
 * block it queries the table.
 */
public final class GossipLink implements Gossip.Transport, DurableView.Listener, StatsSource {
    /** The limit for one heartbeat. If more nodes are unreachable, this many suffice to show the problem. */
    private static final int SUSPECTS_MAX = 8;

    private static final String PROBE_TIMEOUT = "500ms";

    private final NodeConfig config;
    private final Peers peers;
    private final DurableView views;
    private final ViewFetch fetch;
    private final ClusterClock clock;
    private final Gossip gossip;
    private @Nullable CatalogSync catalog;
    private long now;

    public GossipLink(
            NodeConfig config,
            RandomGenerator random,
            Peers peers,
            DurableView views,
            ViewFetch fetch,
            ClusterClock clock) {
        this.config = config;
        this.peers = peers;
        this.views = views;
        this.fetch = fetch;
        this.clock = clock;
        String address = config.host() + ":" + config.port();
        GossipEntry own = new GossipEntry(config.id(), config.incarnation(), 0, address, List.of());
        gossip = new Gossip(own, config.timing().gossip(), random, this);
        views.listen(this);
    }

    /** Also spreads the users, so that a node that has missed a change needs no coordinator for it. */
    public void spread(CatalogSync own) {
        catalog = own;
    }

    @Override
    public void adopted(long at, View before, View view) {
        gossip.onView(at, view);
        clock.retainMembers(node -> view.member(node) != null);
    }

    public void tick(long at) {
        now = at;
        gossip.tick(at);
    }

    /** @param fromNode whether another node opened the connection */
    public Reply handle(long at, boolean fromNode, Request request) {
        if (request.value() == null) {
            return Reply.ok()
                    .withItems(gossip.items(at).stream()
                            .filter(item -> Shards.indexOf(item.word(0)) == 0)
                            .toList())
                    .with("node", config.node())
                    .with("epoch", views.epoch());
        }
        if (!fromNode) {
            return NodesOnly.refusal(Verb.GOSSIP);
        }
        try {
            return gossip.onMessage(at, GossipMessage.of(request))
                    .reply()
                    .with("clock", clock.localMillis())
                    .with(
                            "users",
                            catalog == null ? 0 : Math.max(0, catalog.catalog().version()));
        } catch (IllegalArgumentException e) {
            return Reply.error(
                    ErrorCode.SYNTAX,
                    "a line of GOSSIP is: n2 start=8123 inc=0 addr=HOST:PORT state=alive; not: "
                            + e.getMessage());
        }
    }

    /** Returns the suspects for a heartbeat. */
    public List<String> suspects() {
        List<String> all = gossip.suspects();
        return all.subList(0, Math.min(all.size(), SUSPECTS_MAX));
    }

    /** Whether some node could reach this one neither directly nor through others. */
    public boolean isSuspected(String node) {
        return gossip.isSuspected(node);
    }

    @Override
    public Reply addStats(Reply stats) {
        return stats.withItem(StatsSource.count("gossip-sent", gossip.sent()))
                .withItem(StatsSource.count("gossip-suspects", gossip.suspected()))
                .withItem(StatsSource.count("gossip-views", fetch.fetched()));
    }

    // Gossip.Transport

    @Override
    public boolean isConnected(String node) {
        Peer peer = peers.get(node);
        return peer != null && peer.ready();
    }

    @Override
    public void send(String node, GossipMessage message) {
        peers.of(node).sendRequest(message.request(), new GossipReplyHandler(node));
    }

    @Override
    public void probe(String helper, String target) {
        Member member = views.view().member(target);
        if (member != null) {
            Request probe = Request.builder(Verb.PROBE)
                    .option(Option.NODE, target)
                    .option(Option.TIMEOUT, PROBE_TIMEOUT)
                    .argument(member.host())
                    .argument(Integer.toString(member.port()))
                    .build();
            peers.of(helper)
                    .sendRequest(probe, new ReplyOrLoss(reply -> onProbeReply(target, reply)));
        }
    }

    /** A helper's error or missing reply says nothing about the target. */
    private void onProbeReply(String target, Reply reply) {
        String reachable = reply.isOk() ? reply.field("reachable") : null;
        if (reachable != null) {
            gossip.probed(now, target, reachable.equals("1"));
        }
    }

    @Override
    public void fetchView(String node, long epoch) {
        if (isConnected(node)) {
            fetch.fetchIfNewer(now, peers.of(node), epoch);
        }
    }

    private final class GossipReplyHandler implements Peer.ReplyHandler {
        private final String node;

        GossipReplyHandler(String node) {
            this.node = node;
        }

        @Override
        public void reply(Reply reply) {
            // The reply arrived after the last tick. With that tick's time, the peer's clock would
            // seem ahead.
            if (!config.isOfThisNode(node)) {
                clock.onNodeClock(
                        peers.of(node).lastReceivedAt(),
                        Shards.nodeOf(node),
                        reply.longField("clock", 0));
            }
            gossip.onReply(now, message(reply));
            if (catalog != null && catalog.isBehind(reply.longField("users", 0))) {
                // If the reply is lost, the next round asks again.
                peers.of(node)
                        .sendRequest(
                                Request.of(Verb.GET_USERS), new ReplyOrLoss(catalog::received));
            }
        }

        /** Returns the peer's message. An error or an unparsable reply still proves that the peer is alive. */
        private GossipMessage message(Reply reply) {
            try {
                if (reply.isOk()) {
                    return GossipMessage.of(reply);
                }
            } catch (IllegalArgumentException e) {
                // The reply may come from a newer version.
            }
            return new GossipMessage(node, 0, List.of());
        }

        @Override
        public void lost() {
            gossip.lost(now, node);
        }
    }
}
