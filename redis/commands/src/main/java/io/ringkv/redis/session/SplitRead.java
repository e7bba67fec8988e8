package io.ringkv.redis.session;

import io.ringkv.model.actor.RetryQueue;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Status;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.wire.RespWriter;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * An {@code MGET} or {@code EXISTS} of several slots, which must not see half of a cross-slot transaction (rule X10). A slot
 * with an intent serves no read, so a transaction that was decided before the command began is seen whole. Each reply names
 * its slot's last transaction; unless all of those were known before, the command is repeated.
 *
 * <p>The first attempts of a small command leave the splitting and this check to the node, which sends one request per
 * primary. The next ones send one request per slot, and the last is a cross-slot transaction, which cannot conflict.
 */
final class SplitRead extends RetryQueue.Entry<SplitRead> {
    enum Progress {
        INCOMPLETE,
        /** The command's reply has been written. */
        COMPLETE,
        /** All replies have arrived, but the command must be repeated. */
        CONFLICT
    }

    /** Of each kind. The first one conflicts whenever it learns of a transaction. */
    private static final int ATTEMPTS = 2;

    private static final Request OPTIONS =
            Request.builder(Verb.CALL).option(Option.LAST_COMMIT).build();

    private final LastCommits commits;
    private final Supplier<SlotFanOut> split;
    private final Request whole;
    private final List<@Nullable Version> knownBefore = new ArrayList<>(0);

    /** Null while the attempts are per primary. */
    private @Nullable SlotFanOut fanOut;

    private ReplyHandler merger = ReplyHandlers.RAW;
    private List<Request> sent = List.of();
    private int attempts;
    private int received;
    private boolean mayBeTorn;
    private boolean hasFailed;

    private SplitRead(LastCommits commits, Supplier<SlotFanOut> split, Request whole) {
        this.commits = commits;
        this.split = split;
        this.whole = whole;
    }

    /** @param whole the command as one request */
    static SplitRead perPrimary(LastCommits commits, Supplier<SlotFanOut> split, Request whole) {
        return new SplitRead(commits, split, whole);
    }

    static SplitRead perSlot(LastCommits commits, SlotFanOut fanOut, Request whole) {
        SplitRead read = new SplitRead(commits, () -> fanOut, whole);
        read.splitBySlot();
        return read;
    }

    String command() {
        return whole.name();
    }

    boolean isPerPrimary() {
        return fanOut == null;
    }

    /** Skips the remaining attempts per primary. */
    void splitBySlot() {
        fanOut = split.get();
        attempts = 0;
    }

    /** Keeps the last attempt from counting toward a cross-slot transaction. */
    void forgetAttempt() {
        attempts--;
    }

    /** Starts an attempt, and returns its requests. */
    List<Request> begin() {
        if (fanOut == null && attempts == ATTEMPTS) {
            splitBySlot();
        }
        attempts++;
        received = 0;
        mayBeTorn = false;
        hasFailed = false;
        merger = ReplyHandlers.RAW;
        knownBefore.clear();
        if (fanOut == null) {
            sent = List.of(PerPrimaryRequests.of(whole));
        } else if (attempts > ATTEMPTS) {
            sent = List.of(whole.toBuilder().option(Option.CROSS_SLOT).build());
        } else {
            sent = fanOut.requests().stream().map(SplitRead::withLastCommit).toList();
            merger = fanOut.newMerger();
            for (int i = 0; i < sent.size(); i++) {
                knownBefore.add(commits.of(fanOut.slotOf(i)));
            }
        }
        return sent;
    }

    private static Request withLastCommit(Request part) {
        return part.optionCount() == 0
                ? part.withOptionsOf(OPTIONS)
                : part.toBuilder().option(Option.LAST_COMMIT).build();
    }

    /** Takes the reply to the next request of this attempt. Returns whether that was the last one. */
    boolean observe(Reply reply) {
        if (fanOut == null) {
            mayBeTorn = reply.status() == Status.CONFLICT;
        } else if (!knownBefore.isEmpty()) {
            Version reported = commits.learn(fanOut.slotOf(received), reply);
            mayBeTorn |= reported != null && !reported.equals(knownBefore.get(received));
            hasFailed |= reported == null && reply.isError();
        }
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
