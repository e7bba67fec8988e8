package io.ringkv.node.core.execution.write;

import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.execution.append.DeferredWrites;
import io.ringkv.node.core.execution.append.InternalWrites;
import io.ringkv.node.core.execution.append.SlotLog;
import io.ringkv.node.core.execution.append.UncommittedMessages;
import io.ringkv.node.core.execution.background.BackgroundRunner;
import io.ringkv.node.core.execution.context.ClusterLinks;
import io.ringkv.node.core.execution.context.LocalSlots;
import io.ringkv.node.core.execution.read.ReadConfirmation;
import io.ringkv.node.core.execution.read.ReadCounts;
import io.ringkv.node.core.execution.script.CommandEngine;
import io.ringkv.node.core.execution.script.LibraryStates;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.request.pending.RequestIds;
import io.ringkv.node.core.storage.slot.KeyLists;

import java.util.BitSet;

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

    /** The slots whose requests wait until maintenance has caught up with their writes. */
    public final BitSet maintenanceLocks = new BitSet();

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
            LocalSlots storage,
            ClusterLinks cluster,
            ReadConfirmation reads,
            OperationReplies replies) {
        requestIds = new RequestIds(storage.rows(), cluster.clock());
        admission = new WriteAdmission(
                storage, reads, replies, bounds, ports.memory().budget());
        messages = new UncommittedMessages(cluster.broker(), replies, ports.memory());
        keyLists = new KeyLists(
                storage.rows(), storage.totals(), cluster.views()::epoch, ports.memory());
        log = new SlotLog(
                storage.rows(), keyLists, storage.roles(), requestIds, bounds.peerBacklogBytes());
        internal = new InternalWrites(storage.rows(), log, messages);
        deferred = new DeferredWrites(storage.rows(), log, internal, bounds);
        ids = new RequestIdCheck(requestIds, admission, reads, replies);
        committer =
                new Committer(log, admission, storage.cache(), messages, internal, reads, replies);
        verbs = new VerbCommitter(storage.rows(), this, reads, replies);
        libraries = new LibraryStates(ports.memory(), bounds.scriptBytes());
        engine = new CommandEngine(bounds, ports.memory(), libraries);
        largeReplies = new LargeReplies(ports.memory(), ports.journal());
        load = new LoadMeter(ports.network()::cpuNanos);
        evaluations = new Evaluations(this, storage, cluster, bounds);
        shared = new SharedWrites(this);
        commands = new CommandRunner(this, replies);
        background = new BackgroundRunner(ports, bounds, cluster.views(), messages);
        longOperations = new LongOperations(ports, this, bounds, storage, cluster, replies);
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
                || maintenanceLocks.get(slot);
    }

    public void tick(long now) {
        engine.scripts().shrinkCache();
        largeReplies.tick(now);
        keyLists.tick();
        longOperations.checkPending(now);
    }
}
