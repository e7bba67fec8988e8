package io.ringkv.node.core.execution.write;

import io.ringkv.model.record.Row;
import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.execution.buffer.Audience;
import io.ringkv.node.core.execution.buffer.LocalRows;
import io.ringkv.node.core.execution.buffer.NewestRows;
import io.ringkv.node.core.execution.buffer.OperationLimits;
import io.ringkv.node.core.execution.buffer.OperationRows;
import io.ringkv.node.core.execution.buffer.ReadReply;
import io.ringkv.node.core.execution.buffer.SlotLogPosition;
import io.ringkv.node.core.execution.context.ClusterLinks;
import io.ringkv.node.core.execution.context.LocalSlots;
import io.ringkv.node.core.execution.read.ReadCounts;
import io.ringkv.node.core.execution.script.CommandEngine;
import io.ringkv.node.core.execution.script.TimeSliceBudget;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.node.core.storage.rows.AccessTimes;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.request.Level;
import io.ringkv.script.StoppedException;

import org.jspecify.annotations.Nullable;

import java.util.function.Predicate;

/** Opens the buffers on which the event loop evaluates operations and short reads, and holds what they have in common. */
public final class Evaluations {
    final RoleTable roles;
    final Rows rows;
    final AccessTimes accessTimes;
    final ReadCounts readCounts;
    final CommandEngine engine;
    final LoadMeter load;
    final Predicate<PrimaryRole> isLocked;

    private final Audience audience;
    private final Committer committer;
    private final DurableView views;
    private final ClusterClock clock;
    private final NodeBounds bounds;

    /** One that has ended in this turn. Building another would allocate more than a small read does. */
    private @Nullable Evaluation spare;

    Evaluations(WritePath writes, LocalSlots storage, ClusterLinks cluster, NodeBounds bounds) {
        this.clock = cluster.clock();
        this.views = cluster.views();
        this.accessTimes = storage.accessTimes();
        this.rows = storage.rows();
        this.roles = storage.roles();
        this.readCounts = writes.readCounts;
        this.engine = writes.engine;
        this.load = writes.load;
        this.isLocked = writes::isLocked;
        this.audience = writes.messages;
        this.committer = writes.committer;
        this.bounds = bounds;
    }

    /** Returns the time at which an operation takes effect, in milliseconds since 1970 (rule G6). */
    long millis(long now) {
        return clock.millis(now);
    }

    /** Whether the operation may use all slots of the consistency group. A blocked client's attempt is not ordered, because it may wait for its first slot. */
    boolean spansGroup(Operation operation, PrimaryRole role) {
        if (!operation.request().isOfWaiter()) {
            return operation.request().isOrdered() && operation.request().database() == 0;
        }
        return operation.level() == Level.QUORUM
                && views.hasConsistencyGroup()
                && role.active()
                && operation.action().keyCount() > 1
                && !operation.action().isIn(operation.slot());
    }

    Evaluation open(long now, long nowMs, Operation first, PrimaryRole role) {
        Evaluation evaluation = spare;
        if (evaluation == null || evaluation.store().format() != views.view().format()) {
            return new Evaluation(this, now, nowMs, first, role);
        }
        spare = null;
        evaluation.restart(now, nowMs, first, role);
        return evaluation;
    }

    /** Takes an evaluation that has been committed, and that nothing uses any more. */
    void recycle(Evaluation ended) {
        spare = ended;
    }

    /** Drops the rows and the arguments of the last evaluation. */
    public void endTurn() {
        spare = null;
    }

    OperationLimits newLimits() {
        return OperationLimits.onEventLoop(bounds, views.view().format());
    }

    OperationRows newBuffer(
            NewestRows source, SlotLogPosition position, long nowMs, OperationLimits limits) {
        return new OperationRows(source, position, nowMs, limits, audience);
    }

    /** Throws {@link StoppedException} if the keys are in several slots, and there is no consistency group. */
    public WaitedKeys waitedKeys(long now, Operation attempt, PrimaryRole role) {
        boolean isSpread = attempt.waitsInSeveralSlots();
        if (isSpread && (!spansGroup(attempt, role) || attempt.action().isLarge())) {
            throw new StoppedException();
        }
        Evaluation evaluation = new Evaluation(this, now, millis(now), attempt, role);
        if (!isSpread) {
            evaluation.liftLimits();
        }
        return new WaitedKeys(committer, evaluation.store());
    }

    /** Returns the rows of a slot for a short read outside of an operation. */
    public OperationRows peek(long now, PrimaryRole role) {
        return newBuffer(new LocalRows(rows), SlotLogPosition.of(role), millis(now), newLimits());
    }

    /**
     * Executes a read on this node's replica, for consistency level one. Returns null if it exceeds
     * its time slice, because only the primary can keep the slot unchanged for longer.
     */
    public @Nullable Reply readReplica(long now, Operation read, Rules rules) {
        if (read.action().isSingleRow()) {
            boolean isGet = read.verb() == Verb.GET;
            Row row = rows.find(read.key(), isGet ? Rows.Need.VALUE : Rows.Need.METADATA);
            if (row == null || !isGet || !row.holdsPagedString()) {
                // A verb shows a value until its primary has deleted it (rule D3).
                return ReadReply.of(read.verb(), row, millis(now));
            }
        }
        SlotLogPosition position = new SlotLogPosition(read.slot(), 0, 0, Version.NONE, rules);
        try {
            Decision decision = CommandEvaluator.evaluateInSlot(
                    read,
                    newBuffer(new LocalRows(rows), position, millis(now), newLimits()),
                    engine,
                    new TimeSliceBudget());
            return decision.hasLeftSlot() ? null : decision.reply();
        } catch (StoppedException e) {
            return null;
        }
    }
}
