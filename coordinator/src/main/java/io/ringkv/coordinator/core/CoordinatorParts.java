package io.ringkv.coordinator.core;

import io.ringkv.coordinator.core.catalog.AccessWarnings;
import io.ringkv.coordinator.core.catalog.CatalogChanges;
import io.ringkv.coordinator.core.catalog.CatalogPropagation;
import io.ringkv.coordinator.core.catalog.EnforcedCatalog;
import io.ringkv.coordinator.core.connection.ConnectionOwner;
import io.ringkv.coordinator.core.connection.CoordinatorHandshakes;
import io.ringkv.coordinator.core.connection.Forwarding;
import io.ringkv.coordinator.core.connection.Subscribers;
import io.ringkv.coordinator.core.group.CandidateCheck;
import io.ringkv.coordinator.core.group.CoordinatorGroup;
import io.ringkv.coordinator.core.group.CoordinatorMembers;
import io.ringkv.coordinator.core.group.FormatUpgrade;
import io.ringkv.coordinator.core.group.Rebuild;
import io.ringkv.coordinator.core.group.RebuildViewCollector;
import io.ringkv.coordinator.core.group.WaitingCoordinators;
import io.ringkv.coordinator.core.legacy.FullStopUpgrade;
import io.ringkv.coordinator.core.liveness.FailureDetector;
import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.liveness.Probing;
import io.ringkv.coordinator.core.loss.ForcedRemoval;
import io.ringkv.coordinator.core.loss.LossAcceptance;
import io.ringkv.coordinator.core.loss.LossReport;
import io.ringkv.coordinator.core.loss.LostMajorities;
import io.ringkv.coordinator.core.membership.Heartbeats;
import io.ringkv.coordinator.core.membership.LeaderMaintenance;
import io.ringkv.coordinator.core.membership.Membership;
import io.ringkv.coordinator.core.membership.Registration;
import io.ringkv.coordinator.core.metadata.CoordinatorConfig;
import io.ringkv.coordinator.core.metadata.EpochJump;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.coordinator.core.metadata.Proposals;
import io.ringkv.coordinator.core.move.Colocator;
import io.ringkv.coordinator.core.move.Moves;
import io.ringkv.coordinator.core.move.Rebalance;
import io.ringkv.coordinator.core.move.RingMembership;
import io.ringkv.coordinator.core.status.ClusterStatus;
import io.ringkv.coordinator.core.status.SafeToStop;
import io.ringkv.coordinator.core.status.SlowRecoveries;
import io.ringkv.coordinator.port.MetadataLog;
import io.ringkv.model.actor.Network;
import io.ringkv.model.actor.WallClock;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The components of a coordinator, built in order and wired together. */
final class CoordinatorParts {
    final CoordinatorConfig config;
    final Network network;
    final MetadataLog log;
    final Consumer<String> journal;
    final Metadata metadata = new Metadata();
    final NodeStates nodeStates = new NodeStates();
    final Membership membership = new Membership(metadata, nodeStates);
    final Moves moves = new Moves(metadata, nodeStates);
    final SlowRecoveries recoveries = new SlowRecoveries(metadata);
    final FullStopUpgrade fullStop = new FullStopUpgrade(metadata);
    final PauseDetector pauseDetector = new PauseDetector();
    final List<ConnectionOwner> connectionOwners = new ArrayList<>();
    final CoordinatorGroup group;
    final WaitingCoordinators waitingCoordinators;
    final Forwarding forwarding;
    final Proposals proposals;
    final Subscribers subscribers;
    final FailureDetector detector;
    final CoordinatorHandshakes handshakes;
    final Queries queries;
    final LeaderMaintenance maintenance;
    final RingMembership ringMembership;
    final Colocator colocator;
    final FormatUpgrade formatUpgrade;
    final CoordinatorMembers members;
    final OperatorRequests operatorRequests;
    final NodeRequests nodeRequests;
    final CatalogPropagation catalogPropagation = new CatalogPropagation(metadata, nodeStates);
    final CatalogChanges catalogChanges;
    final AccessWarnings accessWarnings;
    final EnforcedCatalog enforcedCatalog;
    /** The time of the event that is being handled. */
    long now;

    private @Nullable RebuildViewCollector rebuild;

    CoordinatorParts(
            CoordinatorConfig config,
            Network network,
            MetadataLog log,
            WallClock clock,
            Consumer<String> journal) {
        this.config = config;
        this.network = network;
        this.log = log;
        this.journal = journal;
        this.handshakes = new CoordinatorHandshakes(config, network, metadata, log);
        this.group = new CoordinatorGroup(metadata, log::group, handshakes::cluster);
        this.waitingCoordinators = new WaitingCoordinators(log::group, () -> now);
        this.forwarding = new Forwarding(network, config.secret(), metadata, log::group);
        this.proposals =
                new Proposals(metadata, log, new EpochJump(config.epochJump()), fullStop::refusal);
        this.accessWarnings = new AccessWarnings(metadata);
        this.enforcedCatalog = new EnforcedCatalog(network, config.secret(), metadata, log::group);
        this.subscribers = new Subscribers(network);
        Probing probing = new Probing(network, config.secret(), metadata::view);
        this.detector =
                new FailureDetector(config, nodeStates, probing, metadata::view, this::declareDown);
        this.formatUpgrade = new FormatUpgrade(
                network,
                metadata,
                nodeStates,
                fullStop,
                () -> log.group().self(),
                config.crossSlot());
        this.catalogChanges = new CatalogChanges(
                metadata, nodeStates, proposals, formatUpgrade, catalogPropagation);
        this.colocator = new Colocator(metadata, nodeStates, moves, journal);
        LossReport lossReport = new LossReport(metadata);
        LostMajorities lostMajorities = new LostMajorities(metadata);
        ClusterStatus status = new ClusterStatus(
                metadata,
                nodeStates,
                lossReport,
                lostMajorities,
                recoveries,
                group::unreachableReasons,
                () -> detector.isInGracePeriod(now));
        this.queries = new Queries(
                metadata,
                status,
                new SafeToStop(metadata, nodeStates),
                handshakes,
                formatUpgrade,
                waitingCoordinators,
                accessWarnings,
                colocator,
                clock);
        this.maintenance = new LeaderMaintenance(
                config, metadata, nodeStates, membership, proposals::propose, journal);
        this.ringMembership = new RingMembership(config, metadata, nodeStates, moves);
        CandidateCheck candidateCheck = new CandidateCheck(network, log);
        this.members = new CoordinatorMembers(log, metadata, moves, candidateCheck, journal);
        this.operatorRequests = new OperatorRequests(
                metadata,
                proposals,
                ringMembership,
                new Rebalance(metadata, nodeStates, moves, colocator, ringMembership, () -> now),
                lossReport,
                new LossAcceptance(metadata, nodeStates, lostMajorities),
                new ForcedRemoval(metadata, nodeStates, ringMembership, lostMajorities),
                () -> now,
                journal);
        Registration registration = new Registration(
                config,
                handshakes,
                metadata,
                nodeStates,
                membership,
                moves,
                proposals,
                maintenance,
                () -> now,
                clock,
                journal);
        this.nodeRequests = new NodeRequests(
                metadata,
                handshakes,
                proposals,
                group,
                registration,
                new Heartbeats(
                        metadata,
                        nodeStates,
                        membership,
                        proposals,
                        probing,
                        colocator,
                        clock,
                        config.nodeTimeoutNanos()),
                this::rebuilding);
        connectionOwners.addAll(
                List.of(probing, forwarding, candidateCheck, formatUpgrade, enforcedCatalog));
    }

    /** Returns the component that has opened this connection, and has not closed it yet. */
    Optional<ConnectionOwner> ownerOf(long connection) {
        return connectionOwners.stream().filter(owner -> owner.owns(connection)).findFirst();
    }

    /** Rebuilds the metadata from the nodes' saved views, unless the log has metadata (rule M4). */
    void rebuild(Set<String> lostNodes) {
        RebuildViewCollector collector =
                new RebuildViewCollector(new Rebuild(lostNodes), network, config.secret(), journal);
        rebuild = collector;
        connectionOwners.add(collector);
    }

    /** Whether a rebuild was requested, even if the log has metadata. */
    boolean rebuildRequested() {
        return rebuild != null;
    }

    /** The collector that gathers the nodes' views for a rebuild; null once there is metadata. */
    @Nullable
    RebuildViewCollector rebuilding() {
        return metadata.created() ? null : rebuild;
    }

    private void declareDown(String id, String reason) {
        proposals.propose(() -> {
            List<MetadataRecord> records = membership.down(id);
            if (!records.isEmpty()) {
                journal.accept(id + " is DOWN: " + reason);
            }
            return records;
        });
    }
}
