package io.ringkv.redis.session;

import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.redis.command.CommandExecutor;
import io.ringkv.redis.wire.RespValue;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Collects the replies for a command that became several requests. The first error is the command's reply. An ordinary error
 * promises that nothing was applied, so it becomes {@code UNKNOWN} if another request of the command may have been.
 */
final class GatheredReplies implements ReplyHandler {
    private static final int HEADER_BYTES = 16;

    private final Session session;
    private final List<Request> requests;
    private final int required;
    private final BiConsumer<List<Reply>, RespWriter> writer;
    private final List<Reply> replies = new ArrayList<>();
    private int received;
    private long bytes;
    private boolean mayBeApplied;
    private @Nullable String error;

    /** @param required the number of leading requests whose errors fail the command */
    GatheredReplies(
            Session session,
            List<Request> requests,
            int required,
            BiConsumer<List<Reply>, RespWriter> writer) {
        this.session = session;
        this.requests = requests;
        this.required = required;
        this.writer = writer;
    }

    @Override
    public boolean accept(Reply part, RespWriter out) {
        // Only MGET is split into GET requests, and it returns nil for a collection.
        Reply reply = part.isError(ErrorCode.WRONG_TYPE) ? Reply.notFound() : part;
        Request request = requests.get(received);
        String failure = reply.isError()
                ? ReplyHandlers.error(reply)
                : request.verb() == Verb.CALL ? RespValue.errorIn(reply.block()) : null;
        mayBeApplied |=
                request.changes() && (failure == null || reply.errorClass() == ErrorClass.UNKNOWN);
        if (error == null && failure != null && received < required) {
            error = failure;
        } else if (error == null && !request.changes()) {
            error = reserve(reply.blockBytes());
        }
        if (error == null) {
            replies.add(reply);
        } else {
            dropReplies();
        }
        if (++received < requests.size()) {
            return false;
        }
        if (error == null) {
            out.reserve(bytes + (long) HEADER_BYTES * replies.size());
            writer.accept(replies, out);
        } else if (mayBeApplied && !error.startsWith("UNKNOWN")) {
            out.error(ReplyHandlers.partlyApplied(error));
        } else {
            out.error(error);
        }
        return true;
    }

    /** Returns an error if the command may not keep this many more bytes, else null. */
    private @Nullable String reserve(long more) {
        if (bytes + more > session.limits().commandBytesMax()) {
            return CommandExecutor.replyTooLarge(session.limits());
        }
        if (more > 0 && !session.reserveForReply(more)) {
            return Session.NO_MEMORY;
        }
        bytes += more;
        return null;
    }

    /** Commands that compete for the memory would all fail, unless the first to fail frees its part at once. */
    private void dropReplies() {
        replies.clear();
        if (bytes > 0) {
            session.releaseForReply(bytes);
            bytes = 0;
        }
    }
}
