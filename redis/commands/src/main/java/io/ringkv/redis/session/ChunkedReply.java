package io.ringkv.redis.session;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.redis.wire.RespWriter;

/**
 * The reply to a read that is too long for one message. Its primary has answered with a cursor, and the session fetches
 * each chunk when the client has read the previous one.
 */
final class ChunkedReply implements ReplyHandler {
    /** No other request of a session has a tag, so this one tells chunks from the replies to later commands. */
    static final String TAG = "chunk";

    private final Request request;
    private final Session session;
    private boolean hasOutput;

    ChunkedReply(Request request, Session session) {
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
            session.fetchChunk(
                    request.toBuilder().option(Option.CURSOR, cursor).tag(TAG).build());
        }
        return cursor == null;
    }
}
