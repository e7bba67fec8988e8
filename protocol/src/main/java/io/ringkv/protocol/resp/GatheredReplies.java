package io.ringkv.protocol.resp;

import io.ringkv.protocol.ErrorClass;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * The one answer to a command that became several requests. The first error is the answer, but a refusal promises that
 * nothing was applied, so a write is refused only if all its parts were.
 */
final class GatheredReplies implements Answer {
    static final long BYTES_MAX = 16 << 20;

    static final String TOO_LARGE = "ERR the values are longer than " + BYTES_MAX
            + " bytes together; ask for fewer keys at a time";

    private final List<Request> requests;
    private final int needed;
    private final BiConsumer<List<Reply>, RespWriter> writing;
    private final List<Reply> all = new ArrayList<>();
    private int answered;
    private long bytes;
    private boolean mayBeApplied;
    private @Nullable String error;

    /** @param needed the number of first replies that must not be errors */
    GatheredReplies(
            List<Request> requests, int needed, BiConsumer<List<Reply>, RespWriter> writing) {
        this.requests = requests;
        this.needed = needed;
        this.writing = writing;
    }

    @Override
    public boolean write(Reply reply, RespWriter to) {
        bytes += reply.blockBytes();
        mayBeApplied |= requests.get(answered).changes()
                && (!reply.isError() || reply.errorClass() == ErrorClass.UNKNOWN);
        if (error == null && reply.isError() && answered < needed) {
            error = Answers.error(reply);
        } else if (error == null && bytes > BYTES_MAX) {
            error = TOO_LARGE;
        }
        if (error == null) {
            all.add(reply);
        } else {
            all.clear();
        }
        if (++answered < requests.size()) {
            return false;
        }
        if (error == null) {
            writing.accept(all, to);
        } else if (mayBeApplied && !error.startsWith("UNKNOWN")) {
            to.error(
                    "UNKNOWN the command may have been applied to some of its keys, and was refused for"
                            + " others (" + error.split(" ", 2)[0]
                            + "); read its keys before you repeat it");
        } else {
            to.error(error);
        }
        return true;
    }
}
