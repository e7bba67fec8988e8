package io.ringkv.client.core;

import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.actor.ClientNetwork;
import io.ringkv.protocol.view.Address;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * All connections of a client. They are opened on demand. When a connection breaks, its calls are returned to the
 * listener, which learns whether each had been sent, and decides where it goes next.
 */
final class Links {
    /** Receives the calls that a connection could not finish. */
    interface Listener {
        /** The request was not sent, so no server has seen it. */
        void notSent(long now, Call call);

        /** The server at this address has the wrong role (node or coordinator) for this call. */
        void wrongRole(long now, Call call);

        /** The request was sent, but no reply will come. */
        void lost(long now, Call call, Address address);

        /** The connection failed. All its calls have already been returned. */
        void failed(long now);

        /** The server rejected the client's login. */
        void refused(long now, Call call, Reply why);

        /** A server reported its epoch. */
        void epochReported(long epoch, Address from);
    }

    private static final String HELLO_TAG = "hello";
    private static final String AUTH_TAG = "auth";
    private static final long LOGIN_TIMEOUT_NANOS = 5_000_000_000L;
    private static final long RETRY_INITIAL_NANOS = 50_000_000L;
    private static final long RETRY_MAX_NANOS = 2_000_000_000L;

    private final ClientSettings settings;
    private final ClientNetwork network;
    private final Backoff backoff;
    private final Listener listener;
    private final Map<Address, Link> links = new TreeMap<>();
    private final Map<Long, Link> byConnection = new TreeMap<>();
    private final Session session = new Session();
    private String clusterId = "";
    private long epoch;
    private String cachedClusterId = "";
    private List<Address> cachedServers = List.of();
    private long lastTag;

    Links(
            ClientSettings settings,
            ClientNetwork network,
            RandomGenerator random,
            Listener listener) {
        this.settings = settings;
        this.network = network;
        this.backoff = new Backoff(random, RETRY_INITIAL_NANOS, RETRY_MAX_NANOS);
        this.listener = listener;
    }

    /** Sets the cluster: servers of another cluster are refused from now on, and requests carry this epoch. */
    void cluster(String id, long newEpoch) {
        clusterId = id;
        epoch = newEpoch;
    }

    /**
     * Adds cached servers, which must belong to the given cluster until the client has its own view. The seeds are
     * exempt, because they may have started a new cluster.
     */
    void addCachedServers(String cluster, List<Address> servers) {
        cachedClusterId = cluster;
        cachedServers = List.copyOf(servers);
    }

    Link at(Address address) {
        return links.computeIfAbsent(address, Link::new);
    }

    /** Whether a request could be sent to this address now. */
    boolean usable(Address address, long now) {
        Link link = links.get(address);
        return link == null || link.state != Link.State.CLOSED || link.retryAt <= now;
    }

    /**
     * Whether the address has not failed since its last success. An unhealthy address is reconnected in the background,
     * while others serve.
     */
    boolean healthy(Address address) {
        Link link = links.get(address);
        return link == null || link.failures == 0;
    }

    boolean isOpen(Address address) {
        Link link = links.get(address);
        return link != null && link.state == Link.State.READY;
    }

    Link.Role role(Address address) {
        Link link = links.get(address);
        return link == null ? Link.Role.UNKNOWN : link.role;
    }

    void send(long now, Call call, Address address) {
        Link link = at(address);
        link.add(call);
        open(now, link);
        sendQueued(now, link);
    }

    /** Opens the connection, unless it is open, connecting, or backing off. */
    void open(long now, Link link) {
        if (link.state == Link.State.CLOSED && link.retryAt <= now) {
            link.state = Link.State.CONNECTING;
            link.connectDeadline = now + settings.connectTimeoutNanos();
            link.connection =
                    network.connect(link.address().host(), link.address().port());
            byConnection.put(link.connection, link);
        }
    }

    void connected(long now, long connection) {
        Link link = byConnection.get(connection);
        if (link == null) {
            return;
        }
        link.state = Link.State.HANDSHAKING;
        Request login = settings.login();
        if (login != null) {
            // The first login on a server is deliberately slow (password hashing).
            link.connectDeadline = now + LOGIN_TIMEOUT_NANOS;
            network.request(connection, login.withTag(AUTH_TAG));
        }
        network.request(connection, hello(link.address()));
    }

    private Request hello(Address to) {
        String cluster = clusterId.isEmpty()
                        && cachedServers.contains(to)
                        && !settings.seeds().contains(to)
                ? cachedClusterId
                : clusterId;
        Request.Builder hello = Request.builder(Verb.HELLO)
                .tag(HELLO_TAG)
                .option(Option.OOO)
                .option(Option.CLIENT, settings.name());
        if (!cluster.isEmpty()) {
            hello.option(Option.CLUSTER, cluster);
        }
        return hello.argument("1").build();
    }

    /** Handles a reply, and returns its call; null if it belongs to no pending call. */
    @Nullable
    Call reply(long now, long connection, Reply reply) {
        Link link = byConnection.get(connection);
        if (link == null) {
            return null;
        }
        link.lastReceivedAt = now;
        if (AUTH_TAG.equals(reply.tag())) {
            if (reply.isError()) {
                refused(now, link, reply);
            }
            return null;
        }
        if (link.state == Link.State.HANDSHAKING
                && HELLO_TAG.equals(reply.tag())
                && !reply.isError()) {
            onHelloReply(now, link, reply);
            return null;
        }
        if (link.state != Link.State.READY || reply.tag() == null) {
            fail(now, link, reply.isError() ? reply.text() : "it does not speak this protocol");
            return null;
        }
        if (HELLO_TAG.equals(reply.tag())) {
            session.adopt(now, reply);
            return null;
        }
        return link.takeByTag(reply.tag());
    }

    /**
     * Handles a rejected login. Other servers would reject it too, so the queued calls fail, unless the server was only
     * BUSY.
     */
    private void refused(long now, Link link, Reply why) {
        List<Call> queued = why.errorClass() == ErrorClass.BUSY ? List.of() : link.takeQueue();
        fail(now, link, why.text());
        queued.forEach(call -> listener.refused(now, call, why));
    }

    private void onHelloReply(long now, Link link, Reply reply) {
        link.state = Link.State.READY;
        link.connectDeadline = Long.MAX_VALUE;
        link.failures = 0;
        link.role =
                "coordinator".equals(reply.field("role")) ? Link.Role.COORDINATOR : Link.Role.NODE;
        link.node = reply.field("node");
        session.adopt(now, reply);
        listener.epochReported(reply.longField("epoch", 0), link.address());
        sendQueued(now, link);
    }

    /** Sends queued requests until the pipeline is full. */
    void sendQueued(long now, Link link) {
        while (link.canSend(settings.pipelineMax())) {
            Call call = link.next();
            if (link.role == call.route().roleThatCannotServe()) {
                listener.wrongRole(now, call);
                continue;
            }
            if (call.needsId()) {
                session.assignRequestId(now, call);
            }
            String tag = "r" + Long.toString(++lastTag, Character.MAX_RADIX);
            link.sent(tag, call);
            network.request(link.connection, call.nextAttempt(now, tag, epoch));
        }
    }

    /** Releases the call's request id in the session. The call has its outcome, or is about to. */
    void ended(Call call) {
        session.ended(call.number(), !call.mayBeApplied());
    }

    void disconnected(long now, long connection) {
        Link link = byConnection.get(connection);
        if (link != null) {
            boolean open = link.state == Link.State.READY;
            fail(now, link, open ? "the connection broke" : "it closes new connections");
        }
    }

    void notConnected(long now, long connection, String why) {
        Link link = byConnection.get(connection);
        if (link != null) {
            fail(now, link, why);
        }
    }

    void tick(long now) {
        for (Link link : new ArrayList<>(links.values())) {
            if (link.connectDeadline <= now) {
                fail(now, link, ClientNetwork.TIMEOUT_REASON);
            }
        }
        if (session.claimRenewal(now)) {
            renewSession();
        }
    }

    /** Requests a new session from any connected node. */
    private void renewSession() {
        for (Link link : links.values()) {
            if (link.state == Link.State.READY && link.role == Link.Role.NODE) {
                network.request(link.connection, hello(link.address()));
                return;
            }
        }
    }

    /** Closes a connection, and returns its calls to the listener. */
    void fail(long now, Link link, String problem) {
        byConnection.remove(link.connection);
        network.close(link.connection);
        link.state = Link.State.CLOSED;
        link.connectDeadline = Long.MAX_VALUE;
        link.failures++;
        link.retryAt = now + backoff.nanos(link.failures);
        link.lastError = problem;
        List<Call> queued = link.takeQueue();
        List<Call> sent = link.takeSent();
        sent.forEach(call -> listener.lost(now, call, link.address()));
        queued.forEach(call -> listener.notSent(now, call));
        listener.failed(now);
    }

    void close() {
        byConnection.keySet().forEach(network::close);
        byConnection.clear();
    }
}
