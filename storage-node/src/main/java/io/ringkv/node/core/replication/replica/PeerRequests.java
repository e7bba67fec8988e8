package io.ringkv.node.core.replication.replica;

import io.ringkv.model.actor.Network;
import io.ringkv.model.actor.NodesOnly;
import io.ringkv.node.core.cluster.peer.Handshakes;
import io.ringkv.node.core.cluster.peer.InboundPeer;
import io.ringkv.node.core.request.retry.CacheUpdate;
import io.ringkv.node.core.request.retry.ReplyCache;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

/**
 * Dispatches replication requests from other nodes to their handlers. Such requests from ordinary clients are rejected.
 */
public final class PeerRequests {
    private final Network network;
    private final Handshakes handshakes;
    private final ReplicaStream stream;
    private final ReplicaReports reports;
    private final ReplyCache replyCache;
    private final GroupReplica group;
    private final ChunkRequests chunks;

    public PeerRequests(
            Network network,
            Handshakes handshakes,
            ReplicaStream stream,
            ReplicaReports reports,
            ReplyCache replyCache,
            GroupReplica group,
            ChunkRequests chunks) {
        this.network = network;
        this.handshakes = handshakes;
        this.stream = stream;
        this.reports = reports;
        this.replyCache = replyCache;
        this.group = group;
        this.chunks = chunks;
    }

    public void request(long now, long connection, long sequence, Request request) {
        InboundPeer from = handshakes.inboundPeer(connection);
        if (from == null) {
            network.sendReply(connection, sequence, NodesOnly.refusal(request.verb()));
            return;
        }
        byte[] heldReplies = from.takeHeldReplies();
        switch (request.verb()) {
            case REPLICATE -> stream.replicate(from, sequence, request);
            case SYNC_SLOT -> {
                stream.sync(from, sequence, request);
                if (heldReplies != null) {
                    replyCache.apply(CacheUpdate.decode(heldReplies));
                }
            }
            case SYNC_GROUP -> group.handle(from, sequence, request, stream::replay);
            case CONFIRM -> reports.confirm(now, from, sequence, request);
            case TAKE_OVER -> reports.promise(now, from, sequence, request);
            case DIGEST -> reports.digest(from, sequence, request);
            case REPLY_CACHE -> {
                replyCache.apply(CacheUpdate.decode(request.requiredValue()));
                from.holdReplies(request.requiredValue());
                network.sendReply(connection, sequence, Reply.ok());
            }
            default -> chunks.handle(from, sequence, request);
        }
    }
}
