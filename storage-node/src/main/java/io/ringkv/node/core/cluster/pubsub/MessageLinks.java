package io.ringkv.node.core.cluster.pubsub;

import io.ringkv.model.cluster.Majority;
import io.ringkv.model.message.Topic;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.InboundPeer;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.Rule;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.message.Message;
import io.ringkv.protocol.view.Member;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Keeps a {@link MessageStream} to and from each living node, and notices when this node's subscribers may have missed
 * messages (rule P3). A node counts as dead only while this one has no connection to it, and either a coordinator or
 * the gossip of a majority says so.
 */
final class MessageLinks {
    private static final long ACKNOWLEDGEMENT_NANOS = 5_000_000_000L;

    /** A node that was paused suspects the others until it has connected to them again. */
    private static final long RECONNECT_NANOS = 500_000_000L;

    private static final long MINORITY_NANOS = 3_000_000_000L;

    /** Long enough that a node which has died is known as dead before, even on a busy machine. */
    private static final long UNREACHABLE_NANOS = 15_000_000_000L;

    private static final Reply UNKNOWN_STREAM = Reply.error(
            ErrorCode.STALE_EPOCH, "this node does not know the stream; start a new one");

    /** The state of both directions between this node and another. */
    private final class Link implements MessageStream.Reader {
        final Peer peer;

        @Nullable
        MessageStream out;

        /** The incarnation of the peer when it was last connected. */
        long incarnation;

        /** Whether the next stream must tell the peer that it may have missed messages. */
        boolean hasGap;

        /** When this node first noticed that it has no connection to the peer. */
        long disconnectedAt = Long.MAX_VALUE;

        long inIncarnation;
        long inStream;
        long inFrame;

        /** Whether this node still follows that stream. It drops the stream of a peer that counts as dead. */
        boolean hasInbound;

        boolean hasSubscriptions;

        /**
         * The value of {@link #publications} when the peer last asked for a stream. A later frame does not show that the peer
         * still counts this node as living, because a partition may have delayed it.
         */
        long publicationsAtContact;

        Link(Peer peer) {
            this.peer = peer;
        }

        @Override
        public void subscription(Topic topic, int count) {
            table.set(topic, peer.id(), count);
        }

        @Override
        public void complete() {
            hasSubscriptions = true;
        }

        @Override
        public void message(Message message) {
            subscribers.deliver(message, table.matching(message), !config.isOfThisNode(peer.id()));
        }

        /** Returns whether the peer needed invalidations, which this node will no longer create. */
        boolean forgetInbound() {
            boolean hadAny = hasInbound && table.removeMember(peer.id());
            hasInbound = false;
            hasSubscriptions = false;
            return hadAny;
        }
    }

    private final NodeConfig config;
    private final DurableView views;
    private final Peers peers;
    private final Predicate<String> isSuspected;
    private final SubscriptionTable table;
    private final LocalSubscribers subscribers;
    private final Map<String, Link> links = new TreeMap<>();

    /** The links that have an outbound stream, which are those of the living nodes. */
    private List<Link> living = List.of();

    private List<Link> dead = List.of();
    private long lastStreamId;
    private long publications;
    private long majorityAt = Long.MAX_VALUE;
    private boolean isStarted;
    private boolean isCutOff;

    MessageLinks(
            NodeConfig config,
            DurableView views,
            Peers peers,
            Predicate<String> isSuspected,
            SubscriptionTable table,
            LocalSubscribers subscribers) {
        this.config = config;
        this.views = views;
        this.peers = peers;
        this.isSuspected = isSuspected;
        this.table = table;
        this.subscribers = subscribers;
    }

    /** Whether this node knows the subscriptions of all living nodes (rule P1). */
    boolean isReady() {
        for (Link link : living) {
            if (!link.hasSubscriptions) {
                return false;
            }
        }
        return isStarted;
    }

    /** Whether this node has long had no connection to a majority, or to some living node. */
    boolean isCutOff() {
        return isCutOff;
    }

    /** Returns null for a node that counts as dead. */
    @Nullable
    MessageStream to(String node) {
        Link link = links.get(node);
        return link == null ? null : link.out;
    }

    void forEachStream(Consumer<MessageStream> action) {
        living.forEach(link -> action.accept(Objects.requireNonNull(link.out)));
    }

    /** Sends what the streams have collected. Returns their unacknowledged bytes. */
    long flush(long now) {
        long bytes = 0;
        for (Link link : living) {
            MessageStream stream = Objects.requireNonNull(link.out);
            stream.flush(now);
            bytes += stream.bytes();
        }
        return bytes;
    }

    /** Takes a frame from another node. */
    Reply receive(InboundPeer from, Request frame) {
        Link link = link(from.node());
        long stream = frame.longOption(Option.ROUND, 0);
        long number = frame.longOption(Option.POS, 0);
        if (from.incarnation() != link.inIncarnation || stream != link.inStream) {
            if (number != 1 || from.superseded()) {
                return UNKNOWN_STREAM;
            }
            // A peer that has taken this node for dead has accepted subscriptions without telling
            // it.
            boolean wasTakenForDead =
                    frame.has(Option.RESEND) && from.incarnation() == link.inIncarnation;
            if (wasTakenForDead && publications != link.publicationsAtContact) {
                reportGap(from.node());
            }
            if (frame.has(Option.RESEND) || from.incarnation() != link.inIncarnation) {
                link.publicationsAtContact = publications;
            }
            link.forgetInbound();
            link.inIncarnation = from.incarnation();
            link.inStream = stream;
            link.inFrame = 0;
            link.hasInbound = true;
            if (frame.has(Option.GAP)) {
                subscribers.gap("it may have missed messages from " + from.node());
            }
            // The peer may have accepted this node's stream and dropped it again, which only a
            // further frame would show.
            if (frame.has(Option.RESEND) && link.out != null && link.out.hasSent()) {
                link.out.fail();
            }
        } else if (!link.hasInbound) {
            // Starting it again at its first frame would deliver its messages twice.
            return UNKNOWN_STREAM;
        }
        if (number > link.inFrame || !config.rules().isEnabled(Rule.P3)) {
            link.inFrame = number;
            MessageStream.read(frame.requiredValue(), link);
        }
        return Reply.ok();
    }

    private Link link(String node) {
        return links.computeIfAbsent(node, any -> new Link(peers.of(node)));
    }

    /** Starts and ends streams as nodes come and go. */
    void update(long now) {
        if (!views.accepting()) {
            return;
        }
        isStarted = true;
        List<Member> others = views.view().members().stream()
                .filter(member -> !member.id().equals(config.id()))
                .toList();
        // Only nodes count, or one with many shards would be a majority by itself.
        List<Member> upNodes = others.stream()
                .filter(member ->
                        member.isUp() && member.shard() == 0 && !config.isOfThisNode(member.id()))
                .toList();
        long connected =
                upNodes.stream().filter(member -> peers.of(member.id()).ready()).count();
        boolean hasMajority = connected + 1 >= Majority.of(upNodes.size() + 1);
        majorityAt = hasMajority ? now : Math.min(now, majorityAt);
        others.forEach(member -> link(member.id()));
        List<Runnable> completions = new ArrayList<>();
        for (Link link : links.values()) {
            Member member = views.view().member(link.peer.id());
            link.disconnectedAt =
                    link.peer.ready() ? Long.MAX_VALUE : Math.min(now, link.disconnectedAt);
            boolean mayBeDead = hasMajority && link.disconnectedAt < now - RECONNECT_NANOS;
            boolean isLiving = member != null
                    && (link.peer.ready()
                            || member.isUp() && !(mayBeDead && isSuspected.test(member.id())));
            updateLink(now, link, isLiving, completions);
        }
        dead = links.values().stream().filter(link -> link.out == null).toList();
        living = links.values().stream().filter(link -> link.out != null).toList();
        isCutOff = now - majorityAt > MINORITY_NANOS
                || living.stream().anyMatch(link -> link.disconnectedAt < now - UNREACHABLE_NANOS);
        if (isCutOff) {
            subscribers.gap("this node is cut off from other nodes");
        }
        completions.forEach(Runnable::run);
    }

    /** @param completions gets the callbacks, which may use the streams and so must wait until all are updated */
    private void updateLink(long now, Link link, boolean isLiving, List<Runnable> completions) {
        boolean hasRestarted = link.peer.ready()
                && link.incarnation != 0
                && link.incarnation != link.peer.incarnation();
        link.disconnectedAt = isLiving
                ? link.disconnectedAt
                : Math.max(link.disconnectedAt, now - 2 * RECONNECT_NANOS);
        link.incarnation = link.peer.ready() ? link.peer.incarnation() : link.incarnation;
        if (!isLiving || hasRestarted && link.inIncarnation != link.incarnation) {
            link.hasGap |= link.forgetInbound();
        }
        MessageStream old = link.out;
        boolean isLate = old != null && old.oldestAt() < now - ACKNOWLEDGEMENT_NANOS;
        if (old != null && isLiving && !hasRestarted && !isLate && !old.hasFailed()) {
            return;
        }
        // Also a peer that has restarted is told. It has subscribers only if it has taken this node
        // for dead.
        link.hasGap |= hasRestarted && publications > 0 || old != null && old.mayHaveLostMessages();
        link.out = isLiving ? start(now, link) : null;
        for (Delivery delivery : old == null ? List.<Delivery>of() : old.end()) {
            if (link.out != null && !isLate && delivery.isOfSubscription()) {
                link.out.await(delivery);
            }
            // A dead process had no subscribers left, so nothing is lost with it.
            completions.add(() -> delivery.done(
                    !isLiving || hasRestarted || !isLate && delivery.isOfSubscription()));
        }
    }

    private MessageStream start(long now, Link link) {
        MessageStream stream =
                new MessageStream(link.peer, ++lastStreamId, link.hasGap, !link.hasInbound);
        link.hasGap = false;
        table.local()
                .forEach((topic, connections) ->
                        stream.addSubscription(now, topic, connections.size()));
        stream.addComplete(now);
        return stream;
    }

    /** Tells a node by a new stream that it has missed a message. One that counts as dead is told when it returns. */
    void reportGap(String node) {
        Link link = links.get(node);
        if (link == null) {
            return;
        }
        link.hasGap = true;
        if (link.out != null) {
            link.out.fail();
        }
    }

    void reportGapToAll() {
        links.keySet().forEach(this::reportGap);
    }

    /** Records that a message was published without regard to the nodes that count as dead, which may still be alive. */
    void published() {
        publications++;
        dead.forEach(link -> link.hasGap = true);
    }
}
