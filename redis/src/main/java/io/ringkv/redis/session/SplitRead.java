package io.ringkv.redis.session;

import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * An {@code MGET} or {@code EXISTS} with one request per slot, which must not see half of a cross-slot transaction
 * (rule X10). A slot with an intent serves no read, so a transaction that was decided before the command began is seen
 * whole. Each reply names its slot's last transaction; unless all of those were known before, the command is repeated.
 */
final class SplitRead implements ReplyHandler {
    private static final Request OPTIONS =
            Request.builder(Verb.CALL).option(Option.LAST_COMMIT).build();
    private static final String NOT_REPEATED =
            "TRYAGAIN the connection is closing, and the keys may have changed while they were read";

    private final SplitReads queue;
    private final LastCommits commits;
    private final SlotFanOut fanOut;
    private final List<Request> parts;
    private final Request whole;
    private final @Nullable Version[] knownBefore;

    private ReplyHandler merger = ReplyHandlers.RAW;
    private List<Request> sent = List.of();
    private int received;
    private boolean mayBeTorn;
    private boolean hasFailed;

    /** @param whole the command as one request */
    SplitRead(SplitReads queue, LastCommits commits, SlotFanOut fanOut, Request whole) {
        this.queue = queue;
        this.commits = commits;
        this.fanOut = fanOut;
        this.parts = fanOut.requests().stream()
                .map(part -> part.optionCount() == 0
                        ? part.withOptionsOf(OPTIONS)
                        : part.toBuilder().option(Option.LAST_COMMIT).build())
                .toList();
        this.whole = whole;
        this.knownBefore = new Version[parts.size()];
    }

    /** Starts an attempt, and returns its requests. */
    List<Request> begin(boolean asTransaction) {
        for (int i = 0; i < knownBefore.length; i++) {
            knownBefore[i] = commits.of(parts.get(i).slot());
        }
        sent = asTransaction
                ? List.of(whole.toBuilder().option(Option.CROSS_SLOT).build())
                : parts;
        merger = asTransaction ? ReplyHandlers.RAW : fanOut.newMerger();
        received = 0;
        mayBeTorn = false;
        hasFailed = false;
        return sent;
    }

    /** Takes the reply to the next request of this attempt. Returns whether that was the last one. */
    boolean observe(Reply reply) {
        Version reported = commits.learn(sent.get(received).slot(), reply);
        mayBeTorn |= reported != null && !reported.equals(knownBefore[received]);
        hasFailed |= reported == null && reply.isError();
        return ++received == sent.size();
    }

    @Override
    public boolean accept(Reply reply, RespWriter out) {
        if (queue.discards(reply)) {
            return false;
        }
        boolean isLast = observe(reply);
        if (!isLast || !mayBeTorn || hasFailed) {
            merger.accept(reply, out);
        } else if (queue.tryRepeat()) {
            return false;
        } else {
            out.error(NOT_REPEATED);
        }
        if (isLast) {
            queue.completeOldest();
        }
        return isLast;
    }
}
