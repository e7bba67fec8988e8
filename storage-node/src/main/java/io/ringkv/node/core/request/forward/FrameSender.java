package io.ringkv.node.core.request.forward;

import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.request.codec.ReplyFrame;
import io.ringkv.node.core.request.codec.RequestFrame;
import io.ringkv.node.core.request.model.Forwarded;
import io.ringkv.node.core.request.retry.BinaryReplies;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.BatchAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.ScriptAction;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The sending side of forwarding: batches the requests of a turn for each primary, and dispatches the replies. */
public final class FrameSender implements Peers.Listener {
    /** The primary executes a frame without yielding to its other connections. */
    private static final int REQUESTS_MAX = 256;

    /** A script or a batch is more likely to use its whole time slice, so it counts as this many requests. */
    private static final int LONG_REQUEST_WEIGHT = 32;

    private final Peers peers;
    private final Map<String, Channel> channels = new LinkedHashMap<>();

    public FrameSender(Peers peers) {
        this.peers = peers;
    }

    /** Sends a request to a peer that is ready. Other messages to that peer may overtake it, until the next {@link #flush}. */
    public void send(
            Peer primary, DataRequest request, Forwarded header, Peer.ReplyHandler handler) {
        Channel channel = channels.get(primary.id());
        if (channel == null) {
            channel = new Channel(primary);
            channels.put(primary.id(), channel);
        }
        DataRequest sent =
                request.action().hasScript() ? channel.withoutPinnedSources(request) : request;
        channel.add(sent, header, handler);
    }

    public void flush() {
        channels.values().forEach(Channel::flush);
    }

    /** Takes a frame of replies. A malformed one closes the connection, which leaves the outcome of its requests unknown. */
    public void replies(long now, Peer primary, Push push) {
        Channel channel = channels.get(primary.id());
        if (channel == null || !push.event().equals(Push.FORWARDED_REPLIES)) {
            return;
        }
        primary.markReceived(now);
        ReplyFrame frame = ReplyFrame.of(push, channel.codec);
        if (frame == null) {
            peers.drop(now, primary);
            return;
        }
        for (ReplyFrame.Entry entry : frame.entries()) {
            channel.complete(entry.id(), entry.reply());
        }
    }

    @Override
    public void opened(long now, Peer peer) {
        // The channel is created by its first request.
    }

    @Override
    public void lost(long now, Peer peer) {
        Channel channel = channels.remove(peer.id());
        if (channel != null) {
            channel.inFlight.loseAll();
        }
    }

    /** The forwarded requests on the current connection to one peer. */
    private static final class Channel {
        final PendingHandlers inFlight = new PendingHandlers();
        final BinaryReplies codec = new BinaryReplies();
        private final Peer peer;
        private final PeerScripts scripts;

        // The next frame
        private List<RequestFrame.Entry> entries = new ArrayList<>();
        private long epoch = -1;

        private long bytes;
        private int weight;

        Channel(Peer peer) {
            this.peer = peer;
            this.scripts = new PeerScripts(peer);
        }

        DataRequest withoutPinnedSources(DataRequest request) {
            if (scripts.isFull()) {
                flush();
                scripts.releaseAll();
            }
            return request.with(scripts.prepare(request.action()));
        }

        void add(DataRequest request, Forwarded header, Peer.ReplyHandler handler) {
            if (header.epoch() != epoch) {
                flush();
                epoch = header.epoch();
            }
            Action action = request.action();
            long size = RequestFrame.sizeOf(action);
            entries.add(new RequestFrame.Entry(request, header));
            inFlight.add(peer.allowForTransit(size, action.keyCount(), handler));
            bytes += size;
            weight += action instanceof ScriptAction || action instanceof BatchAction
                    ? LONG_REQUEST_WEIGHT
                    : Math.max(request.commandCount(), header.terms().length);
            if (bytes >= RequestFrame.FULL_BYTES || weight >= REQUESTS_MAX) {
                flush();
            }
        }

        void flush() {
            if (entries.isEmpty()) {
                return;
            }
            long firstId = inFlight.nextId() - entries.size();
            peer.sendRequest(
                    new RequestFrame(firstId, entries, bytes).toRequest(),
                    new FrameReply(this, firstId, inFlight.nextId()));
            entries = new ArrayList<>(entries.size());
            bytes = 0;
            weight = 0;
        }

        void complete(long id, Reply reply) {
            Peer.ReplyHandler handler = inFlight.remove(id);
            if (handler != null) {
                handler.reply(reply);
            }
        }
    }

    /** Handles the reply to a frame itself. An error means that none of its requests was executed. */
    private record FrameReply(Channel channel, long firstId, long endId)
            implements Peer.ReplyHandler {
        @Override
        public void reply(Reply reply) {
            for (long id = firstId; reply.isError() && id < endId; id++) {
                channel.complete(id, reply);
            }
        }

        @Override
        public void lost() {
            // FrameSender.lost notifies the handlers of the requests.
        }
    }
}
