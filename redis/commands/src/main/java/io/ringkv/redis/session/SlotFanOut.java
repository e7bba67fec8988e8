package io.ringkv.redis.session;

import io.ringkv.protocol.Request;
import io.ringkv.redis.command.Args;
import io.ringkv.redis.wire.RespException;

import java.util.List;
import java.util.stream.IntStream;

/** A command that a session sends as one request for each slot. */
final class SlotFanOut {
    /** The memory of a written key, besides its bytes. */
    private static final int KEY_BYTES = 400;

    private final Session session;
    private final SplitCommand split;
    private final List<Request> requests;

    SlotFanOut(Args args, Session session, boolean resp3) {

        this.session = session;
        this.split = new SplitCommand(args, SplitCommand.slotsOf(0, args));
        this.requests = IntStream.range(0, split.size())
                .mapToObj(part -> split.requestOf(part, resp3))
                .toList();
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
        return split.destinationOf(request);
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
        return new GatheredReplies(session, requests, requests.size(), split::merge);
    }
}
