package io.ringkv.node.core.request.forward;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.node.core.request.retry.Attempt;
import io.ringkv.node.core.request.retry.BinaryReplies;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.actor.Network;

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
        void admit(long now, long connection, long sequence, Request request, Forwarded forwarded);
    }

    private static final class Outbox {
        ByteBuf replies = Unpooled.buffer();

        /**
         * The sequences of frames that are not acknowledged yet. Their OK is sent with the first replies, which saves a
         * packet.
         */
        final List<Long> frames = new ArrayList<>();
    }

    private static final int OPTION_FLAGS = Frames.WANTS_LAST_COMMIT | Frames.IS_PER_PRIMARY;

    private final Network network;
    private final BinaryReplies codec = new BinaryReplies();
    private final Map<Long, Outbox> outboxes = new LinkedHashMap<>();

    public FrameReceiver(Network network) {
        this.network = network;
    }

    /** Takes a {@code FORWARD} request of a peer. Throws IllegalArgumentException or IndexOutOfBoundsException if it is malformed. */
    public void receive(
            long now, long connection, long sequence, Request frame, Executor executor) {
        ByteBuf in = Unpooled.wrappedBuffer(frame.requiredValue());
        if (!in.isReadable()) {
            throw new IllegalArgumentException("the frame is empty");
        }
        outboxes.computeIfAbsent(connection, any -> new Outbox()).frames.add(sequence);
        long epoch = frame.longOption(Option.EPOCH, 0);
        boolean confirms = Frames.CONFIRMS.equals(frame.option(Option.MODE));
        // Consecutive requests mostly have the same header, and then share their options.
        int lastHeader = -1;
        Request options = frame;
        for (long id = frame.longOption(Option.POS, 0) & Long.MAX_VALUE >> 1;
                in.isReadable();
                id++) {
            byte first = in.readByte();
            byte kind = (byte) (first & ~(OPTION_FLAGS | Frames.HAS_ATTEMPT));
            int database = in.readUnsignedByte();
            Forwarded forwarded = new Forwarded(
                    epoch,
                    in.readUnsignedInt() * 1_000_000,
                    (first & Frames.HAS_ATTEMPT) == 0 ? null : Attempt.read(in),
                    confirms);
            int header =
                    database << 8 | (kind == Frames.CALL_RESP3 ? 1 : 0) | (first & OPTION_FLAGS);
            if (header != lastHeader) {
                lastHeader = header;
                options = options(kind, database, first);
            }
            executor.admit(
                    now,
                    connection,
                    ~id,
                    Frames.readRequest(kind, in).withOptionsOf(options),
                    forwarded);
        }
    }

    private static Request options(byte kind, int database, byte flags) {
        Request.Builder options = Request.builder(Verb.CALL);
        if ((flags & Frames.WANTS_LAST_COMMIT) != 0) {
            options.option(Option.LAST_COMMIT);
        }
        if ((flags & Frames.IS_PER_PRIMARY) != 0) {
            options.option(Option.PER_PRIMARY);
        }
        return (kind == Frames.CALL_RESP3 ? options.option(Option.RESP, 3) : options)
                .build()
                .in(database);
    }

    /** Whether a request with this sequence came in a frame. */
    public static boolean isFramed(long sequence) {
        return sequence < 0;
    }

    public void reply(long connection, long sequence, Reply reply) {
        Outbox outbox = outboxes.get(connection);
        if (outbox != null) {
            if (reply.blockBytes() >= Frames.BYTES_MAX) {
                // The buffer would otherwise grow by several copies, and far beyond the reply.
                outbox.replies.capacity(outbox.replies.writerIndex()
                        + (int) reply.blockBytes()
                        + BinaryReplies.HEADER_BYTES);
            }
            codec.write(reply, outbox.replies.writeLong(~sequence));
            if (outbox.replies.readableBytes() >= Frames.BYTES_MAX) {
                flush(connection, outbox);
                // A large value has grown the buffer.
                outbox.replies = Unpooled.buffer();
            }
        }
    }

    public void disconnected(long connection) {
        outboxes.remove(connection);
    }

    public void endTurn() {
        outboxes.forEach(this::flush);
    }

    /** Sends the replies for a connection now, so that a reply in the text protocol cannot overtake them. */
    public void flush(long connection) {
        Outbox outbox = outboxes.get(connection);
        if (outbox != null) {
            flush(connection, outbox);
        }
    }

    private void flush(long connection, Outbox outbox) {
        if (outbox.replies.isReadable()) {
            network.push(
                    connection,
                    Push.of(Push.FORWARDED_REPLIES)
                            .withBlock(ByteBufUtil.getBytes(outbox.replies)));
            outbox.replies.clear();
            outbox.frames.forEach(frame -> network.sendReply(connection, frame, Reply.ok()));
            outbox.frames.clear();
        }
    }
}
