package io.ringkv.node.core.execution.write;

import io.ringkv.model.record.RequestResult;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.execution.buffer.Change;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.RequestId;
import io.ringkv.redis.collection.StringLimits;
import io.ringkv.redis.request.VerbAction;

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
    private final StringLimits strings;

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
        this.strings = commands.stringLimits();
        this.replies = replies;
        this.clock = clock;
    }

    public Outcome execute(long now, Operation write, PrimaryRole role) {
        Row stored = storedRowOf(write);
        RequestId id = write.request().id();
        // A refusal says that nothing was written, so the retry of an applied write is recognized
        // first.
        if (!committer.admitRequestId(now, write, role, stored, id)
                || !committer.admit(now, write, role)) {
            return Outcome.DONE;
        }
        Row previous = internal.expireIfDue(now, role, write.key(), stored);
        if (write.action() instanceof VerbAction verb
                && !verb.isBuffered()
                && !needsPages(verb, previous, id)) {
            evaluateVerb(now, write, verb, role, previous, id);
            return Outcome.DONE;
        }
        return commands.execute(now, write, role, previous);
    }

    /** A command loads the value later if it needs it. */
    private @Nullable Row storedRowOf(Operation write) {
        if (write.verb() == Verb.PUT && write.request().isPlain()) {
            return rows.peekWithoutValue(write.slot(), write.key());
        }
        boolean needsValue = write.action() instanceof VerbAction verb
                && (verb.verb() != Verb.PUT && verb.verb() != Verb.DELETE
                        || verb.options().returnsOldValue());
        return rows.find(
                write.slot(), write.key(), needsValue ? Rows.Need.VALUE : Rows.Need.METADATA);
    }

    /** With a request id, the reply to a conflict has no value. */
    private boolean needsPages(VerbAction verb, @Nullable Row previous, @Nullable RequestId id) {
        return Change.needsPages(verb, previous, strings)
                && (id == null || verb.options().condition().holds(previous));
    }

    private void evaluateVerb(
            long now,
            Operation write,
            VerbAction verb,
            PrimaryRole role,
            @Nullable Row previous,
            @Nullable RequestId id) {

        if (previous != null
                && verb.options().returnsOldValue()
                && replies.refuseIfCannotHold(write, previous.length())) {
            return;
        }
        if (!verb.options().condition().holds(previous)) {
            committer.commitConflict(write, verb, role, previous, id);
            return;
        }
        Row live = previous == null || previous.isTombstone() ? null : previous;
        long nowMs =
                verb.options().hasTtl() || committer.sendsNotifications() ? clock.millis(now) : 0;
        Change change = Change.of(verb, live, nowMs, strings);
        if (change.effect() == Change.Effect.NOTHING) {
            RequestResult result = verb.verb() == Verb.DELETE
                    ? RequestResult.NOTHING_TO_DELETE
                    : RequestResult.CONFLICT;
            committer.commitNoChange(write, role, previous, id, result, found -> change.reply());
        } else {
            committer.commitChange(write, role, previous, id, change, nowMs);
        }
    }
}
