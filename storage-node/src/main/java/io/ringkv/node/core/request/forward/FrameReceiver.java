package io.ringkv.node.core.request.forward;

import io.ringkv.model.actor.Network;
import io.ringkv.node.core.request.codec.ReplyFrame;
import io.ringkv.node.core.request.codec.RequestFrame;
import io.ringkv.node.core.request.model.Forwarded;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.PermissionCache;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The primary's side of forwarding: unpacks frames, and batches the replies of a turn for each connection. Requests finish
 * independently, so their replies travel as pushes, and one slow slot does not delay the others.
 *
 * <p>A request in a frame has no sequence of its own on the connection. It gets the bitwise complement of its id, which
 * is negative.
 */
public final class FrameReceiver {
    /** Takes the requests of a frame. */
    @FunctionalInterface
    public interface Executor {
        void admit(
                long now, long connection, long sequence, DataRequest request, Forwarded forwarded);
    }

    private static final class Outbox {
        List<ReplyFrame.Entry> replies = new ArrayList<>();
        long bytes;

        /**
         * The sequences of frames that are not acknowledged yet. Their OK is sent with the first replies, which saves a
         * packet.
         */
        final List<Long> frames = new ArrayList<>();
    }

    private final Network network;
    private final PermissionCache permissions;
    private final Map<Long, Outbox> outboxes = new LinkedHashMap<>();

    public FrameReceiver(Network network, PermissionCache permissions) {
        this.permissions = permissions;
        this.network = network;
    }

    /** Takes a {@code FORWARD} request of a peer. Throws IllegalArgumentException or IndexOutOfBoundsException if it is malformed. */
    public void receive(
            long now, long connection, long sequence, Request forward, Executor executor) {
        RequestFrame frame = RequestFrame.of(forward, permissions);
        outboxes.computeIfAbsent(connection, any -> new Outbox()).frames.add(sequence);
        long id = frame.firstId();
        for (RequestFrame.Entry entry : frame.entries()) {
            executor.admit(now, connection, ~id++, entry.request(), entry.header());
        }
    }

    /** Whether a request with this sequence came in a frame. */
    public static boolean isFramed(long sequence) {
        return sequence < 0;
    }

    public void reply(long connection, long sequence, Reply reply) {
        Outbox outbox = outboxes.get(connection);
        if (outbox != null) {
            outbox.replies.add(new ReplyFrame.Entry(~sequence, reply));
            outbox.bytes += ReplyFrame.sizeOf(reply);
            if (outbox.bytes >= RequestFrame.FULL_BYTES) {
                flush(connection, outbox);
            }
        }
    }

    public void disconnected(long connection) {
        outboxes.remove(connection);
    }

    public void endTurn() {
        outboxes.forEach(this::flush);
    }

    private void flush(long connection, Outbox outbox) {
        if (!outbox.replies.isEmpty()) {
            network.push(connection, new ReplyFrame(outbox.replies, outbox.bytes).toPush());
            outbox.replies = new ArrayList<>(outbox.replies.size());
            outbox.bytes = 0;
            outbox.frames.forEach(frame -> network.sendReply(connection, frame, Reply.ok()));
            outbox.frames.clear();
        }
    }
}
