package io.ringkv.benchmarks.inprocess;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.ringkv.model.actor.ReplyOrder;
import io.ringkv.protocol.Inbound;
import io.ringkv.protocol.Incoming;
import io.ringkv.protocol.Limits;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.codec.ProtocolException;
import io.ringkv.protocol.codec.ReplyDecoder;
import io.ringkv.protocol.codec.ReplyEncoder;
import io.ringkv.protocol.codec.RequestDecoder;
import io.ringkv.protocol.codec.RequestEncoder;

/** A connection from one node to another: bytes in both directions, without a socket. */
final class Link {
    final long id;
    private final CoreNode from;
    private final CoreNode to;
    private final ByteBuf requests = Unpooled.directBuffer();
    private final ByteBuf replies = Unpooled.directBuffer();
    private final RequestDecoder requestDecoder = new RequestDecoder(Limits.DEFAULT);
    private final ReplyDecoder replyDecoder = new ReplyDecoder(Limits.DEFAULT);
    private final ReplyOrder order = new ReplyOrder();

    /** @param id the connection id, which both nodes use */
    Link(long id, CoreNode from, CoreNode to) {
        this.id = id;
        this.from = from;
        this.to = to;
    }

    void request(Request request) {
        RequestEncoder.encode(request, requests);
    }

    void sendReply(long sequence, Reply reply) {
        order.complete(sequence, reply, (number, next) -> ReplyEncoder.encode(next, replies));
    }

    void allowOutOfOrderReplies() {
        order.allowOutOfOrder();
    }

    boolean hasDataFor(CoreNode node) {
        return node == to && requests.isReadable() || node == from && replies.isReadable();
    }

    /** Delivers everything that has been sent to this node. */
    void deliver(CoreNode node, long now) {
        if (node == to) {
            for (Inbound next = requestDecoder.next(requests);
                    next != null;
                    next = requestDecoder.next(requests)) {
                Request request = (Request) next;
                to.core().request(now, id, order.register(request.tag()), request);
            }
            requests.clear();
        } else {
            try {
                for (Incoming next = replyDecoder.next(replies);
                        next != null;
                        next = replyDecoder.next(replies)) {
                    from.core().reply(now, id, (Reply) next);
                }
            } catch (ProtocolException e) {
                throw new IllegalStateException(e);
            }
            replies.clear();
        }
    }
}
