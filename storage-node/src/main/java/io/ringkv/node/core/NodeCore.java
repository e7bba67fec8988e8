package io.ringkv.node.core;

import io.ringkv.model.access.Catalog;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.service.turn.Service;
import io.ringkv.node.core.storage.slot.SlotTable;
import io.ringkv.node.port.DiskEvents;
import io.ringkv.protocol.KeyRequest;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.protocol.view.View;
import io.ringkv.redis.request.Action;
import io.ringkv.redis.request.DataRequest;
import io.ringkv.redis.request.ScriptAction;

import java.util.List;
import java.util.function.Consumer;

/**
 * A storage node as a state machine without IO. This class only dispatches each event to the responsible component. The
 * server and the simulator both build a node with {@link #create}; only the implementations of {@code NodePorts}
 * differ.
 */
public final class NodeCore implements Actor, DiskEvents {
    private final NodeParts parts;
    private final RequestRouter router;
    private final GracefulShutdown shutdown;

    private NodeCore(NodeParts parts) {
        this.parts = parts;
        this.router = new RequestRouter(parts);
        this.shutdown = new GracefulShutdown(parts);
    }

    /** Reads the store once, and builds a node that waits for {@link #start}. */
    public static NodeCore create(NodeConfig config, NodePorts ports) {
        return new NodeCore(
                new NodeParts(config, ports, SlotTable.load(ports.store(), config.health())));
    }

    @Override
    public void start(long now) {
        parts.repair.start(now);
        parts.leases.start(
                now,
                parts.config.previous() != 0 || !parts.config.startedSince().isEmpty());
        tick(now);
    }

    @Override
    public void request(long now, long connection, long sequence, Request request) {
        router.request(now, connection, sequence, request);
    }

    @Override
    public void keyRequest(long now, long connection, long sequence, KeyRequest request) {
        router.data(now, connection, sequence, (DataRequest) request);
    }

    @Override
    public boolean mayUseUndeclaredKeys(KeyRequest request) {
        for (Action part : ((DataRequest) request).action().parts()) {
            if (part instanceof ScriptAction script
                    && !(script.isRoutedByItsKeys()
                            && parts.requests.scripts.usesOnlyDeclaredKeys(script.call()))) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void connected(long now, long connection) {
        if (parts.coordinator.owns(connection)) {
            parts.coordinator.connected(now);
        } else if (parts.probes.owns(connection)) {
            parts.probes.connected(connection);
        } else {
            parts.peers.connected(connection);
        }
    }

    @Override
    public void reply(long now, long connection, Reply reply) {
        Peer peer = parts.peers.byConnection(connection);
        if (parts.coordinator.owns(connection)) {
            parts.coordinator.reply(now, reply);
        } else if (parts.probes.owns(connection)) {
            parts.probes.complete(connection, true);
        } else if (peer != null) {
            parts.peerReplies.reply(now, peer, reply);
        }
    }

    @Override
    public void replyProgressed(long now, long connection) {
        Peer peer = parts.peers.byConnection(connection);
        if (peer != null) {
            peer.markReceived(now);
        }
    }

    @Override
    public void push(long now, long connection, Push push) {
        Peer peer = parts.peers.byConnection(connection);
        if (parts.coordinator.owns(connection)) {
            parts.coordinator.push(now, push);
        } else if (peer != null && !parts.clients.push(peer, push)) {
            parts.frameSender.replies(now, peer, push);
        }
    }

    @Override
    public void disconnected(long now, long connection) {
        if (parts.coordinator.owns(connection)) {
            parts.coordinator.disconnected(now);
        } else if (parts.probes.owns(connection)) {
            parts.probes.complete(connection, false);
        } else {
            parts.peers.disconnected(now, connection);
            boolean wasPeer = parts.handshakes.inboundPeer(connection) != null;
            parts.handshakes.disconnected(connection);
            if (wasPeer) {
                parts.requests.scripts.pinned().release(connection);
                parts.clients.inboundPeersChanged();
            } else {
                parts.clients.clientDisconnected(connection);
            }
            parts.reports.disconnected(connection);
            parts.chunkRequests.disconnected(connection);
            parts.frameReceiver.disconnected(connection);
            abandoned(connection);
            for (Service service : parts.services) {
                service.disconnected(now, connection);
            }
        }
    }

    @Override
    public void abandoned(long connection) {
        parts.data.abandon(
                connection, id -> parts.services.forEach(service -> service.abandoned(id)));
    }

    @Override
    public void cancelWait(long connection) {
        parts.clients.cancelWait(connection);
    }

    @Override
    public void viewSaved(long now, long epoch) {
        parts.views.saved(now, epoch);
    }

    @Override
    public void catalogSaved(long now, Catalog catalog) {
        parts.catalog.saved(catalog);
    }

    /** Returns the version of the user list that this node enforces. */
    public long catalogVersion() {
        return parts.catalog.catalog().version();
    }

    /** Restores the user list that was saved on disk. Call this before the start. */
    public void restore(Catalog saved) {
        parts.catalog.restore(saved);
    }

    @Override
    public void synced(long now, long batch) {
        parts.durableEffects.synced(now, batch);
        parts.requests.reads.changed();
    }

    /**
     * Restores the view that was saved on disk. Call this before the start. A coordinator that lost its metadata may
     * need the view (rule M4).
     */
    public void restore(View saved) {
        parts.views.setStartupView(saved);
    }

    public void diskBytesLeft(long bytes) {
        parts.capacity.diskBytesLeft(bytes);
    }

    /** Without room, search indexes follow the writes, but do not take in the existing keys. */
    public void diskHasRoomForBackfills(boolean hasRoom) {
        parts.searches.indexes().diskHasRoom(hasRoom);
    }

    /** While the disk is nearly full, this node refuses puts as a primary. */
    public void diskFull(boolean full) {
        parts.capacity.diskFull(full);
        if (full) {
            parts.backups.diskFull();
            parts.liveCopies.diskFull();
        }
    }

    /**
     * While the remaining disk space is needed just to keep running, this node also refuses replicated puts from other
     * primaries.
     */
    public void diskExhausted(boolean exhausted) {
        parts.capacity.diskExhausted(exhausted);
        parts.catchUp.recheckSoon();
    }

    /**
     * Starts a graceful shutdown: hands off this node's primary roles, and unregisters it until the next start.
     *
     * @param serveNanosMin how long clients are still served, even if the handoff is faster
     * @param onFinished runs once, within an event loop turn, when the process may exit
     */
    public void shutDown(long now, long serveNanosMin, Runnable onFinished) {
        parts.requests.writes.longOperations.cancelAll();
        shutdown.begin(now, serveNanosMin, onFinished);
    }

    /** Has the search indexes saved. Call this after the last event loop turn. */
    public void closeIndexes(long now) {
        parts.searches.indexes().shutDown(now);
    }

    /** Sets the listener that learns whether this node is cut off from most others. Call this before the start. */
    public void onIsolationChange(Consumer<Boolean> listener) {
        parts.isolation.onChange(listener);
    }

    /** Sets the listener that learns whether this node is registered with the leading coordinator. Call this before the start. */
    public void onCoordinatorChange(Consumer<Boolean> listener) {
        parts.isolation.onCoordinatorChange(listener);
    }

    /** The epoch of this node's current view. */
    public long epoch() {
        return parts.views.epoch();
    }

    /** The number of slots whose term recovery on this node has not finished yet. */
    public int recovering() {
        return parts.termRecovery.recoveringCount();
    }

    /** The last term of the slot that this node was in sync with; 0 while a slot transfer is partly applied. */
    public long syncedTerm(int slot) {
        return parts.slots.get(slot).transferring() ? 0 : parts.slots.get(slot).syncedTerm();
    }

    /** The log position that this node reached in the last term that it was in sync with. */
    public long position(int slot) {
        return parts.slots.get(slot).position();
    }

    /** The checksum of the slot's content on this node. */
    public long digest(int slot) {
        return parts.slots.get(slot).digest();
    }

    /** The number of replicas whose rows were found to differ from this node's, since the process started. */
    public long mismatchCount() {
        return parts.repair.mismatchCount();
    }

    /** The number of request ids that the slot stores in separate rows. */
    public long requestIds(int slot) {
        return parts.slots.get(slot).sessions().ids();
    }

    public NodeBacklog backlog() {
        return NodeBacklog.of(parts.replies, parts.memory, parts.peers);
    }

    /** The state of a slot on this node, and of its followers where this node is the primary; for traces. */
    public String describe(int slot) {
        return parts.info.describe(slot);
    }

    /** The number of slots whose newest rows may be missing here. Such a replica does not count toward a majority. */
    public int suspectSlotCount() {
        return parts.suspectSlots.slots();
    }

    @Override
    public void tick(long now) {
        parts.coordinator.tick(now);
        parts.catalog.tick(now);
        parts.leases.tick(now);
        parts.peers.tick(now);
        parts.isolation.tick(now);
        parts.probes.tick(now);
        parts.gossip.tick(now);
        parts.moveThrottle.tick(now, parts.requests.served());
        parts.catchUp.queryFollowers(now);
        parts.recentRecords.shrink();
        parts.logTail.shrink();
        parts.primaryRoles.expire(now);
        parts.requests.tick(now);
        parts.busyScripts.tick(now);

        parts.maintenance.tick(now);
        for (Service service : parts.services) {
            service.tick(now);
        }
        parts.handoff.termSwitch().tick(now);
        parts.promotion.termSwitch().tick(now);
        parts.movedSlotCleanup.tick(now);
        parts.sizeReport.tick(now);
        parts.rows.runMaintenance(parts.requests.writes.admission.diskIsFull());
        parts.reports.tick();
        parts.repair.tick(now);
    }

    @Override
    public boolean hasPendingWork() {
        for (Service service : parts.services) {
            if (service.hasPendingWork()) {
                return true;
            }
        }
        return parts.maintenance.hasPendingWork()
                || parts.requests.hasPendingWork()
                || parts.chunkRequests.hasPendingWork()
                || parts.transferInstaller.hasPendingWork()
                || parts.catchUp.hasPendingWork();
    }

    /**
     * Ends an event loop turn. The first three phases append records, so that the fourth sends them in one message per
     * peer and stores them in one batch. Replies depend on both, and so come after that.
     */
    @Override
    public void endTurn(long now) {
        runReadyRequests(now);
        recoverSlots(now);
        continueLongWork(now);
        replicateAndStore(now);
        completeRequests(now);
        advanceTermChanges(now);
        flushFrames();
    }

    /** Client requests run first, because their writes wake blocked clients. Scans, backups and feeds then start their next rounds. */
    private void runReadyRequests(long now) {
        parts.rows.shrinkCache(now);
        parts.requests.beginTurnEnd(now);
        for (Service service : parts.services) {
            service.beginTurnEnd(now);
        }
    }

    /** A slot that starts serving restores its deferred rows and its locks before its waiting requests run. */
    private void recoverSlots(long now) {
        parts.stagedTransfers.endTurn();
        parts.transferInstaller.endTurn();
        parts.termRecovery.endTurn(now);
        parts.chunkRequests.endTurn();
        parts.catchUp.endTurn(now);
        List<PrimaryRole> serving = parts.termRecovery.startServing();
        if (!serving.isEmpty()) {
            parts.requests.writes.deferred.recover(serving);
            parts.transactions.startServing(now, serving);
            parts.requests.slots.startServing(now, serving);
        }
    }

    /** Maintenance runs last, because its rate follows the rows that have been written. */
    private void continueLongWork(long now) {
        for (Service service : parts.services) {
            service.continueLongWork(now);
        }
        parts.requests.continueLargeWrites(now);
        if (parts.maintenance.endTurn(now)) {
            parts.requests.slots.retryWaiting(now);
        }
    }

    private void replicateAndStore(long now) {
        parts.requests.writes.log.endTurn(parts.durableEffects);
        parts.peers.endTurn(now);
        parts.replyCacheSync.sendPending();
        parts.durableEffects.endTurn(now);
        parts.catchUp.advanceGroup(now);
    }

    /** Asks for read confirmations, and sends the replies and messages that no longer wait for a quorum. */
    private void completeRequests(long now) {
        parts.requests.endTurn(now);
        for (Service service : parts.services) {
            service.endTurn(now);
        }
    }

    /** A handoff or a shutdown waits for requests in flight, which may just have completed. */
    private void advanceTermChanges(long now) {
        parts.coordinator.reportActive();
        parts.handoff.termSwitch().endTurn(now);
        parts.promotion.termSwitch().endTurn(now);
        shutdown.endTurn(now);
    }

    /** Any earlier phase may have forwarded a request, or replied to a forwarded one. */
    private void flushFrames() {
        parts.frameSender.flush();
        parts.frameReceiver.endTurn();
    }
}
