package io.ringkv.node.core.cluster.peer;

import io.ringkv.protocol.Reply;

import java.util.function.Consumer;

/** Passes on a peer's reply, or an error in its place if the connection breaks. */
public record ReplyOrLoss(Consumer<Reply> onReply, Reply loss) implements Peer.ReplyHandler {
    @Override
    public void reply(Reply reply) {
        onReply.accept(reply);
    }

    @Override
    public void lost() {
        onReply.accept(loss);
    }
}
