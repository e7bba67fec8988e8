package io.ringkv.node.core.execution.write;

import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.pubsub.Broker;
import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.execution.append.DeferredWrites;
import io.ringkv.node.core.execution.append.InternalWrites;
import io.ringkv.node.core.execution.append.SlotLog;
import io.ringkv.node.core.execution.append.UncommittedMessages;
import io.ringkv.node.core.execution.read.ReadConfirmation;
import io.ringkv.node.core.execution.read.ReadCounts;
import io.ringkv.node.core.execution.script.CommandEngine;
import io.ringkv.node.core.execution.script.LibraryStates;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.request.pending.RequestIds;
import io.ringkv.node.core.request.retry.ReplyCache;
import io.ringkv.node.core.storage.rows.AccessTimes;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.KeyLists;
import io.ringkv.node.core.storage.slot.SlotTotals;
import io.ringkv.node.core.storage.slot.StoreCapacity;

/** Builds the components through which a primary reads and writes: the evaluators, the committer, and the log below it. */
public final class WritePath {

    public final RequestIds requestIds;
    public final WriteAdmission admission;
    public final UncommittedMessages messages;
    public final KeyLists keyLists;
    public final SlotLog log;
    public final LibraryStates libraries;
    public final WatchedSlots watched = new WatchedSlots();
    public final InternalWrites internal;
    public final DeferredWrites deferred;
    public final Committer committer;
    public final CommandEngine engine;
    public final LargeReplies largeReplies;
    public final MaintenanceLocks maintenanceLocks = new MaintenanceLocks();
    public final BackgroundRunner background;
    public final LongOperations longOperations;
    public final ReadCounts readCounts = new ReadCounts();
    public final LoadMeter load;
    public final Evaluations evaluations;
    public final SharedWrites shared;
    public final CommandRunner commands;
    final RequestIdCheck ids;
    final VerbCommitter verbs;

    public WritePath(
            NodeBounds bounds,
            NodePorts ports,
            RoleTable roles,
            Rows rows,
            SlotTotals totals,
            StoreCapacity capacity,
            AccessTimes accessTimes,
            ReplyCache replyCache,
            DurableView views,
            ClusterClock clock,
            Broker broker,
            ReadConfirmation reads,
            OperationReplies replies) {
        requestIds = new RequestIds(rows, clock);
        admission = new WriteAdmission(
                rows,
                capacity,
                reads,
                replies,
                replyCache,
                bounds,
                ports.memory().budget());
        messages = new UncommittedMessages(broker, replies, ports.memory());
        keyLists = new KeyLists(rows, totals, views::epoch, ports.memory());
        log = new SlotLog(rows, keyLists, roles, requestIds, bounds.peerBacklogBytes());
        internal = new InternalWrites(rows, log, messages, clock);
        deferred = new DeferredWrites(rows, log, internal, bounds);
        ids = new RequestIdCheck(requestIds, admission, reads, replies);
        committer = new Committer(log, admission, replyCache, messages, internal, reads, replies);
        verbs = new VerbCommitter(rows, this, reads, replies);
        libraries = new LibraryStates(ports.memory(), bounds.scriptBytes());
        engine = new CommandEngine(bounds, ports.memory(), libraries);
        largeReplies = new LargeReplies(ports.memory(), ports.journal());
        load = new LoadMeter(ports.network()::cpuNanos);
        evaluations = new Evaluations(this, roles, rows, accessTimes, views, clock, bounds);
        shared = new SharedWrites(this);
        commands = new CommandRunner(this, replies);
        background = new BackgroundRunner(ports, bounds, views, messages);
        longOperations = new LongOperations(ports, this, bounds, rows, views, clock, replies);
    }

    /**
     * Whether a long operation, a cross-slot transaction or maintenance has locked the slot. Nothing else is written to the slot
     * meanwhile, because the operation would have to restart.
     */
    public boolean isLocked(PrimaryRole role) {
        return role.isInTransaction() || isBusy(role.slotNumber());
    }

    /** Whether a long operation is evaluated or written in the slot, or maintenance catches up with it. */
    public boolean isBusy(int slot) {
        return longOperations.isLocked(slot)
                || deferred.isPending(slot)
                || maintenanceLocks.isLocked(slot);
    }

    public void tick(long now) {
        engine.scripts().shrinkCache();
        largeReplies.tick(now);
        keyLists.tick();
        longOperations.checkPending(now);
    }
}
