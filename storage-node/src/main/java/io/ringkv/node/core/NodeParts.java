package io.ringkv.node.core;

import io.ringkv.model.access.Catalog;
import io.ringkv.model.actor.Network;
import io.ringkv.model.memory.MemoryAccount;
import io.ringkv.node.core.cluster.coordinator.CatalogSync;
import io.ringkv.node.core.cluster.coordinator.CoordinatorLink;
import io.ringkv.node.core.cluster.coordinator.HeartbeatContent;
import io.ringkv.node.core.cluster.gossip.GossipLink;
import io.ringkv.node.core.cluster.peer.ClusterClock;
import io.ringkv.node.core.cluster.peer.CoordinatorRedirect;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Handshakes;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.cluster.peer.Probes;
import io.ringkv.node.core.cluster.peer.ViewFetch;
import io.ringkv.node.core.cluster.pubsub.Broker;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.NodePorts;
import io.ringkv.node.core.execution.background.ScriptKill;
import io.ringkv.node.core.execution.context.ClusterLinks;
import io.ringkv.node.core.execution.context.LocalSlots;
import io.ringkv.node.core.execution.maintenance.Maintenance;
import io.ringkv.node.core.execution.maintenance.MaintenanceContext;
import io.ringkv.node.core.execution.serving.DataRequests;
import io.ringkv.node.core.execution.serving.RequestPath;
import io.ringkv.node.core.execution.write.BusyScripts;
import io.ringkv.node.core.replication.move.MovedSlotCleanup;
import io.ringkv.node.core.replication.move.PrimaryHandoff;
import io.ringkv.node.core.replication.move.Promotion;
import io.ringkv.node.core.replication.move.SizeReport;
import io.ringkv.node.core.replication.primary.CatchUp;
import io.ringkv.node.core.replication.primary.GroupRole;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.ReplyCacheSync;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.replication.recovery.PrimaryRoles;
import io.ringkv.node.core.replication.recovery.TermRecovery;
import io.ringkv.node.core.replication.replica.ChunkRequests;
import io.ringkv.node.core.replication.replica.Fence;
import io.ringkv.node.core.replication.replica.GrantedLeases;
import io.ringkv.node.core.replication.replica.GroupReplica;
import io.ringkv.node.core.replication.replica.PeerRequests;
import io.ringkv.node.core.replication.replica.ReplicaReports;
import io.ringkv.node.core.replication.replica.ReplicaStream;
import io.ringkv.node.core.replication.replica.RowDigests;
import io.ringkv.node.core.replication.replica.SuspectSlots;
import io.ringkv.node.core.replication.scrub.ReadRepairQueue;
import io.ringkv.node.core.replication.scrub.Repair;
import io.ringkv.node.core.request.forward.FrameReceiver;
import io.ringkv.node.core.request.forward.FrameSender;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.request.pending.Traces;
import io.ringkv.node.core.request.retry.ReplyCache;
import io.ringkv.node.core.service.backup.Backups;
import io.ringkv.node.core.service.backup.ScheduleRequests;
import io.ringkv.node.core.service.clients.ClientServices;
import io.ringkv.node.core.service.clients.Isolation;
import io.ringkv.node.core.service.copy.CopySources;
import io.ringkv.node.core.service.copy.LiveCopies;
import io.ringkv.node.core.service.follow.Subscriptions;
import io.ringkv.node.core.service.index.StoredDocuments;
import io.ringkv.node.core.service.scan.Scans;
import io.ringkv.node.core.service.search.Searches;
import io.ringkv.node.core.service.transaction.Transactions;
import io.ringkv.node.core.service.turn.Service;
import io.ringkv.node.core.storage.rows.AccessTimes;
import io.ringkv.node.core.storage.rows.DurableEffects;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.GroupState;
import io.ringkv.node.core.storage.slot.LogTail;
import io.ringkv.node.core.storage.slot.RecentRecords;
import io.ringkv.node.core.storage.slot.SlotTable;
import io.ringkv.node.core.storage.slot.SlotTotals;
import io.ringkv.node.core.storage.slot.StoreCapacity;
import io.ringkv.node.core.storage.transfer.Differences;
import io.ringkv.node.core.storage.transfer.MoveThrottle;
import io.ringkv.node.core.storage.transfer.StagedTransfers;
import io.ringkv.node.core.storage.transfer.TransferInstaller;
import io.ringkv.node.core.storage.transfer.TransferWriter;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.view.Address;
import io.ringkv.redis.RequestParser;
import io.ringkv.redis.request.PermissionCache;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** Constructs the components of a node in dependency order, and wires them together. */
final class NodeParts {
    final Network network;
    final MemoryAccount memory;
    final Rows rows;
    final StoreCapacity capacity;
    final NodeConfig config;
    final DurableView views;
    final Peers peers;
    final Handshakes handshakes;
    final Probes probes;
    final ViewFetch viewFetch;
    final GossipLink gossip;
    final CoordinatorLink coordinator;
    final CatalogSync catalog;
    final DurableEffects durableEffects;
    final PrimaryRoles primaryRoles;
    final CatchUp catchUp;
    final LogTail logTail;
    final RecentRecords recentRecords;
    final StagedTransfers stagedTransfers;
    final TransferInstaller transferInstaller;
    final MoveThrottle moveThrottle;
    final TermRecovery termRecovery;
    final ReplicaStream stream;
    final PeerRequests peerRequests;
    final PeerReplies peerReplies;
    final ReplicaReports reports;
    final ChunkRequests chunkRequests;
    final RequestPath requests;
    final DataRequests data;
    final ReplyCacheSync replyCacheSync;
    final ScriptKill scriptKill;
    final BusyScripts busyScripts;
    final Maintenance maintenance;
    final PrimaryHandoff handoff;
    final Promotion promotion;
    final MovedSlotCleanup movedSlotCleanup;
    final SizeReport sizeReport;
    final Isolation isolation;
    final SuspectSlots suspectSlots;
    final Repair repair;
    final NodeInfo info;
    final NodeStatus status;
    final SlotTable slots;
    final GrantedLeases leases;
    final OperationReplies replies;
    final RequestParser parser;
    final FrameSender frameSender;
    final FrameReceiver frameReceiver;
    final ClientServices clients;
    final Transactions transactions;
    final Scans scans;
    final Searches searches;
    final SettingChanges settings;
    final Backups backups;
    final ScheduleRequests backupSchedule;
    final Subscriptions subscriptions;
    final LiveCopies liveCopies;
    final List<Service> services;

    NodeParts(NodeConfig nodeConfig, NodePorts ports, SlotTable table) {
        slots = table;
        config = nodeConfig;
        network = ports.network();
        memory = ports.memory();
        views = new DurableView(
                ports.disk(),
                ports.shared().epoch(),
                config.clusterId(),
                config.savedEpoch(),
                config.rules());
        rows = new Rows(
                ports.store(),
                config.bounds().rowCacheBytes(),
                config.bounds().deltaLogBytes(),
                memory);
        rows.useFlushMarks(table::flushMark);
        views.listen((now, before, view) ->
                rows.inlineTombstoneKeys(view.format() >= Formats.INLINE_TOMBSTONE_KEYS));
        if (ports.store().writesSlotStatePerBatch()) {
            rows.beforeWriting(slots::addStatesTo);
            views.listen((now, before, view) -> slots.limitJournal(
                    view.format() < Formats.STATE_JOURNAL
                            ? 0
                            : config.bounds().deltaLogBytes() / 2));
        }
        durableEffects = new DurableEffects(rows, ports.disk(), config);
        peers = new Peers(config, ports, views);
        frameSender = new FrameSender(peers);
        PermissionCache permissions =
                new PermissionCache(() -> views.view().format() < Formats.SAFE_DEFAULTS);
        parser = new RequestParser(config.bounds().limits());
        frameReceiver = new FrameReceiver(network, permissions);
        ClusterClock clock = new ClusterClock(ports.clock());
        replies = new OperationReplies(
                network, frameReceiver, new Traces(ports.journal()), memory, peers::messageLimit);

        ReadRepairQueue readRepairQueue = new ReadRepairQueue();
        RoleTable roleTable = new RoleTable();
        SlotTotals totals = new SlotTotals(slots, slot -> roleTable.of(slot) != null);
        capacity = new StoreCapacity(config, rows, slots.bytes(), ports.shared().storeBytes());
        AccessTimes accessTimes = new AccessTimes(config);
        settings = new SettingChanges(config, network, capacity, accessTimes);
        viewFetch = new ViewFetch(views);
        gossip = new GossipLink(config, ports.random(), peers, views, viewFetch, clock);
        Broker broker = new Broker(config, ports, views, peers, gossip::isSuspected);
        handshakes = new Handshakes(
                config,
                ports,
                views,
                peers,
                clock,
                new CoordinatorRedirect(config, () -> knownCoordinator()));
        ReplyCache replyCache = new ReplyCache(slots, config.rules(), memory);
        replyCacheSync = new ReplyCacheSync(roleTable, replyCache);
        LocalSlots storage = new LocalSlots(
                slots,
                roleTable,
                rows,
                totals,
                capacity,
                accessTimes,
                replyCache,
                readRepairQueue,
                durableEffects);
        ClusterLinks cluster =
                new ClusterLinks(views, clock, peers, handshakes, frameSender, broker);
        requests = new RequestPath(config, ports, storage, cluster, replies);
        data = requests.data;
        TransferWriter writer =
                new TransferWriter(rows, config.rules(), config.bounds().transferChunkBytes());
        stagedTransfers = new StagedTransfers(slots, rows);
        transferInstaller = new TransferInstaller(
                slots, rows, writer, stagedTransfers, config.bounds().transferChunkBytes());
        moveThrottle = new MoveThrottle(ports.random());
        logTail = new LogTail(config.bounds().logTailBytes(), memory);
        slots.useTail(logTail);
        Differences differences = new Differences(logTail, memory);
        catchUp = new CatchUp(
                slots,
                roleTable,
                rows,
                config.bounds(),
                moveThrottle,
                views,
                differences,
                replyCacheSync);
        recentRecords = new RecentRecords(config.bounds().logTailBytes() / 2, memory);
        GroupState groupState =
                new GroupState(ports.store(), slots, rows, recentRecords, config.rules());
        primaryRoles = new PrimaryRoles(
                config,
                slots,
                roleTable,
                term -> new GroupRole(term, groupState, durableEffects, config.rules()),
                peers,
                replies,
                catchUp,
                readRepairQueue,
                ports.journal());
        Fence fence = new Fence(views, config.rules());
        GroupReplica groupReplica = new GroupReplica(
                groupState, slots, views, fence, durableEffects, network, config.rules());
        stream = new ReplicaStream(
                slots,
                rows,
                writer,
                stagedTransfers,
                transferInstaller,
                replyCache,
                fence,
                groupReplica,
                durableEffects,
                capacity,
                network,
                config.rules());
        leases = new GrantedLeases(config);
        termRecovery = new TermRecovery(
                config,
                roleTable,
                views,
                peers,
                leases,
                rows,
                writer,
                stagedTransfers,
                transferInstaller,
                durableEffects,
                replyCache,
                catchUp,
                stream,
                ports.journal(),
                this::activated);
        leases.whenExpired(termRecovery::recheck);
        primaryRoles.setRecovery(termRecovery);
        suspectSlots = new SuspectSlots(config, slots, views, ports.disk(), ports.journal());
        RowDigests rowDigests = new RowDigests(slots, rows, fence, views, network);
        reports = new ReplicaReports(
                slots,
                replyCache,
                fence,
                groupReplica,
                leases,
                views,
                rowDigests,
                durableEffects,
                capacity,
                ports);
        repair = new Repair(roleTable, rows, catchUp, readRepairQueue, ports, config.timing());
        chunkRequests = new ChunkRequests(
                slots,
                writer,
                catchUp.reader(),
                differences,
                fence,
                groupReplica,
                network,
                repair::onLocalMismatch);
        peerRequests = new PeerRequests(
                network, handshakes, stream, reports, replyCache, groupReplica, chunkRequests);
        probes = new Probes(network);
        peerReplies = new PeerReplies(peers, primaryRoles, termRecovery, requests.reads, viewFetch);
        maintenance = new Maintenance(
                new MaintenanceContext(
                        config,
                        primaryRoles,
                        roleTable,
                        slots,
                        totals,
                        rows,
                        capacity,
                        accessTimes,
                        requests.writes,
                        views,
                        peers,
                        clock,
                        memory),
                data::submitMaintenance);
        requests.slots.beforeRetry(maintenance::takeTurns);
        clients = new ClientServices(
                config, ports, cluster, storage, requests, replies, maintenance.expiries());
        scans = new Scans(config, ports, cluster, primaryRoles, storage, requests);
        searches = new Searches(
                config,
                ports,
                cluster,
                roleTable,
                requests,
                scans.readBarrier(),
                new StoredDocuments(rows, slots, ports.memory().budget()));
        transactions = new Transactions(config, ports, cluster, storage, requests, scans, replies);
        scriptKill = new ScriptKill(network, peers, requests.writes.background);
        busyScripts = new BusyScripts(network, peers, requests.writes.longOperations);
        info = new NodeInfo(
                config,
                storage,
                groupReplica,
                views,
                requests,
                suspectSlots,
                ports.disk(),
                List.of(
                        primaryRoles,
                        termRecovery,
                        suspectSlots,
                        requests,
                        stream,
                        peers,
                        catchUp,
                        repair,
                        maintenance,
                        clients,
                        transactions,
                        searches,
                        gossip,
                        memory.budget()::addStats));
        HeartbeatContent heartbeat = new HeartbeatContent(config, views, info::health);
        coordinator = new CoordinatorLink(
                config, network, views, heartbeat, clock, moveThrottle, ports.journal());
        heartbeat.countWrites(requests.writes.committer::count);
        heartbeat.reportClientCapacity(network.clientCapacity());
        catalog = new CatalogSync(network, ports.disk(), coordinator, this::catalogChanged);
        requests.scripts.functions().use(catalog);
        gossip.spread(catalog);
        CopySources copySources =
                new CopySources(config, memory, cluster, primaryRoles, storage, requests);
        maintenance.keepTombstonesAbove(copySources::oldestSequenceIn);
        backups = new Backups(
                config,
                network,
                cluster,
                primaryRoles,
                storage,
                requests,
                ports.random(),
                catalog::catalog,
                copySources);
        liveCopies =
                new LiveCopies(config, ports, views, peers, backups, copySources, catalog::catalog);
        backupSchedule = new ScheduleRequests(
                views,
                catalog,
                clock,
                ports.shared().backupDestinations(),
                ports.shared().snapshotSaves());
        subscriptions = new Subscriptions(config, ports, cluster, primaryRoles, storage, requests);
        // Searches follow the scans, whose read barrier they share.
        services = List.of(
                clients,
                transactions,
                scans,
                searches,
                backups,
                backupSchedule,
                subscriptions,
                liveCopies);
        coordinator.trackCatalogVersion(
                catalog::onVersion, () -> catalog.catalog().version());
        status = new NodeStatus(config, views, peers, coordinator);
        coordinator.whenAdmitted(suspectSlots::admitted);
        coordinator.whenRegistered(this::registered);
        heartbeat.reportUnreachable(gossip::suspects, peers::unconnected);
        handoff = new PrimaryHandoff(
                config,
                primaryRoles,
                roleTable,
                views,
                moveThrottle,
                () -> requests.writes.admission.full(),
                coordinator);
        promotion = new Promotion(config, primaryRoles, views, moveThrottle, coordinator);
        movedSlotCleanup = new MovedSlotCleanup(
                config, slots, roleTable, rows, views, moveThrottle, coordinator);
        sizeReport = new SizeReport(primaryRoles, coordinator);
        isolation = new Isolation(config, ports, views, peers, coordinator);
        requests.reads
                .leases()
                .suspendWhile(() -> handoff.termSwitch().isHandingOff()
                        || promotion.termSwitch().isHandingOff());
        // The leases must see a new view before PrimaryRoles, which makes this node's own
        // promise for each new term.
        views.listen(leases);
        views.listen(groupReplica);
        views.listen(suspectSlots);
        views.listen(peers);
        views.listen((now, before, view) -> searches.indexes().viewAdopted());
        views.listen(primaryRoles);
        views.listen((now, before, view) -> termRecovery.recheck());
        views.listen((now, before, view) -> reports.viewAdopted());
        views.listen((now, before, view) -> transactions.viewAdopted());
        views.listen((now, before, view) -> requests.viewAdopted(now));
        views.listen((now, before, view) -> clients.viewAdopted(now));
        views.listen(accessTimes::adopted);
        views.listen((now, before, view) -> network.useFormat(view.format()));
        peers.listen(frameSender);
        peers.listen(primaryRoles);
        peers.listen(requests.scripts);
    }

    private void catalogChanged(Catalog changed) {
        settings.apply(changed.settings());
        busyScripts.use(changed.settings());
        clients.catalogChanged(changed);
        searches.indexes().use(changed.indexes());
    }

    private @Nullable Address knownCoordinator() {
        return coordinator.knownCoordinator();
    }

    /**
     * Reports the active terms again after registering: a rebuilt coordinator knows no active terms, and would keep
     * replicas that were replaced.
     */
    private void registered() {
        suspectSlots.clearForced();
        termRecovery.recheck();
        for (PrimaryRole role : primaryRoles.all()) {
            if (role.active()) {
                reportActive(role);
            }
        }
    }

    private void activated(PrimaryRole role) {
        catchUp.recheckSoon();
        maintenance.expiries().activated(role);
        reportActive(role);
    }

    private void reportActive(PrimaryRole role) {
        Runnable report = () -> coordinator.active(role.slot().number(), role.term());
        if (role.assignment().hasShrunk()) {
            // The report lets the other disks drop their rows, which may be the only synced ones.
            durableEffects.afterSync(report);
        } else {
            report.run();
        }
    }
}
