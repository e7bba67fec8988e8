package io.ringkv.redis.session;

import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.value.WholeNumber;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.command.Declaration;
import io.ringkv.redis.wire.RespCursor;
import io.ringkv.redis.wire.RespException;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;

/** Merges the replies to the requests of a {@link SlotSplit}. */
final class SlotFanOut {
    /** The memory of a written key, besides its bytes. */
    private static final int KEY_BYTES = 400;

    private final Declaration.Merge merge;
    private final Session session;
    private final SlotSplit split;
    private final List<Request> requests;

    SlotFanOut(Args args, Declaration.Merge merge, Session session, boolean resp3) {
        this.merge = merge;
        this.session = session;
        this.split = new SlotSplit(args, resp3);
        this.requests = split.requests();
    }

    void requireWithinOperationLimits() throws RespException {
        for (Request part : requests) {
            if (part.invocation() instanceof Args args) {
                args.requireWithinOperationLimits(session.limits());
            }
        }
    }

    List<Request> requests() {
        return requests;
    }

    int slotOf(int request) {
        return split.slotOfRequest[request];
    }

    /** Whether the rows of some slot may need more than this much memory. */
    boolean hasPartAbove(long bytes) {
        for (int i = 0; i < requests.size(); i++) {
            Request part = requests.get(i);
            if (part.valueBytes() + (long) KEY_BYTES * part.keyCount() > bytes) {
                return true;
            }
        }
        return false;
    }

    ReplyHandler newMerger() {
        return new GatheredReplies(session, requests, requests.size(), this::write);
    }

    private void write(List<Reply> replies, RespWriter out) {
        switch (merge) {
            case ALL_OK -> out.ok();
            case SUM ->
                out.integer(replies.stream()
                        .mapToLong(
                                reply -> WholeNumber.parse(cursor(reply).read().bytes()))
                        .sum());
            case ARRAY -> writeInKeyOrder(replies, out);
        }
    }

    private void writeInKeyOrder(List<Reply> replies, RespWriter out) {
        @Nullable RespCursor[] cursors = new RespCursor[replies.size()];
        out.array(split.requestOfKey.length);
        for (int part : split.requestOfKey) {
            byte[] block = replies.get(part).block();
            if (block == null || requests.get(part).verb() == Verb.GET) {
                out.bulkOrNil(block);
                continue;
            }
            RespCursor cursor = cursors[part];
            if (cursor == null) {
                cursor = new RespCursor(block);
                cursor.enterArray();
                cursors[part] = cursor;
            }
            cursor.copyStringTo(out);
        }
    }

    private static RespCursor cursor(Reply reply) {
        return new RespCursor(Objects.requireNonNull(reply.block()));
    }
}
