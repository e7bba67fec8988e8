package io.ringkv.node.core.execution.write;

import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.execution.buffer.Change;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.forward.RoutingOptions;
import io.ringkv.node.core.request.pending.Condition;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.request.pending.RequestIds;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.protocol.record.RequestResult;
import io.ringkv.protocol.record.Row;
import io.ringkv.redis.collection.StringLimits;

import org.jspecify.annotations.Nullable;

/**
 * Evaluates a write on its primary, and passes the result to the {@link Committer}. A verb with one key, such as the PUT
 * that a plain SET becomes, needs only that key's row, unless its string is paged. Everything else goes to {@link CommandRunner}.
 */
public final class Writes {

    private final Rows rows;
    private final Committer committer;
    private final InternalWrites internal;
    private final CommandRunner commands;
    private final OperationReplies replies;
    private final ClusterClock clock;
    private @Nullable StringLimits strings;

    Writes(
            Rows rows,
            Committer committer,
            InternalWrites internal,
            CommandRunner commands,
            OperationReplies replies,
            ClusterClock clock) {
        this.rows = rows;
        this.committer = committer;
        this.internal = internal;
        this.commands = commands;
        this.replies = replies;
        this.clock = clock;
    }

    public void execute(long now, Operation write, PrimaryRole role) {
        if (!committer.admit(now, write, role)) {
            return;
        }
        Request request = write.request();
        boolean readsOldValue = request.verb() != Verb.PUT || !RoutingOptions.areAllOf(request);
        Row stored = readsOldValue
                ? rows.find(write.slot(), write.key())
                : rows.findReplaced(write.slot(), write.key());
        Row previous = internal.expireIfDue(now, role, write.key(), stored);
        RequestId id = RequestIds.of(request);
        if (!committer.admitRequestId(now, write, role, previous, id)) {
            return;
        }
        if (Operation.isBuffered(request) || needsPages(request, previous, id)) {
            commands.execute(
                    now,
                    write,
                    role,
                    readsOldValue ? previous : rows.find(write.slot(), write.key()));
        } else {
            evaluateVerb(now, write, role, previous, id);
        }
    }

    /** With a request id, the reply to a conflict has no value. */
    private boolean needsPages(Request request, @Nullable Row previous, @Nullable RequestId id) {
        return Change.needsPages(request, previous, strings())
                && (id == null || Condition.holds(request.option(Option.IF), previous));
    }

    /** The limits change only once, when the cluster's format gets paged strings. */
    private StringLimits strings() {
        if (strings == null || !strings.mayPage()) {
            strings = commands.stringLimits();
        }
        return strings;
    }

    private void evaluateVerb(
            long now,
            Operation write,
            PrimaryRole role,
            @Nullable Row previous,
            @Nullable RequestId id) {
        Request request = write.request();
        if (previous != null
                && request.has(Option.GET)
                && replies.refuseIfCannotHold(write, previous.length())) {
            return;
        }
        if (!Condition.holds(request.option(Option.IF), previous)) {
            committer.commitConflict(write, role, previous, id);
            return;
        }
        Row live = previous == null || previous.isTombstone() ? null : previous;
        long nowMs =
                request.has(Option.TTL) || committer.sendsNotifications() ? clock.millis(now) : 0;
        Change change = Change.of(request, live, nowMs, strings());
        if (change.effect() == Change.Effect.NOTHING) {
            RequestResult result = request.verb() == Verb.DELETE
                    ? RequestResult.NOTHING_TO_DELETE
                    : RequestResult.CONFLICT;
            committer.commitNoChange(write, role, previous, id, result, found -> change.reply());
        } else {
            committer.commitChange(write, role, previous, id, change, nowMs);
        }
    }
}
