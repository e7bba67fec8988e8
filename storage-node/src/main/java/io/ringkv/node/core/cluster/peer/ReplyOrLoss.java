package io.ringkv.node.core.cluster.peer;

import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;

import java.util.function.Consumer;

/** Passes on a peer's reply, or an error in its place if the connection breaks. */
public record ReplyOrLoss(Consumer<Reply> onReply, Reply loss) implements Peer.ReplyHandler {
    private static final Reply LOST = Reply.error(ErrorCode.UNAVAILABLE, "the connection broke");

    public ReplyOrLoss(Consumer<Reply> onReply) {
        this(onReply, LOST);
    }

    @Override
    public void reply(Reply reply) {
        onReply.accept(reply);
    }

    @Override
    public void lost() {
        onReply.accept(loss);
    }
}
