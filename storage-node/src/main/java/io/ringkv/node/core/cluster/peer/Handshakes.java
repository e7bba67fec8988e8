package io.ringkv.node.core.cluster.peer;

import io.ringkv.model.actor.ClusterSecret;
import io.ringkv.model.actor.Network;
import io.ringkv.model.request.Hello;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Member;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Handles {@code HELLO} on new connections. Clients get the limits and a session. Nodes and coordinators are checked
 * for cluster, address and secret. A node's newest connection supersedes its older ones.
 */
public final class Handshakes {
    private final NodeConfig config;
    private final NodePorts ports;
    private final DurableView views;
    private final Peers peers;
    private final Network network;
    private final Map<Long, InboundPeer> inboundByConnection = new LinkedHashMap<>();
    private final Map<String, InboundPeer> newestByNode = new LinkedHashMap<>();

    private final Set<Long> coordinators = new LinkedHashSet<>();
    private final ClusterClock clock;
    private final CoordinatorRedirect redirect;
    private @Nullable InboundPeer lastChecked;

    public Handshakes(
            NodeConfig config,
            NodePorts ports,
            DurableView views,
            Peers peers,
            ClusterClock clock,
            CoordinatorRedirect redirect) {
        this.peers = peers;
        this.clock = clock;
        this.redirect = redirect;
        this.config = config;
        this.ports = ports;
        this.views = views;
        this.network = ports.network();
    }

    public void disconnected(long connection) {
        lastChecked = null;

        coordinators.remove(connection);
        InboundPeer closed = inboundByConnection.remove(connection);
        if (closed != null) {
            newestByNode.remove(closed.node(), closed);
        }
    }

    /** Returns the node that opened this connection; null before its HELLO. */
    public @Nullable InboundPeer inboundPeer(long connection) {
        return inboundByConnection.get(connection);
    }

    /** Whether this is another node's newest connection. */
    public boolean isCurrentPeer(long connection) {
        return currentPeer(connection) != null;
    }

    /** Like {@link #inboundPeer}, but null unless this is that node's newest connection. */
    public @Nullable InboundPeer currentPeer(long connection) {
        // Each request of a frame asks for the same connection.
        if (lastChecked == null || lastChecked.connection() != connection) {
            lastChecked = inboundPeer(connection);
        }
        return lastChecked == null || lastChecked.superseded() ? null : lastChecked;
    }

    /** Whether a coordinator opened this connection. Coordinators may send {@code PROBE}. */
    public boolean isCoordinator(long connection) {
        return coordinators.contains(connection);
    }

    public void hello(long now, long connection, long sequence, Hello request) {
        if (!request.isFromServer()) {
            network.sendReply(connection, sequence, clientReply(now, connection, request));
            return;
        }
        Reply refusal = refusal(request);
        if (refusal == null && redirect.isForCoordinator(request)) {
            refusal = redirect.redirect();
        }
        if (refusal != null) {
            network.sendReply(connection, sequence, refusal);
            return;
        }
        if (request.node() != null) {
            node(connection, request.node());
        } else {
            coordinators.add(connection);
        }
        network.allowOutOfOrderReplies(connection);
        network.sendReply(
                connection,
                sequence,
                Reply.ok()
                        .with("node", config.id())
                        .with("incarnation", config.incarnation())
                        .with("data-id", config.dataId())
                        .with("format", Formats.CURRENT)
                        .with(MessageLimit.FIELD, config.bounds().messageBytes())
                        .with("epoch", views.epoch()));
    }

    private Reply clientReply(long now, long connection, Hello request) {
        String cluster = request.cluster();
        if (cluster != null && !cluster.equals(views.view().clusterId()) && views.epoch() > 0) {
            return Reply.error(
                    ErrorCode.WRONG_CLUSTER,
                    "this node belongs to cluster " + views.view().clusterId()
                            + "; check the address");
        }
        if (request.outOfOrder()) {
            network.allowOutOfOrderReplies(connection);
        }
        Limits limits = config.bounds().limits();
        return Reply.ok()
                .with("proto", "1")
                .with("node", config.node())
                .with("cluster", views.view().clusterId())
                .with("epoch", views.epoch())
                .with(
                        "session",
                        clock.millis(now) + "-"
                                + Long.toHexString(ports.random().nextLong()))
                .with("session-ms", config.timing().housekeeping().sessionLifeNanos() / 1_000_000)
                .with("line", limits.lineBytesMax())
                .with("key", limits.keyBytesMax())
                .with("value", limits.valueBytesMax())
                .with("string", config.bounds().strings().lengthMax());
    }

    private @Nullable Reply refusal(Hello request) {
        String cluster = request.cluster();
        String ownCluster = views.epoch() > 0 ? views.view().clusterId() : config.clusterId();
        if (cluster != null && !ownCluster.isEmpty() && !cluster.equals(ownCluster)) {
            return Reply.error(
                    ErrorCode.WRONG_CLUSTER, "this node belongs to cluster " + ownCluster);
        }
        String to = request.to();
        if (to != null && !to.equals(config.id()) && !redirect.isForCoordinator(request)) {
            return Reply.error(
                    ErrorCode.WRONG_CLUSTER,
                    "this is node " + config.id() + ", not " + to
                            + "; correct the address in use, or the one that " + to
                            + " advertises");
        }
        Reply refusal = request.refusal(new ClusterSecret(config.secret()), views.durableView());
        return refusal == null ? rejectDuplicateNode(request) : refusal;
    }

    /**
     * Rejects an incarnation of a node while another incarnation still responds at the member's address. Otherwise a
     * copy of the node's data directory, started elsewhere, could cut off the original node. This also holds if the
     * coordinator's directory was copied. A normal restart is rejected only briefly, because the cluster soon learns of
     * it or the earlier incarnation stops responding.
     */
    private @Nullable Reply rejectDuplicateNode(Hello request) {
        Hello.Sender node = request.node();
        Member other =
                node == null ? null : peers.otherIncarnationOf(node.id(), node.incarnation());
        return other == null
                ? null
                : Reply.error(
                        ErrorCode.STARTING,
                        other.id() + " runs at " + other.address()
                                + ", and this is a second process with its id: a copy of its data directory may"
                                + " not join. Stop one of the two; a restart is admitted within"
                                + " seconds");
    }

    private void node(long connection, Hello.Sender node) {
        InboundPeer inboundPeer = new InboundPeer(node.id(), node.incarnation(), connection);
        InboundPeer older = newestByNode.put(inboundPeer.node(), inboundPeer);
        if (older != null) {
            older.supersede();
            network.close(older.connection());
        }
        inboundByConnection.put(connection, inboundPeer);
    }
}
