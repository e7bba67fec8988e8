package io.ringkv.node.core.execution.serving;

import io.ringkv.model.cluster.Majority;
import io.ringkv.model.record.Row;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.execution.write.Outcome;
import io.ringkv.node.core.execution.write.WritePath;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.storage.rows.AccessTimes;
import io.ringkv.node.core.storage.rows.Key;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.redis.request.Level;
import io.ringkv.redis.request.Route;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Predicate;

/** Executes the requests for the slots of which this node is the primary, and says when they must wait instead. */
final class PrimaryExecutor {

    private final Rows rows;
    private final AccessTimes accessTimes;
    private final DurableView views;
    private final WritePath writes;
    private final LocalReads localReads;
    private final AttemptGate gate;
    private final PropagatedTerms propagatedTerms = new PropagatedTerms();
    private boolean writesHeld;
    private @Nullable Predicate<Operation> throttle;

    PrimaryExecutor(
            Rows rows,
            AccessTimes accessTimes,
            DurableView views,
            WritePath writes,
            LocalReads localReads,
            AttemptGate gate) {
        this.rows = rows;
        this.accessTimes = accessTimes;
        this.views = views;
        this.writes = writes;
        this.localReads = localReads;
        this.gate = gate;
    }

    PropagatedTerms propagatedTerms() {
        return propagatedTerms;
    }

    void holdWrites(boolean isHeld) {
        writesHeld = isHeld;
    }

    void throttleWrites(@Nullable Predicate<Operation> mustWait) {
        throttle = mustWait;
    }

    boolean writesHeld() {
        return writesHeld;
    }

    boolean mustReturn(Operation operation, long term) {
        return gate.mustReturn(operation, term);
    }

    boolean isLocked(PrimaryRole role) {
        return role.holdsRequests() || writes.isLocked(role);
    }

    /** Whether a read would be executed at once. */
    boolean isOpen(PrimaryRole role) {
        return role.serves() && !isLocked(role) && !role.awaitsTransaction();
    }

    boolean mustWait(long now, Operation operation, PrimaryRole role) {
        return !isOpen(role)
                || AttemptGate.mustAwaitActiveTerm(operation, role)
                || operation.isWrite()
                        && (writesHeld
                                || throttle != null && throttle.test(operation)
                                || awaitsReplicas(now, operation, role)
                                || awaitsLastReplicas(now, operation, role));
    }

    /** A term starts as soon as a majority is in sync. A write at level {@code all} gives the others a moment too. */
    private boolean awaitsLastReplicas(long now, Operation write, PrimaryRole role) {
        return write.level() == Level.ALL
                && !propagatedTerms.hasPropagated(now, role.term())
                && role.followers().stream()
                        .anyMatch(follower -> follower.isVoter()
                                && follower.reachable()
                                && !follower.isComplete());
    }

    /**
     * The client of a numbered write does not retry, so the write waits for replicas that are UP: they will catch up, reconnect
     * or fail over. A retry always waits, because its refusal would leave the outcome unknown.
     */
    private boolean awaitsReplicas(long now, Operation write, PrimaryRole role) {
        return write.attempt() != null
                && !writes.admission.canReplicate(now, role)
                && (AttemptGate.isRetry(write)
                        || Majority.of(role.assignment().voters(), views.view()::isUp));
    }

    Outcome execute(long now, Operation operation, PrimaryRole role) {
        if (gate.replyFromCache(operation, role)) {
            return Outcome.DONE;
        }
        if (operation.request().route().scope() == Route.Scope.LOOKUP) {
            return Outcome.NEEDS_SLOTS;
        }
        if (operation.isWrite()) {
            rows.flushIfLarge();
        }
        if (operation.request().isRun()) {
            return writes.groups.execute(now, List.of(operation), role) == 1
                    ? Outcome.DONE
                    : Outcome.NEEDS_SPLIT;
        }
        if (operation.touchesKeys()) {
            accessTimes.recordAccess(now, operation.key());
        }
        return operation.isWrite()
                ? writes.single.execute(now, operation, role)
                : localReads.readAsPrimary(now, operation, role);
    }

    /** Returns how many of the writes were executed together. */
    int executeGroup(long now, List<Operation> group, PrimaryRole role) {
        int end = 0;
        while (end < group.size()
                && !AttemptGate.isRetry(group.get(end))
                && !mustReturn(group.get(end), role.term())) {
            end++;
        }
        if (end < 2 || mustWait(now, group.get(0), role)) {
            return 0;
        }
        rows.flushIfLarge();
        return writes.groups.execute(now, group.subList(0, end), role);
    }

    @Nullable
    Row readRow(long now, PrimaryRole role, Key key, Rows.Need need, boolean touches) {
        if (touches) {
            accessTimes.recordAccess(now, key);
        }
        return localReads.readRow(now, role, key, need);
    }

    void readChunk(long now, Operation operation) {
        localReads.readChunk(now, operation);
    }
}
