package io.ringkv.redis.session;

import io.ringkv.protocol.AnyRequest;
import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;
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

    private final List<? extends AnyRequest> requests;
    private final int required;
    private final BiConsumer<List<Reply>, RespWriter> writer;
    private final List<Reply> replies = new ArrayList<>();
    private int received;
    private boolean mayBeApplied;
    private @Nullable String error;

    /** @param required the number of leading requests whose errors fail the command */
    GatheredReplies(
            List<? extends AnyRequest> requests,
            int required,
            BiConsumer<List<Reply>, RespWriter> writer) {

        this.requests = requests;
        this.required = required;
        this.writer = writer;
    }

    @Override
    public boolean accept(Reply reply, RespWriter out) {
        AnyRequest request = requests.get(received);
        String failure = reply.isError()
                ? ReplyHandlers.error(reply)
                : request.verb() == Verb.CALL ? RespValue.errorIn(reply.block()) : null;
        mayBeApplied |=
                request.changes() && (failure == null || reply.errorClass() == ErrorClass.UNKNOWN);
        if (error == null && failure != null && received < required) {
            error = failure;
        }
        replies.add(reply);
        if (++received < requests.size()) {
            return false;
        }
        if (error == null) {

            writer.accept(replies, out);
        } else if (mayBeApplied && !error.startsWith("UNKNOWN")) {
            out.error(ReplyHandlers.partlyApplied(error));
        } else {
            out.error(error);
        }
        return true;
    }
}
