package io.ringkv.redis.session;

import io.ringkv.protocol.Reply;
import io.ringkv.redis.request.CommandAction;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.Route;
import io.ringkv.redis.wire.RespWriter;

/**
 * The reply to a read that is too long for one message. Its primary has answered with a cursor, and the session fetches
 * each chunk when the client has read the previous one.
 */
final class ChunkedReply implements ReplyHandler {
    private final DataRequest request;
    private final Session session;
    private boolean hasOutput;

    ChunkedReply(DataRequest request, Session session) {
        this.request = request;
        this.session = session;
    }

    @Override
    public boolean accept(Reply reply, RespWriter out) {
        String cursor = reply.field("cursor");
        if (reply.isError() && hasOutput) {
            // The rest of the reply is lost, and anything else would be taken for it.
            session.abort();
            return false;
        }
        if (!hasOutput && (cursor == null || !session.canFetchChunks())) {
            return ReplyHandlers.RAW.accept(reply, out);
        }
        if (!reply.isError()) {
            hasOutput = true;
            ReplyHandlers.RAW.accept(reply, out);
        }
        if (cursor != null) {
            session.fetchChunk(chunkAt(cursor));
        }
        return cursor == null;
    }

    /** The primary has kept the reply, so a chunk needs neither an order nor other slots. */
    private DataRequest chunkAt(String cursor) {
        CommandAction command = (CommandAction) request.action();
        return new DataRequest(
                new CommandAction(command.args(), command.resp3(), cursor),
                request.route().withOrder(false).with(Route.Scope.SLOT),
                request.origin());
    }
}
