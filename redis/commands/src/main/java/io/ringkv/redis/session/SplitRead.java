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
final class SplitRead {
    enum Progress {
        INCOMPLETE,
        /** The command's reply has been written. */
        COMPLETE,
        /** All replies have arrived, but the command must be repeated. */
        CONFLICT
    }

    /** Further attempts are cross-slot transactions, which cannot conflict. */
    private static final int SPLIT_ATTEMPTS = 2;

    private static final Request OPTIONS =
            Request.builder(Verb.CALL).option(Option.LAST_COMMIT).build();

    private final LastCommits commits;
    private final SlotFanOut fanOut;
    private final List<Request> parts;
    private final Request whole;
    private final @Nullable Version[] knownBefore;

    private ReplyHandler merger = ReplyHandlers.RAW;
    private List<Request> sent = List.of();
    private int attempts;
    private int received;
    private boolean mayBeTorn;
    private boolean hasFailed;

    /** @param whole the command as one request */
    SplitRead(LastCommits commits, SlotFanOut fanOut, Request whole) {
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
    List<Request> begin() {
        boolean asTransaction = ++attempts > SPLIT_ATTEMPTS;
        for (int i = 0; i < knownBefore.length; i++) {
            knownBefore[i] = commits.of(fanOut.slotOf(i));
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
        Version reported = commits.learn(fanOut.slotOf(received), reply);
        mayBeTorn |= reported != null && !reported.equals(knownBefore[received]);
        hasFailed |= reported == null && reply.isError();
        return ++received == sent.size();
    }

    Progress accept(Reply reply, RespWriter out) {
        boolean isLast = observe(reply);
        if (isLast && mayBeTorn && !hasFailed) {
            return Progress.CONFLICT;
        }
        merger.accept(reply, out);
        return isLast ? Progress.COMPLETE : Progress.INCOMPLETE;
    }
}
