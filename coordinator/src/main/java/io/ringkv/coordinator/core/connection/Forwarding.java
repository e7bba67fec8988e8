package io.ringkv.coordinator.core.connection;

import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.port.LogGroup;
import io.ringkv.model.actor.Network;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.Coordinator;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Forwards to the leading coordinator the requests that clients send to this one. All requests share one connection,
 * each is sent once, and the leader's reply is relayed. The outcome of a change without a reply is UNKNOWN. If no
 * leader is found, nothing was changed.
 */
public final class Forwarding implements ConnectionOwner {
    private static final int IN_FLIGHT_MAX = 1_000;

    private static final Reply TOO_MANY = Reply.error(
            ErrorCode.OVERLOADED,
            "too many requests wait for the leading coordinator; nothing was changed. Try again soon");
    private static final long TIMEOUT_NANOS = 3_000_000_000L;
    /** Adding a member takes longer, because the new member must first catch up. */
    private static final long MEMBER_CHANGE_TIMEOUT_NANOS = 10_000_000_000L;

    private static final String HELLO_TAG = "hello";

    /** One forwarded request. */
    private static final class ForwardedRequest {
        final Request request;
        final Consumer<Reply> respond;
        final long deadline;
        boolean sent;

        ForwardedRequest(Request request, Consumer<Reply> respond, long deadline) {
            this.request = request;
            this.respond = respond;
            this.deadline = deadline;
        }
    }

    private final Network network;
    private final String secret;
    private final Metadata metadata;
    private final Supplier<LogGroup> group;
    private final Map<String, ForwardedRequest> inFlight = new LinkedHashMap<>();
    private long leaderConnection = -1;
    private boolean handshakeDone;
    private String leaderAddress = "";
    private long tags;

    public Forwarding(Network network, String secret, Metadata metadata, Supplier<LogGroup> group) {
        this.network = network;
        this.secret = secret;
        this.metadata = metadata;
        this.group = group;
    }

    public boolean knowsLeader() {
        return group.get().remoteLeader() != null;
    }

    public void forward(long now, Request request, Consumer<Reply> respond) {
        Coordinator leader = group.get().remoteLeader();
        if (leader == null || inFlight.size() >= IN_FLIGHT_MAX) {
            respond.accept(leader == null ? noLeader() : TOO_MANY);
            return;
        }
        if (!leader.address().equals(leaderAddress)) {
            closeConnection();
        }
        if (leaderConnection < 0) {
            leaderConnection = network.connect(leader.host(), leader.port());
            leaderAddress = leader.address();
        }
        inFlight.put(
                "f" + ++tags, new ForwardedRequest(request, respond, now + timeoutFor(request)));
        sendAll();
    }

    private static long timeoutFor(Request request) {
        return switch (request.verb()) {
            case ADD_COORDINATOR, REMOVE_COORDINATOR -> MEMBER_CHANGE_TIMEOUT_NANOS;
            default -> TIMEOUT_NANOS;
        };
    }

    private static Reply noLeader() {
        return Reply.error(
                ErrorCode.UNAVAILABLE,
                "no leading coordinator is reachable now; nothing was changed. Try again, and start"
                        + " the coordinators that are down");
    }

    private void sendAll() {
        if (!handshakeDone) {
            return;
        }
        inFlight.forEach((tag, forwarded) -> {
            if (!forwarded.sent) {
                forwarded.sent = true;
                network.request(leaderConnection, forwarded.request.withTag(tag));
            }
        });
    }

    @Override
    public boolean owns(long connection) {
        return connection == leaderConnection && leaderConnection >= 0;
    }

    @Override
    public void connected(long connection) {
        network.request(
                leaderConnection,
                CoordinatorHello.with(secret, metadata).tag(HELLO_TAG).build());
    }

    @Override
    public void reply(long connection, Reply reply) {
        if (HELLO_TAG.equals(reply.tag())) {
            if (reply.isOk()) {
                handshakeDone = true;
                sendAll();
            } else {
                closeConnection();
            }
            return;
        }
        ForwardedRequest forwarded = reply.tag() == null ? null : inFlight.remove(reply.tag());
        if (forwarded != null) {
            // The other coordinator is no longer the leader, so it has changed nothing.
            boolean fromLeader = !reply.isError(ErrorCode.NOT_LEADER);
            forwarded.respond.accept(fromLeader ? reply.withTag(null) : noLeader());
        }
    }

    @Override
    public void disconnected(long connection) {
        leaderConnection = -1;
        handshakeDone = false;
        leaderAddress = "";
        List<ForwardedRequest> all = new ArrayList<>(inFlight.values());
        inFlight.clear();
        all.forEach(forwarded -> fail(forwarded, "the connection to it broke"));
    }

    private void closeConnection() {
        if (leaderConnection >= 0) {
            network.close(leaderConnection);
            disconnected(leaderConnection);
        }
    }

    /** Fails the requests that have timed out. Later replies to them are ignored. */
    @Override
    public void tick(long now) {
        if (leaderConnection < 0) {
            return;
        }
        Coordinator leader = group.get().remoteLeader();
        if (leader == null || !leader.address().equals(leaderAddress)) {
            closeConnection();
        }
        for (Map.Entry<String, ForwardedRequest> entry : new ArrayList<>(inFlight.entrySet())) {
            if (entry.getValue().deadline <= now) {
                inFlight.remove(entry.getKey());
                fail(entry.getValue(), "it did not answer in time");
            }
        }
    }

    private static void fail(ForwardedRequest forwarded, String reason) {
        forwarded.respond.accept(
                forwarded.sent && forwarded.request.changes()
                        ? Reply.error(
                                ErrorCode.CONNECTION_LOST,
                                "the change was forwarded to the leading coordinator, and " + reason
                                        + ": it may have been made. Check STATUS, then retry")
                        : noLeader());
    }
}
