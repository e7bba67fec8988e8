package io.ringkv.runtime;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.protocol.actor.ClientNetwork;
import io.ringkv.runtime.MemberClient.Target;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Sends requests to other servers, on connections that stay open while a console polls. */
final class MemberQueries implements Actor {
    private static final long IDLE_NANOS_MAX = 30_000_000_000L;
    private static final int PENDING_MAX = 256;

    private record Query(Request request, long sentAt, CompletableFuture<Reply> reply) {}

    private static final class Link {
        private final Target target;
        /** By tag, the oldest first. */
        private final Map<String, Query> pending = new LinkedHashMap<>();

        private boolean isReady;
        private long usedAt;

        Link(Target target) {
            this.target = target;
        }

        long timeoutNanos() {
            return (isReady ? target.timeout() : target.handshakeTimeout()).toNanos();
        }
    }

    private final ClientNetwork network;
    private final Function<String, Request> helloForCluster;
    private final Map<Target, Long> connections = new HashMap<>();
    private final Map<Long, Link> links = new HashMap<>();
    private long lastTag;

    MemberQueries(ClientNetwork network, Function<String, Request> helloForCluster) {
        this.helloForCluster = helloForCluster;
        this.network = network;
    }

    /** The reply is an error if the server does not answer in time. */
    void send(long now, Target target, Request request, CompletableFuture<Reply> reply) {
        long connection =
                connections.computeIfAbsent(target, to -> network.connect(to.host(), to.port()));
        Link link = links.computeIfAbsent(connection, absent -> new Link(target));
        if (link.pending.size() == PENDING_MAX) {
            reply.complete(
                    Reply.error(ErrorCode.OVERLOADED, "too many consoles are waiting for it"));
            return;
        }
        String tag = Long.toString(++lastTag);
        Query query = new Query(request.toBuilder().tag(tag).build(), now, reply);
        link.pending.put(tag, query);
        link.usedAt = now;
        if (link.isReady) {
            network.request(connection, query.request);
        }
    }

    @Override
    public void connected(long now, long connection) {
        Link link = links.get(connection);
        if (link != null) {
            network.request(connection, helloForCluster.apply(link.target.cluster()));
        }
    }

    @Override
    public void reply(long now, long connection, Reply reply) {
        Link link = links.get(connection);
        if (link == null) {
            return;
        }
        if (link.isReady) {
            Query query = link.pending.remove(reply.tag());
            if (query != null) {
                query.reply.complete(reply);
            }
        } else if (reply.isError()) {
            drop(connection, reply.text());
        } else {
            link.isReady = true;
            link.pending.values().forEach(query -> network.request(connection, query.request));
        }
    }

    @Override
    public void disconnected(long now, long connection) {
        drop(connection, "it has closed the connection");
    }

    @Override
    public void notConnected(long now, long connection, String reason) {
        drop(connection, reason);
    }

    @Override
    public void tick(long now) {
        List<Long> ended = new ArrayList<>();
        links.forEach((connection, link) -> {
            if (link.pending.isEmpty()
                    ? now - link.usedAt > IDLE_NANOS_MAX
                    : now - link.pending.values().iterator().next().sentAt > link.timeoutNanos()) {
                ended.add(connection);
            }
        });
        ended.forEach(connection -> drop(connection, ClientNetwork.TIMEOUT_REASON));
    }

    private void drop(long connection, String reason) {
        Link link = links.remove(connection);
        if (link != null) {
            connections.remove(link.target);
            network.close(connection);
            ErrorCode code = link.isReady ? ErrorCode.CONNECTION_LOST : ErrorCode.UNAVAILABLE;
            link.pending.values().forEach(query -> query.reply.complete(Reply.error(code, reason)));
        }
    }

    @Override
    public void start(long now) {}

    @Override
    public void request(long now, long connection, long sequence, Request request) {}

    @Override
    public void push(long now, long connection, Push push) {}

    @Override
    public void endTurn(long now) {}
}
