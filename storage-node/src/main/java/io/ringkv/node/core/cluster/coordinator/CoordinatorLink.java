package io.ringkv.node.core.cluster.coordinator;

import io.ringkv.model.actor.Network;
import io.ringkv.model.actor.RepeatedLogFilter;
import io.ringkv.model.request.NodeRegistration;
import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.cluster.peer.CoordinatorRedirect;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.cluster.peer.SilenceTimeout;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.RefusedByCluster;
import io.ringkv.node.core.storage.transfer.MoveThrottle;
import io.ringkv.node.port.Journal;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.legacy.OldFormats;
import io.ringkv.protocol.view.Address;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.ViewCodec;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The connection to the leading coordinator. It registers this incarnation, receives views, sends heartbeats, and
 * reports active terms until they are acknowledged. Without a coordinator it keeps retrying, and reads and writes
 * continue.
 */
public final class CoordinatorLink {
    /** Receives the reply to a request. It is not called if the connection breaks first. */
    public interface ReplyCallback {
        void onReply(long now, Reply reply);
    }

    private static final long ELECTION_NANOS = 2_000_000_000L;

    private final NodeConfig config;
    private final SilenceTimeout silence;
    private final Network network;
    private final DurableView views;
    private final HeartbeatContent heartbeatContent;
    private final ClusterClock clock;
    private final MoveThrottle throttle;
    private final Journal journal;
    private final RepeatedLogFilter logFilter = new RepeatedLogFilter();
    private String lastProblem = "";
    private long connection = -1;
    private boolean registered;
    private long retryAt;
    private long electionEndsAt = Long.MIN_VALUE;
    private long lastReceivedAt;
    private long lastHeartbeat;
    private final ViewFeed feed;
    private final CoordinatorAddresses addresses;
    private final ActiveReport active = new ActiveReport();
    private final Map<String, ReplyCallback> callbacks = new LinkedHashMap<>();
    private long nextTag;
    private Consumer<Boolean> whenAdmitted = suspect -> {};
    private Runnable whenRegistered = () -> {};
    private boolean admitted;
    private boolean unregistered;
    private LongConsumer onCatalogVersion = version -> {};

    public CoordinatorLink(
            NodeConfig config,
            Network network,
            DurableView views,
            HeartbeatContent heartbeatContent,
            ClusterClock clock,
            MoveThrottle throttle,
            Journal journal) {
        this.config = config;
        this.silence = new SilenceTimeout(config.timing().peerSilenceNanos());
        this.network = network;
        this.views = views;
        this.heartbeatContent = heartbeatContent;
        this.clock = clock;
        this.throttle = throttle;
        this.journal = journal;
        this.feed = new ViewFeed(config.id(), views);
        this.addresses = new CoordinatorAddresses(config.coordinators(), views::durableView);
    }

    /** Logs why this node is not in its cluster. A lasting reason is logged once, even if it alternates with others. */
    private void logProblem(long now, String reason) {
        lastProblem = reason;
        if (logFilter.shouldLog(now, reason)) {
            journal.event(reason);
        }
    }

    public boolean owns(long someConnection) {
        return connection == someConnection && connection >= 0;
    }

    public boolean registered() {
        return registered;
    }

    /** Returns all known addresses: the configured ones, which may belong to storage nodes, and those in the view. */
    public List<Address> all() {
        return addresses.all();
    }

    /** Returns a coordinator, the leader if it is known; null if none is known. */
    public @Nullable Address knownCoordinator() {
        return addresses.forRedirect(registered);
    }

    /** Returns the human-readable reason why this node is not registered. */
    public String unregisteredReason() {
        return lastProblem.isEmpty() ? "this node is about to register again" : lastProblem;
    }

    /**
     * Sets the callback that runs first on each successful registration. Its argument is whether the coordinator
     * considers this store suspect (it may have lost recent writes).
     */
    public void whenAdmitted(Consumer<Boolean> action) {
        whenAdmitted = action;
    }

    /** Sets the callback that runs last on each successful registration. */
    public void whenRegistered(Runnable action) {
        whenRegistered = action;
    }

    /**
     * Sets the callback that receives the coordinator's version of the user list.
     *
     * @param enforced returns the version that this node enforces
     */
    public void trackCatalogVersion(LongConsumer onVersion, LongSupplier enforced) {
        onCatalogVersion = onVersion;
        heartbeatContent.reportCatalogVersion(enforced);
    }

    /** Makes the next tick send a heartbeat. */
    void reportSoon() {
        lastHeartbeat = Long.MIN_VALUE / 2;
    }

    /**
     * Reports that a slot's term is active. The coordinators then use it as the base of later term recoveries (rule
     * T3).
     */
    public void active(int slot, long term) {
        active.add(slot, term);
    }

    public void connected(long now) {
        lastReceivedAt = now;
        feed.reset();
        network.request(
                connection,
                Peers.hello(config, CoordinatorRedirect.ANY_COORDINATOR).toBuilder()
                        .tag(Peers.HELLO_TAG)
                        .build());
        if (!OldFormats.isTooOld(views.durableView())) {
            register();
        }
    }

    /** An old coordinator would record the registration, although this node cannot serve in its cluster. */
    private void registerUnlessTooOld(long now, Reply hello) {
        if (hello.longField("format", 0) >= Formats.CURRENT) {
            register();
        } else {
            logProblem(
                    now,
                    "not registered: the data is too old for a rolling upgrade, and the coordinator runs an older release. "
                            + OldFormats.ADVICE);
            drop(now);
        }
    }

    private void register() {
        if (admitted || config.startedSince().isEmpty()) {
            register(config.previous());
        } else {
            send(Request.builder(Verb.GET_VIEW), this::registerAfterUnrecordedStart);
        }
    }

    /**
     * A process that is killed just after its registration has not recorded it, and its disk is no old copy for that.
     * But it has not recorded either that the cluster has found its disk to be one.
     */
    private void registerAfterUnrecordedStart(long now, Reply reply) {
        byte[] block = reply.block();
        if (block == null) {
            onRefusal(now, reply);
            return;
        }
        Member known = ViewCodec.decode(block).member(config.id());
        register(
                known != null
                                && !known.suspect()
                                && config.startedSince().contains(known.incarnation())
                        ? known.incarnation()
                        : config.previous());
    }

    private void register(long previous) {
        send(registration(previous).toBuilder(), this::onRegistrationReply);
        send(Request.builder(Verb.SUBSCRIBE_VIEW), this::onViewReply);
    }

    /** Sends a request over the current connection. */
    public void send(Request.Builder request, ReplyCallback onReply) {
        String tag = "q" + nextTag++;
        callbacks.put(tag, onReply);
        network.request(connection, request.tag(tag).build());
    }

    /** Returns a request builder with this node's id. */
    public Request.Builder fromThisNode(Verb verb) {
        return Request.builder(verb).argument(config.id());
    }

    /** Returns a request builder with this node's id and incarnation. */
    public Request.Builder fromThisIncarnation(Verb verb) {
        return fromThisNode(verb).option(Option.INCARNATION, config.incarnation());
    }

    private NodeRegistration registration(long previous) {
        NodeRegistration.Directory directory = new NodeRegistration.Directory(
                config.dataId(),
                views.clusterId().isEmpty() ? null : views.clusterId(),
                Math.max(config.savedEpoch(), views.epoch()),
                previous,
                config.health().wireName());
        return new NodeRegistration(
                config.id(),
                config.incarnation(),
                config.host(),
                config.port(),
                config.zone(),
                config.weight(),
                directory);
    }

    public void reply(long now, Reply reply) {
        lastReceivedAt = now;
        addresses.responded();
        if (reply.isError(ErrorCode.NOT_LEADER)) {
            followRedirect(now, reply);
            return;
        }
        ReplyCallback onReply = reply.tag() == null ? null : callbacks.remove(reply.tag());
        if (onReply != null) {
            onReply.onReply(now, reply);
        } else if (isFatal(reply)) {
            handleRejection(now, reply.text());
        } else if (Peers.HELLO_TAG.equals(reply.tag())
                && reply.isOk()
                && OldFormats.isTooOld(views.durableView())) {
            registerUnlessTooOld(now, reply);
        }
    }

    private void onRegistrationReply(long now, Reply reply) {
        if (!reply.isOk()) {
            onRefusal(now, reply);
            return;
        }
        clock.onCoordinatorClock(now, reply.longField("clock", 0));
        registered = true;
        admitted = true;
        addresses.leaderFound();
        lastProblem = "";
        logFilter.reset();
        journal.event("registered with a coordinator as " + config.id());
        whenAdmitted.accept("doubtful".equals(reply.field("store")));
        views.registered(reply.longField("epoch", 0));
        lastHeartbeat = 0;
        whenRegistered.run();
    }

    private void onRefusal(long now, Reply reply) {
        if (isFatal(reply)) {
            handleRejection(now, reply.text());
        } else {
            logProblem(now, "not registered: " + reply.text());
            drop(now);
        }
    }

    private void onHeartbeatReply(long now, Reply reply) {
        clock.onCoordinatorClock(now, reply.longField("clock", 0));

        if (!reply.isOk()) {
            drop(now);
            return;
        }
        throttle.onHeartbeatReply(reply);
        onCatalogVersion.accept(reply.longField("users", 0));
        if (views.needsEpoch(reply.longField("epoch", 0))) {
            send(Request.builder(Verb.GET_VIEW), this::onViewReply);
        }
    }

    private static boolean isFatal(Reply reply) {
        ErrorClass errorClass = reply.errorClass();
        return errorClass == ErrorClass.FATAL || errorClass == ErrorClass.AUTH;
    }

    /**
     * Exits the process with the reason if this incarnation has not taken part in the cluster yet. Later, the fault is
     * the coordinator's, which may have lost its disk, and that must not stop a serving cluster.
     */
    private void handleRejection(long now, String reason) {
        if (!views.accepting()) {
            throw new RefusedByCluster(reason);
        }
        logProblem(now, "reads and writes continue without this coordinator: " + reason);
        drop(now);
    }

    public void push(long now, Push push) {
        lastReceivedAt = now;
        if (push.event().equals(Push.USERS)) {
            onCatalogVersion.accept(push.longField("users", 0));
        } else if (feed.isNextDelta(push)) {
            handleRejectionIfAny(now, feed.applyDelta(push));
        } else {
            send(Request.builder(Verb.GET_VIEW), this::onViewReply);
        }
    }

    private void onViewReply(long now, Reply reply) {
        handleRejectionIfAny(now, feed.applyFull(reply.block()));
    }

    private void handleRejectionIfAny(long now, @Nullable String reason) {
        if (reason != null) {
            handleRejection(now, reason);
        } else if (feed.isTooOld()) {
            logProblem(
                    now,
                    "not registered: the cluster is too old for a rolling upgrade. "
                            + OldFormats.ADVICE);
            drop(now);
        }
    }

    public void disconnected(long now) {
        addresses.failed();
        if (addresses.allUnresponsive()) {
            logProblem(
                    now,
                    "no coordinator answers at " + addresses.all()
                            + (views.view().isNone()
                                    ? "; start one of them"
                                    : "; reads and writes continue, but joins and failovers must wait"));
        }
        forgetConnection(nextAttemptAt(now));
    }

    /** A failover may be waiting for this node to find the new leader, so it tries in every tick during an election. */
    private long nextAttemptAt(long now) {
        if (registered && views.view().coordinators().size() > 1) {
            electionEndsAt = now + ELECTION_NANOS;
        }
        return now < electionEndsAt ? now + 1 : now + config.timing().reconnectNanos();
    }

    private void forgetConnection(long nextTryAt) {
        connection = -1;
        registered = false;
        active.disconnected();
        callbacks.clear();
        retryAt = nextTryAt;
    }

    /**
     * Disconnects from a coordinator that is not the leader, and connects to the one that it names or to the next one.
     */
    private void followRedirect(long now, Reply reply) {
        boolean atOnce = addresses.followRedirection(reply);
        if (!atOnce) {
            logProblem(now, "not registered yet: " + addresses.describeRedirection(reply));
        }
        long oldConnection = connection;
        forgetConnection(atOnce ? now : nextAttemptAt(now));
        network.close(oldConnection);
        connect(now);
    }

    private void drop(long now) {
        long dropped = connection;
        disconnected(now);
        network.close(dropped);
    }

    public void tick(long now) {
        silence.tick(now);
        if (connection < 0) {
            connect(now);
        } else if (silence.hasExpired(lastReceivedAt)) {
            drop(now);
        } else if (registered
                && !unregistered
                && (now - lastHeartbeat >= config.timing().heartbeatNanos()
                        || heartbeatContent.hasUnreportedFirstWrite())) {
            heartbeat(now);
        }
        reportActive();
    }

    /** Notifies the coordinator at once that this node is shutting down and must not be given more slots. */
    public void leave(long now) {
        heartbeatContent.reportLeaving();
        if (registered) {
            heartbeat(now);
        }
    }

    /**
     * Unregisters this node, so that the cluster does not wait for it. No heartbeat may follow, because it would mark
     * the node UP again.
     */
    public void unregister(ReplyCallback onReply) {
        unregistered = true;
        send(fromThisIncarnation(Verb.UNREGISTER_NODE), onReply);
    }

    private void connect(long now) {
        Address to = now >= retryAt ? addresses.next() : null;
        if (to != null) {
            lastReceivedAt = now;
            connection = network.connect(to.host(), to.port());
        }
    }

    private void heartbeat(long now) {
        lastHeartbeat = now;
        send(heartbeatContent.next(), this::onHeartbeatReply);
    }

    /** Reports the terms that became active since the last report. */
    public void reportActive() {
        byte[] terms = registered ? active.takeDue() : null;
        if (terms != null) {
            send(Request.builder(Verb.ACTIVE).value(terms), (now, reply) -> active.onReply(reply));
        }
    }
}
