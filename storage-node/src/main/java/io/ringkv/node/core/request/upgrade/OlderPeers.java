package io.ringkv.node.core.request.upgrade;

import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.request.codec.RequestFrame;
import io.ringkv.node.core.request.model.DataRequest;
import io.ringkv.node.core.request.model.Forwarded;
import io.ringkv.node.core.request.model.Route;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.redis.command.Args;

/** Tells the request path what all members of the cluster support, and sends requests in the formats before 5. */
public final class OlderPeers {
    private final DurableView views;

    public OlderPeers(DurableView views) {
        this.views = views;
    }

    public int format() {
        return views.view().format();
    }

    public boolean support(DataRequest request) {
        return format() >= Formats.TYPED_FRAMES
                || support(TextRequests.builderOf(request, format()).build());
    }

    /** A node that has not joined yet holds a request back, unless its names could be too long. */
    public boolean support(Request request) {
        return (Formats.neededBy(request) <= format() || !views.accepting())
                && NameLengths.areAllowed(format(), request);
    }

    public boolean supportTransactions() {
        return format() >= Formats.TRANSACTIONS;
    }

    /** Whether a transaction may wait for its turn beyond its timeout, and pops and tracking follow the order of transactions. */
    public boolean supportOrderedTransactions() {
        return format() >= Formats.ORDERED_TRANSACTIONS;
    }

    public boolean supportReplyCache() {
        return format() >= Formats.REPLY_CACHE;
    }

    public boolean supportPinnedScripts() {
        return format() >= Formats.PINNED_SCRIPTS;
    }

    public boolean supportPerPrimary(Args command) {
        return format()
                >= (command.name().equals("mget")
                        ? Formats.MGET_PER_PRIMARY
                        : Formats.COMMANDS_PER_PRIMARY);
    }

    public boolean supportRegions() {
        return format() >= Formats.REGIONS;
    }

    /**
     * Format 3 has no reply cache, and retries some writes under stored ids (rule K3). An id costs a record, so only the
     * databases of job queues get them.
     */
    public boolean needStoredId(DataRequest request) {
        if (format() != Formats.MESSAGES || request.database() == 0 || request.id() != null) {
            return false;
        }
        boolean hasExactReplay = request.action().isBuffered()
                || request.isPlain() && request.route().equals(Route.in(request.database()));
        return hasExactReplay && request.action().changes();
    }

    /** Whether no frame of the cluster's format can carry the request. */
    public boolean needText(DataRequest request) {
        return format() < Formats.TYPED_FRAMES
                && (format() < Format2Bridge.FORMAT_OF_CALLS || !Format4Frames.canCarry(request));
    }

    public void sendAsText(
            Peer peer, DataRequest request, Forwarded header, Peer.ReplyHandler handler) {
        Request text = NodeOptions.write(request, header, format());
        if (format() >= Format2Bridge.FORMAT_OF_CALLS) {
            peer.sendRequest(text, handler);
        } else {
            peer.sendRequest(Format2Bridge.wrap(text), new Unwrapping(text, handler));
        }
    }

    /** Returns the {@code FORWARD} request for a frame whose requests were added in this format. */
    public static Request forward(RequestFrame frame, int format) {
        return format >= Formats.TYPED_FRAMES
                ? frame.toRequest()
                : Format4Frames.write(frame, format);
    }

    private record Unwrapping(Request request, Peer.ReplyHandler handler)
            implements Peer.ReplyHandler {
        @Override
        public void reply(Reply reply) {
            handler.reply(reply.isError() ? reply : Format2Bridge.unwrap(request, reply));
        }

        @Override
        public void lost() {
            handler.lost();
        }
    }
}
