package io.ringkv.coordinator.core;

import io.ringkv.coordinator.core.connection.ConnectionOwner;
import io.ringkv.coordinator.core.group.RebuildViewCollector;
import io.ringkv.coordinator.core.liveness.SentinelSelector;
import io.ringkv.coordinator.core.metadata.CoordinatorConfig;
import io.ringkv.coordinator.core.metadata.LogEntry;
import io.ringkv.coordinator.core.status.ViewChanges;
import io.ringkv.coordinator.port.LogEvents;
import io.ringkv.coordinator.port.LogGroup;
import io.ringkv.coordinator.port.MetadataLog;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.actor.Network;
import io.ringkv.model.actor.WallClock;
import io.ringkv.protocol.Push;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.actor.Actor;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.protocol.view.View;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A coordinator as a state machine without IO: dispatches each event to its component, and applies the entries that the
 * log commits. It never sees a value, and the data path does not need it.
 */
public final class CoordinatorCore implements Actor, LogEvents {
    /**
     * Moves are delayed for this long after a view change, so that slots whose terms have just started are served
     * first.
     */
    private static final long MOVE_DELAY_NANOS = 250_000_000L;

    private final CoordinatorParts parts;
    private final RequestRouter router;
    private Consumer<String> whenCreated = cluster -> {};
    private long viewChangedAt;
    private long timesElected;

    /** @param journal receives events for operators; never part of a decision */
    public CoordinatorCore(
            CoordinatorConfig config,
            Network network,
            MetadataLog log,
            WallClock clock,
            Consumer<String> journal) {
        parts = new CoordinatorParts(config, network, log, clock, journal);
        router = new RequestRouter(parts);
    }

    /**
     * Makes a new coordinator rebuild the metadata from the nodes' saved views instead of creating a new cluster,
     * unless its log has metadata (rule M4). Call before {@link #start}.
     *
     * @param lostNodes nodes that are permanently lost
     */
    public void rebuild(Set<String> lostNodes) {
        parts.rebuild(lostNodes);
    }

    /** Sets the cluster id from the data directory; empty for none. Call before {@link #start}. */
    public void setSavedCluster(String cluster) {
        parts.handshakes.setSavedCluster(cluster);
    }

    /** Sets the callback that receives the cluster id as soon as it is known. Call before {@link #start}. */
    public void whenCreated(Consumer<String> action) {
        whenCreated = action;
    }

    /** The newest view. */
    public View view() {
        return parts.metadata.view();
    }

    /** The number of slots whose replicas are not yet on their target nodes. */
    public int slotsToMove() {
        return parts.moves.remaining().size();
    }

    @Override
    public void start(long at) {
        parts.now = at;
        parts.pauseDetector.start(at);
        parts.group.start(at);
        parts.enforcedCatalog.start();
    }

    @Override
    public void request(long at, long connection, long sequence, Request request) {
        parts.now = at;
        parts.pauseDetector.onEvent(at);
        router.request(connection, sequence, request);
    }

    @Override
    public void connected(long at, long connection) {
        parts.now = at;
        parts.ownerOf(connection).ifPresent(owner -> owner.connected(connection));
    }

    @Override
    public void reply(long at, long connection, Reply reply) {
        parts.now = at;
        parts.ownerOf(connection).ifPresent(owner -> owner.reply(connection, reply));
    }

    @Override
    public void push(long at, long connection, Push push) {
        // A coordinator subscribes to no view.
    }

    @Override
    public void disconnected(long at, long connection) {
        parts.now = at;
        Optional<ConnectionOwner> owner = parts.ownerOf(connection);
        if (owner.isPresent()) {
            owner.get().disconnected(connection);
            return;
        }
        parts.handshakes.disconnected(connection);
        parts.subscribers.remove(connection);
        String id = parts.nodeStates.byConnection(connection);
        if (id != null) {
            parts.nodeStates.of(id).connection = -1;
            if (parts.proposals.leading()) {
                parts.detector.suspect(parts.now, id);
            }
        }
    }

    @Override
    public void tick(long at) {
        parts.now = at;
        parts.pauseDetector.onEvent(at);
        parts.connectionOwners.forEach(owner -> owner.tick(at));
        // Asking the log takes longer than all the rest of a follower's tick.
        LogGroup group = parts.log.group();
        parts.group.tick(parts.now, group);
        parts.members.tick(group);
        Coordinator leader = group.remoteLeader();
        if (leader != null) {
            parts.detector.follows(leader.id());
        }
        if (!parts.proposals.leading()) {
            return;
        }
        RebuildViewCollector collector = parts.rebuilding();
        if (collector != null) {
            parts.proposals.propose(
                    () -> parts.metadata.created() ? List.of() : collector.records());
            return;
        }
        parts.formatUpgrade.tickAsLeader(parts.now);
        parts.proposals.propose(() -> parts.formatUpgrade.upgradeRecords(parts.now));
        // No node can register before a full-stop upgrade has raised the format.
        if (parts.pauseDetector.wasRecentlyPaused(parts.now) || parts.fullStop.isPending()) {
            parts.detector.extendGracePeriod(parts.now);
        }
        parts.detector.tick(parts.now);
        parts.proposals.propose(() -> SentinelSelector.records(view(), parts.nodeStates));
        parts.recoveries.tick(parts.now);
        parts.maintenance.tick(parts.now);

        parts.proposals.propose(parts.group::membershipRecords);
        if (!parts.maintenance.waitsToForm()) {
            parts.proposals.propose(() -> parts.ringMembership.updateRing(parts.now));
        }
        parts.proposals.propose(() -> parts.colocator.next(parts.now));
        if (parts.now - viewChangedAt >= MOVE_DELAY_NANOS) {
            parts.proposals.propose(parts.moves::next);
        }
    }

    @Override
    public void endTurn(long at) {
        parts.now = at;
        parts.catalogPropagation.endTurn(at);
    }

    // Events of the metadata log

    /** A running coordinator may get a snapshot as well, when it lags too far behind the leader. */
    @Override
    public void restored(long at, byte[] snapshot) {
        parts.now = at;
        View before = parts.metadata.view();
        parts.metadata.restore(snapshot);
        enforceCatalog();
        publishChange(before);
    }

    private void enforceCatalog() {
        parts.enforcedCatalog.metadataChanged(
                parts.proposals.leading() && parts.rebuilding() == null);
    }

    private void publishChange(View before) {
        if (parts.metadata.view().epoch() != before.epoch()) {
            viewChangedAt = parts.now;
            parts.subscribers.push(before, parts.metadata.view());
        }
        if (parts.metadata.created() && before.clusterId().isEmpty()) {
            whenCreated.accept(parts.metadata.view().clusterId());
        }
    }

    @Override
    public void committed(long at, byte[] bytes) {
        parts.now = at;
        LogEntry entry = LogEntry.decode(bytes);
        View before = parts.metadata.view();
        boolean created = parts.metadata.created();
        long catalogBefore = parts.metadata.catalog().version();
        boolean applied = parts.metadata.apply(entry);
        enforceCatalog();
        if (parts.metadata.catalog().version() != catalogBefore) {
            parts.subscribers.announceCatalog(parts.metadata.catalog().version());
        }
        if (!created && parts.metadata.created()) {
            // Members of a rebuilt cluster need time to register again.
            parts.detector.becameLeader(parts.now);
        }
        publishChange(before);
        if (parts.metadata.view().epoch() != before.epoch()) {
            parts.journal.accept("epoch " + parts.metadata.view().epoch() + ": "
                    + ViewChanges.describe(entry, before, parts.metadata.view()));
        }
        if (parts.proposals.leading()) {
            parts.colocator.metadataChanged();
        }
        parts.proposals.committed(entry, applied);
    }

    /** Returns how often this coordinator has become the leader. */
    public long timesElected() {
        return timesElected;
    }

    @Override
    public void leading(long at, boolean nowLeading) {
        parts.now = at;
        if (nowLeading && !parts.proposals.leading()) {
            timesElected++;
            parts.nodeStates.clear();
            parts.detector.becameLeader(parts.now);
            parts.maintenance.becameLeader();
            parts.formatUpgrade.becameLeader();
            parts.fullStop.restartWait(parts.now);
            parts.ringMembership.becameLeader();
            parts.colocator.becameLeader(parts.now);
            if (parts.accessWarnings.isUnrestricted()) {
                parts.journal.accept(Catalog.NO_USERS_WARNING);
            }
            if (parts.rebuildRequested() && parts.metadata.created()) {
                parts.journal.accept(
                        "--rebuild is ignored: this coordinator has the metadata of cluster "
                                + parts.metadata.view().clusterId()
                                + "; a rebuild needs an empty data directory");
            }
        }
        parts.proposals.leading(nowLeading);
        enforceCatalog();
    }

    @Override
    public void appendFailed(long at) {
        parts.now = at;
        parts.proposals.failAppended();
    }

    @Override
    public void membersChanged(long at, long number, String problem) {
        parts.now = at;
        parts.members.changed(number, problem);
    }

    @Override
    public byte[] snapshot() {
        return parts.metadata.snapshot();
    }
}
