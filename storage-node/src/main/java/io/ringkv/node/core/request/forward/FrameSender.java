package io.ringkv.node.core.request.forward;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.config.NodeTiming;
import io.ringkv.node.core.request.retry.BinaryReplies;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.codec.ProtocolException;
import io.ringkv.redis.upgrade.Format2Bridge;

import java.util.LinkedHashMap;
import java.util.Map;

/** The sending side of forwarding: batches the requests of a turn for each primary, and dispatches the replies. */
public final class FrameSender implements Peers.Listener {
    /** The primary executes a frame without yielding to its other connections. */
    private static final int REQUESTS_MAX = 256;

    private static final String LONGEST_TIMEOUT = NodeTiming.REQUEST_NANOS_MAX / 1_000_000 + "ms";

    private final Peers peers;
    private final DurableView views;
    private final Map<String, Channel> channels = new LinkedHashMap<>();

    public FrameSender(Peers peers, DurableView views) {
        this.peers = peers;
        this.views = views;
    }

    /** Sends a request to a peer that is ready: in this turn's frame, or else in a form that all members of the format know. */
    public void send(
            Peer primary,
            Request request,
            Forwarded forwarded,
            int format,
            Peer.ReplyHandler handler) {
        Channel channel = channels.get(primary.id());
        if (channel == null) {
            channel = new Channel(primary);
            channels.put(primary.id(), channel);
        }
        boolean hasCalls = format >= Format2Bridge.FORMAT_OF_CALLS;
        // The primary may extend the timeouts of a frame, so one that the client has set needs the
        // text form.
        boolean hasOwnTimeout = request.has(Option.TIMEOUT);
        if (hasCalls && !hasOwnTimeout && Frames.fits(request)) {
            channel.add(request, forwarded, handler);
            return;
        }
        // The request must not overtake the frame.
        channel.flush();
        Request sent = hasCalls
                ? request
                : Format2Bridge.wrap(
                        request.toBuilder().without(Option.LAST_COMMIT).build());
        if (format >= Formats.LARGE_OPERATIONS
                && !hasOwnTimeout
                && sent.verb().supports(Option.QUEUE_TIMEOUT)) {
            sent = sent.toBuilder()
                    .option(Option.QUEUE_TIMEOUT, LONGEST_TIMEOUT)
                    .build();
        }
        primary.sendRequest(forwarded.addTo(primary.scripts().prepare(sent, format)), handler);
    }

    /** Returns the reply for the client of a request that was sent in this format. */
    public static Reply replyTo(Request request, int format, Reply received) {
        return format >= Format2Bridge.FORMAT_OF_CALLS
                ? received
                : Format2Bridge.unwrap(request, received);
    }

    public void endTurn() {
        channels.values().forEach(Channel::flush);
    }

    /** Takes a frame of replies. A malformed one closes the connection, which leaves the outcome of its requests unknown. */
    public void replies(long now, Peer primary, Push push) {
        Channel channel = channels.get(primary.id());
        byte[] frame = push.block();
        if (channel == null || frame == null || !push.event().equals(Push.FORWARDED_REPLIES)) {
            return;
        }
        primary.markReceived(now);
        ByteBuf in = Unpooled.wrappedBuffer(frame);
        while (in.isReadable()) {
            long id;
            Reply reply;
            try {
                id = in.readLong();
                reply = channel.codec.read(in);
            } catch (ProtocolException
                    | IllegalArgumentException
                    | IndexOutOfBoundsException malformed) {
                peers.drop(now, primary);
                return;
            }
            channel.complete(id, reply);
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
    private final class Channel {
        final PendingHandlers inFlight = new PendingHandlers();
        final BinaryReplies codec = new BinaryReplies();
        private final Peer peer;
        private final ByteBuf frame = Unpooled.buffer();
        private long firstId;

        Channel(Peer peer) {
            this.peer = peer;
        }

        void add(Request request, Forwarded forwarded, Peer.ReplyHandler handler) {
            Frames.writeRequest(request, forwarded, frame);
            inFlight.add(handler);
            if (frame.readableBytes() >= Frames.BYTES_MAX
                    || inFlight.nextId() - firstId == REQUESTS_MAX) {
                flush();
            }
        }

        void flush() {
            long nextId = inFlight.nextId();
            if (firstId == nextId) {
                return;
            }
            Request.Builder forward = Request.builder(Verb.FORWARD)
                    .option(Option.EPOCH, views.epoch())
                    .option(Option.POS, firstId)
                    .value(ByteBufUtil.getBytes(frame));
            if (views.view().format() >= Formats.CONFIRMING_FRAMES && views.isNewestOfNode()) {
                forward.option(Option.MODE, Frames.CONFIRMS);
            }
            peer.sendRequest(forward.build(), new FrameReply(this, firstId, nextId));
            frame.clear();
            firstId = nextId;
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
