package io.ringkv.node.core.cluster.peer;

import io.ringkv.hashing.Shards;
import io.ringkv.model.actor.Network;
import io.ringkv.model.actor.RepeatedLogFilter;
import io.ringkv.model.memory.Purpose;
import io.ringkv.model.memory.Reservation;
import io.ringkv.model.request.Hello;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.port.Journal;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Keeps one connection open to every other node of the view. It connects, sends HELLO, checks the reply, and closes
 * connections that are silent or too slow. {@link Peer} handles the traffic of a connection.
 */
public final class Peers implements DurableView.Listener, StatsSource {
    /** Is notified when connections open and close. */
    public interface Listener {
        void opened(long now, Peer peer);

        void lost(long now, Peer peer);

        /** Called when a peer starts {@linkplain Peer#isDraining draining}. Its connection stays open. */
        default void fellBehind(long now, Peer peer) {}
    }

    private static final int UNCONNECTED_CHARS_MAX = 4_000;

    /** When the backlogs of all peers exceed the budget, those that are this late and this large get no more records. */
    private static final long LATE_NANOS = 2_000_000_000L;

    private static final long LATE_BYTES = 1 << 20;

    /** By then, the forwarded requests behind a backlog have timed out. */
    private static final long DRAIN_NANOS_MAX = 5_000_000_000L;

    private final NodeConfig config;
    private final Reservation backlogMemory;
    private final SilenceTimeout silence;
    private final HeartbeatTargets heartbeatTargets;
    private final Network network;
    private final DurableView views;
    private final Map<String, Peer> peers = new TreeMap<>();
    private final Map<Long, Peer> byConnection = new LinkedHashMap<>();
    private final Map<String, Long> retryAt = new TreeMap<>();
    private final List<Listener> listeners = new ArrayList<>();
    private final Journal journal;
    private final RepeatedLogFilter logFilter = new RepeatedLogFilter();
    private MessageLimit messageLimit = MessageLimit.NONE;

    public Peers(NodeConfig config, NodePorts ports, DurableView views) {
        this.journal = ports.journal();
        this.backlogMemory = ports.memory().reservation(Purpose.REPLICATION);
        this.config = config;
        this.silence = new SilenceTimeout(config.timing().peerSilenceNanos());
        this.network = ports.network();
        this.heartbeatTargets = new HeartbeatTargets(config);
        this.views = views;
    }

    @Override
    public Reply addStats(Reply stats) {

        return stats.withItem(StatsSource.count("unacknowledged-bytes", backlogMemory.bytes()));
    }

    public void listen(Listener listener) {
        listeners.add(listener);
    }

    public Collection<Peer> all() {
        return peers.values();
    }

    public @Nullable Peer get(String id) {
        return peers.get(id);
    }

    /** Returns the peer and creates it if necessary, because a role may name a node before it is connected. */
    public Peer of(String id) {
        return peers.computeIfAbsent(id, name -> new Peer(network, name, backlogMemory));
    }

    /** Returns null unless the primary is connected. A process that has restarted serves none of its old terms. */
    public @Nullable Peer servingPrimaryOf(Assignment assignment) {
        Peer primary = get(assignment.primary());
        return primary != null
                        && primary.ready()
                        && primary.incarnation() == assignment.primaryIncarnation()
                ? primary
                : null;
    }

    /** Returns the member if another incarnation of it responds at its address; otherwise null. */
    @Nullable
    Member otherIncarnationOf(String id, long incarnation) {
        Member member = views.view().member(id);
        Peer peer = peers.get(id);
        if (member == null || peer == null || member.incarnation() == incarnation) {
            return null;
        }
        return peer.ready() && peer.incarnation() == member.incarnation() ? member : null;
    }

    /**
     * Returns the ids of the members that are UP but unreachable; {@code *} if the list is too long
     * for a line.
     */
    public List<String> unconnected() {
        List<String> ids = new ArrayList<>();
        for (Member member : views.view().members()) {
            boolean isMissing = member.isUp()
                    && !member.id().equals(config.id())
                    && of(member.id()).isUnreachable();
            if (isMissing) {
                ids.add(member.id());
            }
        }
        return String.join(",", ids).length() > UNCONNECTED_CHARS_MAX ? List.of("*") : ids;
    }

    /** Returns the lowest limit of all peers. Any of them may have to take a message, as the client's node or after a failover. */
    public MessageLimit messageLimit() {
        return messageLimit;
    }

    private void updateMessageLimit() {
        messageLimit = peers.values().stream()
                .filter(Peer::ready)
                .map(peer -> new MessageLimit(Shards.nodeOf(peer.id()), peer.messageBytesMax()))
                .min(Comparator.comparingLong(MessageLimit::bytes))
                .orElse(MessageLimit.NONE);
    }

    public long epoch() {
        return views.epoch();
    }

    public @Nullable Peer byConnection(long connection) {
        return byConnection.get(connection);
    }

    @Override
    public void adopted(long now, View before, View view) {
        for (Member member : view.members()) {
            Member old = before.member(member.id());
            boolean moved = old != null && !old.address().equals(member.address());
            boolean restarted = old != null && old.incarnation() != member.incarnation();
            Peer peer = peers.get(member.id());
            if (peer != null
                    && (moved || restarted)
                    && peer.incarnation() != member.incarnation()) {
                drop(now, peer);
            }
            retryAt.remove(member.id());
        }
        connectMissing(now);
        heartbeatTargets.update(view, peers);
    }

    public HeartbeatTargets heartbeatTargets() {
        return heartbeatTargets;
    }

    private void connectMissing(long now) {
        for (Member member : views.view().members()) {
            boolean wanted =
                    !member.id().equals(config.id()) && member.state() != MemberState.REMOVED;
            if (wanted
                    && of(member.id()).connection() < 0
                    && retryAt.getOrDefault(member.id(), 0L) <= now) {
                retryAt.put(member.id(), now + config.timing().reconnectNanos());
                Peer peer = of(member.id());
                peer.connecting(
                        config.isOfThisNode(member.id())
                                ? network.connectInProcess(member.shard())
                                : network.connect(member, views.view()));
                peer.markReceived(now);
                byConnection.put(peer.connection(), peer);
            }
        }
    }

    /** Sends HELLO on a newly opened connection, naming the node that is expected there. */
    public void connected(long connection) {
        Peer peer = byConnection.get(connection);
        if (peer != null) {
            peer.sendOneWay(hello(config, peer.id()).in(views.view().clusterId()).toBuilder()
                    .tag(HELLO_TAG)
                    .build());
        }
    }

    public static final String HELLO_TAG = "h";

    /** Returns the HELLO of this node to another server. */
    public static Hello hello(NodeConfig config, String to) {
        Hello.Sender self = new Hello.Sender(config.id(), config.incarnation(), config.dataId());
        return Hello.ofNode(self, config.secret()).to(to);
    }

    public void onHelloReply(long now, Peer peer, Reply reply) {
        boolean accepted = reply.isOk()
                && peer.id().equals(reply.field("node"))
                && reply.longField("format", Formats.PREVIOUS) >= views.view().format();
        if (!accepted) {
            String reason = peer.id() + " refuses this node: " + reply.text();
            if (reply.isError() && logFilter.shouldLog(now, reason)) {
                journal.event(reason);
            }
            drop(now, peer);
            return;
        }
        String dataId = reply.field("data-id");
        peer.opened(
                now,
                dataId == null ? "" : dataId,
                reply.longField("incarnation", 0),
                reply.longField(MessageLimit.FIELD, Long.MAX_VALUE));
        updateMessageLimit();
        listeners.forEach(listener -> listener.opened(now, peer));
    }

    private void drop(long now, Peer peer, String reason) {
        String event = "reconnecting to " + peer.id() + ", because " + reason;
        if (peer.ready() && logFilter.shouldLog(now, event)) {
            journal.event(event);
        }
        drop(now, peer);
    }

    /** Closes a connection. It is opened again after a pause. */
    public void drop(long now, Peer peer) {
        if (peer.connection() >= 0) {
            network.close(peer.connection());
            disconnected(now, peer.connection());
        }
    }

    public void disconnected(long now, long connection) {
        Peer peer = byConnection.remove(connection);
        if (peer != null) {
            boolean wasReady = peer.ready();
            peer.closed();
            retryAt.put(peer.id(), now + config.timing().reconnectNanos());
            if (wasReady) {
                updateMessageLimit();
                listeners.forEach(listener -> listener.lost(now, peer));
            }
        }
    }

    /** Reconnects, and drops peers that are silent or too slow. */
    public void tick(long now) {
        silence.tick(now);
        for (Peer peer : List.copyOf(peers.values())) {
            peer.roundTrip().tick(now);
            boolean late = peer.measureLag(now) > LATE_NANOS && peer.inFlightBytes() > LATE_BYTES;
            boolean isStalled = peer.measureStall(now) > LATE_NANOS;
            if (late && backlogMemory.mustShrink()) {
                suspendReplication(now, peer, "it lags, and memory is low");
            }
            if (peer.connection() >= 0 && isSilent(peer)) {
                drop(now, peer, "it does not respond");
            } else if (peer.isDraining()
                    && (isStalled || now - peer.drainsSince() > DRAIN_NANOS_MAX)) {
                drop(now, peer, "its replication backlog does not drain");
            }
        }
        connectMissing(now);
    }

    /**
     * Closing the connection would free the backlog sooner. But it would also lose the replies to forwarded requests, which
     * the reply cache cannot keep while memory is low.
     */
    private void suspendReplication(long now, Peer peer, String reason) {
        if (peer.isDraining()) {
            return;
        }
        String event = "suspending replication to " + peer.id() + ", because " + reason;
        if (logFilter.shouldLog(now, event)) {
            journal.event(event);
        }
        peer.startDraining(now);
        listeners.forEach(listener -> listener.fellBehind(now, peer));
    }

    /** On a new connection, a large request would take as long again. A node that is down gets no extra time. */
    private boolean isSilent(Peer peer) {
        Member member = views.view().member(peer.id());
        long transitNanos = member != null && member.isUp() ? peer.transitNanos() : 0;
        return silence.hasExpired(peer.lastReceivedAt() + transitNanos);
    }

    /** Sends the turn's records. A peer whose backlog is full gets no further ones, and catches up later. */
    public void endTurn(long now) {
        List<Peer> tooFarBehind = new ArrayList<>(0);
        for (Peer peer : peers.values()) {
            if (peer.takeOverflow()) {
                suspendReplication(now, peer, "its backlog is full");
            }
            if (peer.inFlightBytes() > config.bounds().peerBacklogBytes()) {
                tooFarBehind.add(peer);
            } else {
                peer.flush();
            }
        }
        tooFarBehind.forEach(peer -> drop(now, peer, "its replication backlog is full"));
    }
}
