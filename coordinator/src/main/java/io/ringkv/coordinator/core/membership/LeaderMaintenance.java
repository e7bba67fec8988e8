package io.ringkv.coordinator.core.membership;

import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.metadata.CoordinatorConfig;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.coordinator.core.metadata.Target;
import io.ringkv.model.access.Catalog;
import io.ringkv.model.settings.Setting;
import io.ringkv.model.settings.Settings;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The periodic work of the leading coordinator. It creates the cluster, and drives its {@link Formation}. It finds
 * primaries for slots that could not fail over at once, and lets suspect stores (which may have lost recent writes)
 * count if there is no other way. Each change is proposed until the state shows it, because any proposal may be lost.
 */
public final class LeaderMaintenance {
    private static final String SUSPECT_STORES_ACCEPTED =
            "some slots have no majority of intact stores left: suspect stores now count for quorums; the last writes before the power cut may be lost";

    private static final long HEARTBEAT_NANOS = 500_000_000L;

    private final CoordinatorConfig config;
    private final Metadata metadata;
    private final NodeStates nodeStates;
    private final Membership membership;
    private final Consumer<Supplier<List<MetadataRecord>>> propose;
    private final Consumer<String> journal;
    private final Formation formation;
    private final SlotWaits suspectWaits = new SlotWaits();
    private long primariesCheckedEpoch = -1;
    private long primariesCheckedAt;
    private long partitionsCheckedAt;
    private boolean canAssignPrimaries;

    public LeaderMaintenance(
            CoordinatorConfig config,
            Metadata metadata,
            NodeStates nodeStates,
            Membership membership,
            Consumer<Supplier<List<MetadataRecord>>> propose,
            Consumer<String> journal) {
        this.config = config;
        this.metadata = metadata;
        this.nodeStates = nodeStates;
        this.membership = membership;
        this.propose = propose;
        this.journal = journal;
        this.formation = new Formation(config, metadata, nodeStates, membership, propose);
    }

    /** Resets the timers of an earlier term as leader. */
    public void becameLeader() {
        formation.becameLeader();
        suspectWaits.clear();
    }

    /** Records a registration. The first one starts the wait for other nodes. */
    void registered(long now) {
        formation.registered(now);
    }

    public void tick(long now) {
        if (!metadata.created()) {
            propose.accept(this::createIfNew);
            return;
        }
        formation.tick(now);
        failOverStuckNodes();
        failOverPartitionedNodes(now);
        assignMissingPrimaries(now);
        acceptSuspectStoresIfDue(now);
    }

    /**
     * Finds new primaries for slots whose primary is gone. It checks once in each view. While a store is suspect it
     * checks once per heartbeat interval, because a store that catches up does not change the view.
     */
    private void assignMissingPrimaries(long now) {
        long epoch = metadata.view().epoch();
        boolean mayHaveChanged = anySuspectStore() && now - primariesCheckedAt > HEARTBEAT_NANOS;
        if (primariesCheckedEpoch != epoch || mayHaveChanged) {
            primariesCheckedEpoch = epoch;
            primariesCheckedAt = now;
            canAssignPrimaries = !membership.assignMissingPrimaries().isEmpty();
        }
        if (canAssignPrimaries) {
            propose.accept(membership::assignMissingPrimaries);
        }
    }

    /** The cluster has its setting before any node registers, so that no request is served without it. */
    private List<MetadataRecord> createIfNew() {
        if (metadata.created()) {
            return List.of();
        }
        MetadataRecord created = new MetadataRecord.ClusterCreated(
                config.clusterId(), config.clusterName(), config.replicas(), config.virtualNodes());

        return List.of(
                created,
                new MetadataRecord.FormatRaised(Formats.CURRENT),
                new MetadataRecord.CatalogChanged(Catalog.NONE.with(Settings.NONE.with(
                        Setting.CROSS_SLOT, config.crossSlot().toString()))),
                new MetadataRecord.TargetSet(Target.NONE
                        .withReplicas(config.replicas())
                        .withColocation(config.colocation())));
    }

    private void failOverStuckNodes() {
        for (Member member : metadata.view().members()) {
            NodeStates.Node node = nodeStates.of(member.id());
            boolean isJoining = member.state() == MemberState.JOINING;
            if ((member.isUp() || isJoining) && node.stalled || isJoining && node.failsPings()) {
                propose.accept(() -> failOverIfStuck(member.id()));
            }
        }
    }

    private List<MetadataRecord> failOverIfStuck(String id) {
        List<MetadataRecord> records = membership.failOverIfStuck(id);
        if (!records.isEmpty()) {
            journal.accept(id
                    + (nodeStates.of(id).stalled
                            ? " is stuck, its disk may hang"
                            : " does not answer at its advertised address")
                    + ": others become primaries of its slots");
        }
        return records;
    }

    /** Checks as often as nodes report their connections. */
    private void failOverPartitionedNodes(long now) {
        boolean any = metadata.view().members().stream()
                .anyMatch(member -> member.isUp()
                        && nodeStates.of(member.id()).unconnectedPeers.hasAny());
        if (any && now - partitionsCheckedAt > HEARTBEAT_NANOS) {
            partitionsCheckedAt = now;
            propose.accept(this::failOverPartitioned);
        }
    }

    private List<MetadataRecord> failOverPartitioned() {
        List<MetadataRecord> records = membership.failOverPartitioned();
        if (!records.isEmpty()) {
            View view = metadata.view();
            view.assignedSlots().stream()
                    .map(View.AssignedSlots::assignment)
                    .filter(assignment -> nodeStates.lacksMajority(view, assignment))
                    .map(Assignment::primary)
                    .distinct()
                    .forEach(id -> journal.accept(
                            id + " has no connection to " + nodeStates.of(id).unconnectedPeers
                                    + ": others become primaries of its slots"));
        }
        return records;
    }

    /** Whether late nodes are about to get their slots by a formation, which is faster than moves. */
    public boolean waitsToForm() {
        return formation.waits();
    }

    private boolean anySuspectStore() {
        return metadata.view().members().stream().anyMatch(Member::suspect);
    }

    private void acceptSuspectStoresIfDue(long now) {
        boolean anySuspectStore = anySuspectStore();
        SlotSet slots = anySuspectStore ? membership.suspectStores().blockedSlots() : SlotSet.NONE;
        suspectWaits.waiting(
                now,
                anySuspectStore ? membership.suspectStores().waitingForMinority() : SlotSet.NONE);
        if (slots.isEmpty()) {
            return;
        }
        SlotSet timedOut = suspectWaits.waitingSince(now - config.restartWaitNanos());
        propose.accept(() -> {
            List<MetadataRecord> records = membership.suspectStores().accept(timedOut);
            if (!records.isEmpty()) {
                journal.accept(SUSPECT_STORES_ACCEPTED);
            }
            return records;
        });
    }
}
