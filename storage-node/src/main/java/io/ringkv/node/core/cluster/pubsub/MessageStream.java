package io.ringkv.node.core.cluster.pubsub;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.ringkv.model.message.Topic;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.WireFields;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.message.Message;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/**
 * What this node sends to one other node: first all its subscriptions, then their changes and the messages, in order.
 * Frames are numbered and kept until they are acknowledged, so a broken connection loses and repeats nothing (rule P3).
 *
 * <pre>
 *   subscription: 'S' | kind 1 | name | count 4
 *   complete:     'C', after the first subscriptions
 *   message:      'M' | kind 1 | channel | payload
 * </pre>
 *
 * Every field without a width is a length of four bytes and that many bytes.
 */
final class MessageStream {
    /** Receives the records of a frame. */
    interface Reader {
        void subscription(Topic topic, int count);

        void complete();

        void message(Message message);
    }

    /** Small frames let replication, which shares the connection, go in between. */
    private static final int FRAME_BYTES = 256 << 10;

    private static final int IN_FLIGHT_BYTES_MAX = 1 << 20;

    private record Frame(long number, byte[] records, List<Delivery> deliveries, long createdAt) {}

    private final Peer peer;
    private final long id;
    private final boolean followsGap;
    private final boolean asksForStream;
    private final Deque<Frame> unsent = new ArrayDeque<>();
    private final Deque<Frame> inFlight = new ArrayDeque<>();
    private ByteBuf open = Unpooled.buffer();
    private List<Delivery> openDeliveries = new ArrayList<>();
    private long lastFrame;
    private long lastAcknowledged;

    /** The last frame with a message, or with the news of a gap. */
    private long lastFrameOfConcern;

    private boolean hasSent;
    private long bytes;
    private long inFlightBytes;
    private boolean hasFailed;

    /**
     * @param followsGap whether the peer may have missed messages before this stream
     * @param asksForStream whether this node lacks the peer's stream
     */
    MessageStream(Peer peer, long id, boolean followsGap, boolean asksForStream) {
        this.asksForStream = asksForStream;
        this.lastFrameOfConcern = followsGap ? 1 : 0;
        this.peer = peer;
        this.id = id;
        this.followsGap = followsGap;
    }

    /** Throws IllegalArgumentException or IndexOutOfBoundsException if the frame is malformed. */
    static void read(byte[] frame, Reader reader) {
        ByteBuf in = Unpooled.wrappedBuffer(frame);
        while (in.isReadable()) {
            switch (in.readByte()) {
                case 'S' ->
                    reader.subscription(
                            new Topic(Topic.Kind.values()[in.readByte()], WireFields.readBytes(in)),
                            in.readInt());
                case 'C' -> reader.complete();
                case 'M' ->
                    reader.message(new Message(
                            Message.Kind.values()[in.readByte()],
                            WireFields.readBytes(in),
                            WireFields.readBytes(in)));
                default -> throw new IllegalArgumentException("a record has an unknown kind");
            }
        }
    }

    void addSubscription(long now, Topic topic, int count) {
        next(now).writeByte('S').writeByte(topic.kind().ordinal());
        WireFields.writeBytes(topic.bytes(), open);
        open.writeInt(count);
    }

    void addComplete(long now) {
        next(now).writeByte('C');
    }

    void addMessage(long now, Message message) {
        next(now).writeByte('M').writeByte(message.kind().ordinal());
        lastFrameOfConcern = lastFrame + 1;
        WireFields.writeBytes(message.channel(), open);
        WireFields.writeBytes(message.payload(), open);
    }

    /** Makes the delivery wait for everything that has been added so far. */
    void await(Delivery delivery) {
        delivery.expect();
        openDeliveries.add(delivery);
    }

    private ByteBuf next(long now) {
        if (open.readableBytes() >= FRAME_BYTES) {
            closeFrame(now);
        }
        return open;
    }

    private void closeFrame(long now) {
        unsent.add(new Frame(++lastFrame, ByteBufUtil.getBytes(open), openDeliveries, now));
        bytes += open.readableBytes();
        open = open.capacity() > FRAME_BYTES ? Unpooled.buffer() : open.clear();
        openDeliveries = new ArrayList<>();
    }

    /** Returns the bytes that are not acknowledged yet. */
    long bytes() {
        return bytes + open.readableBytes();
    }

    /** Whether the stream must be replaced, such as when the peer has restarted or has taken this node for dead. */
    boolean hasFailed() {
        return hasFailed;
    }

    boolean hasSent() {
        return hasSent;
    }

    /** Whether the peer must be told of a gap if this stream ends now. */
    boolean mayHaveLostMessages() {
        return lastFrameOfConcern > lastAcknowledged;
    }

    /** Stops sending, so that the stream is replaced. */
    void fail() {
        hasFailed = true;
    }

    /** Returns when the oldest frame that is not acknowledged was created; {@link Long#MAX_VALUE} if there is none. */
    long oldestAt() {
        Frame oldest = inFlight.isEmpty() ? unsent.peek() : inFlight.peek();
        return oldest == null ? Long.MAX_VALUE : oldest.createdAt;
    }

    void flush(long now) {
        if (open.isReadable() || !openDeliveries.isEmpty()) {
            closeFrame(now);
        }
        while (!unsent.isEmpty()
                && peer.ready()
                && !hasFailed
                && inFlightBytes < IN_FLIGHT_BYTES_MAX) {
            Frame frame = unsent.remove();
            hasSent = true;
            inFlight.add(frame);
            inFlightBytes += frame.records.length;
            Request.Builder request = Request.builder(Verb.MESSAGES)
                    .option(Option.ROUND, id)
                    .option(Option.POS, frame.number)
                    .value(frame.records);
            if (frame.number == 1 && followsGap) {
                request.option(Option.GAP);
            }
            if (frame.number == 1 && asksForStream) {
                request.option(Option.RESEND);
            }
            peer.sendRequest(request.build(), new Acknowledgement());
        }
    }

    /** The peer replies in the order of the frames. */
    private final class Acknowledgement implements Peer.ReplyHandler {
        @Override
        public void reply(Reply reply) {
            hasFailed |= !reply.isOk();
            if (!hasFailed) {
                Frame frame = inFlight.remove();
                lastAcknowledged = frame.number;
                inFlightBytes -= frame.records.length;
                bytes -= frame.records.length;
                frame.deliveries.forEach(delivery -> delivery.done(true));
            }
        }

        @Override
        public void lost() {
            while (!inFlight.isEmpty()) {
                unsent.addFirst(inFlight.removeLast());
            }
            inFlightBytes = 0;
        }
    }

    /** Ends the stream, and returns the deliveries that still wait for it. */
    List<Delivery> end() {
        hasFailed = true;
        List<Delivery> waiting = new ArrayList<>();
        Stream.concat(inFlight.stream(), unsent.stream())
                .forEach(frame -> waiting.addAll(frame.deliveries));
        waiting.addAll(openDeliveries);
        return waiting;
    }
}
