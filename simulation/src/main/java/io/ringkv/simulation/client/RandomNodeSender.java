package io.ringkv.simulation.client;

import io.ringkv.model.actor.Network;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.actor.ClientActor;
import io.ringkv.simulation.cluster.SimCluster;
import io.ringkv.simulation.world.SimHost;
import io.ringkv.simulation.world.SimNetwork;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Sends requests to random nodes, as a user on telnet would, so that nodes forward them. A write with a request id is
 * retried at other nodes until its outcome is known; the outcome of a write without an id stays unknown. A request may
 * be delivered once more after its reply.
 */
public final class RandomNodeSender implements RequestSender, ClientActor {
    private static final long TIMEOUT_NANOS = 8_000_000_000L;
    private static final int TRIES_MAX = 6;
    private static final long DUPLICATE_DELAY_NANOS_MAX = 5_000_000_000L;
    private static final String DUPLICATE_TAG = "again";
    private static final long SESSION_NANOS = 1_000_000_000L;

    private final SimHost host;
    private final Network network;
    private final List<SimHost> nodes;
    private final SplittableRandom random;
    private final int duplicatePercent;
    private final String name;
    private long lastIdSequence;
    private final Map<Integer, Long> connections = new TreeMap<>();
    private final Set<Long> opened = new TreeSet<>();
    private @Nullable Request current;
    private @Nullable Outcome outcome;
    private long connection;
    private long tries;
    private long retryAt;
    private boolean mayHaveApplied;
    private long tags;
    private String tag = "";

    public RandomNodeSender(
            SimHost host,
            SimNetwork network,
            SimCluster cluster,
            int duplicatePercent,
            SplittableRandom random) {
        this.duplicatePercent = duplicatePercent;
        this.host = host;
        this.network = network.of(host);
        this.nodes = cluster.nodes();
        this.random = random;
        this.name = Integer.toHexString(random.nextInt());
        host.boot(this);
    }

    @Override
    public void submit(Request request, boolean withId, Outcome newOutcome) {
        tries = 0;
        mayHaveApplied = false;
        current =
                withId ? request.toBuilder().option(Option.REQUEST_ID, nextId()).build() : request;
        outcome = newOutcome;
        send(current);
    }

    /** Returns a request id of a session that started at the last full second. */
    private String nextId() {
        long sessionStartMs = host.world().now() / SESSION_NANOS * SESSION_NANOS / 1_000_000;
        return sessionStartMs + "-" + name + "-" + ++lastIdSequence;
    }

    private void send(Request request) {
        tries++;
        retryAt = host.world().now() + TIMEOUT_NANOS;
        int node = random.nextInt(nodes.size());
        SimHost to = nodes.get(node);
        connection = connections.computeIfAbsent(node, n -> network.connect(to.name(), to.port()));
        tag = "t" + ++tags;
        if (opened.contains(connection)) {
            network.request(connection, request.withTag(tag));
        }
    }

    @Override
    public void connected(long now, long newlyOpened) {
        opened.add(newlyOpened);
        Request request = current;
        if (newlyOpened == connection && request != null && !tag.isEmpty()) {
            network.request(connection, request.withTag(tag));
        }
    }

    @Override
    public void reply(long now, long from, Reply reply) {
        if (current == null || !tag.equals(reply.tag())) {
            return;
        }
        boolean conflict = reply.status() == Status.CONFLICT;
        if (reply.status() == Status.ERR) {
            RequestSender.requireValidRequest(reply);
            ErrorClass errorClass = reply.errorClass();
            boolean isUnknown = errorClass == ErrorClass.UNKNOWN || errorClass == null;
            mayHaveApplied |= isUnknown && current.changes();
            retryOrFinish(current);
        } else if (conflict && mayHaveApplied) {
            deliverDuplicate(current);
            finish().unknown();
        } else {
            deliverDuplicate(current);
            finish().replied(reply);
        }
    }

    /**
     * Delivers a late duplicate of a completed request to a random node. The request has an id, so the duplicate must
     * change nothing.
     */
    private void deliverDuplicate(Request request) {
        if (request.has(Option.REQUEST_ID) && random.nextInt(100) < duplicatePercent) {
            host.world().after(1 + random.nextLong(DUPLICATE_DELAY_NANOS_MAX), () -> {
                if (!opened.isEmpty()) {
                    List<Long> all = List.copyOf(opened);
                    network.request(
                            all.get(random.nextInt(all.size())), request.withTag(DUPLICATE_TAG));
                }
            });
        }
    }

    private void retryOrFinish(Request request) {
        boolean retryable = !mayHaveApplied || request.has(Option.REQUEST_ID);
        if (retryable && tries < TRIES_MAX) {
            retryAt = host.world().now() + 20_000_000L + random.nextLong(200_000_000L);
            tag = "";
        } else if (mayHaveApplied) {
            finish().unknown();
        } else {
            finish().failed();
        }
    }

    private Outcome finish() {
        Outcome ended = Objects.requireNonNull(outcome);
        current = null;
        outcome = null;
        return ended;
    }

    @Override
    public void disconnected(long now, long closed) {
        connections.values().removeIf(open -> open == closed);
        boolean wasSent = opened.remove(closed);
        Request request = current;
        if (request != null && closed == connection && !tag.isEmpty()) {
            mayHaveApplied |= wasSent && request.changes();
            retryOrFinish(request);
        }
    }

    @Override
    public void tick(long now) {
        Request request = current;
        if (request == null || host.world().now() < retryAt) {
            return;
        }
        if (tag.isEmpty()) {
            send(request);
        } else {
            mayHaveApplied |= opened.remove(connection) && request.changes();
            network.close(connection);
            connections.values().removeIf(open -> open == connection);
            retryOrFinish(request);
        }
    }
}
