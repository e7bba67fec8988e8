package io.ringkv.coordinator.core.membership;

import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.metadata.CoordinatorConfig;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.coordinator.core.metadata.Target;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The periodic work of the leading coordinator. It creates and forms the cluster, and forms it again while it has no
 * data. It finds primaries for slots that could not fail over at once, and lets suspect stores (which may have lost
 * recent writes) count if there is no other way. Each change is proposed until the state shows it, because any proposal
 * may be lost.
 */
public final class LeaderMaintenance {
    private static final String SUSPECT_STORES_ACCEPTED =
            "some slots have no majority of intact stores left: suspect stores now count for quorums; the last writes before the power cut may be lost";

    private static final long HEARTBEAT_NANOS = 500_000_000L;

    /** Shards that join after the first write get their slots by moves, which takes longer. */
    private static final long SHARDS_WAIT_NANOS = 10_000_000_000L;

    private final CoordinatorConfig config;
    private final Metadata metadata;
    private final NodeStates nodeStates;
    private final Membership membership;
    private final Consumer<Supplier<List<MetadataRecord>>> propose;
    private final Consumer<String> journal;
    private long formAt = Long.MAX_VALUE;
    private long dueSince = Long.MAX_VALUE;
    private boolean waitsForShards;
    private final SlotWaits suspectWaits = new SlotWaits();
    private long slotsCheckedEpoch = -1;
    private long nodesCheckedEpoch = -1;
    private boolean hasNodeWithoutSlots;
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
    }

    /** Resets the timers of an earlier term as leader. */
    public void becameLeader() {
        formAt = Long.MAX_VALUE;
        dueSince = Long.MAX_VALUE;
        suspectWaits.clear();
    }

    /** Records a registration. The first one starts the wait for other nodes. */
    void registered(long now) {
        if (!metadata.view().formed() && formAt == Long.MAX_VALUE) {
            formAt = now + config.formAfterNanos();
        }
    }

    public void tick(long now) {
        if (!metadata.created()) {
            propose.accept(this::createIfNew);
            return;
        }
        formIfDue(now);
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

    private List<MetadataRecord> createIfNew() {
        return metadata.created()
                ? List.of()
                : List.of(new MetadataRecord.ClusterCreated(
                        config.clusterId(),
                        config.clusterName(),
                        config.replicas(),
                        config.virtualNodes()));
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

    private void formIfDue(long now) {
        View view = metadata.view();
        if (!view.formed()) {
            long up = view.byNode().members().stream().filter(Member::isUp).count();
            boolean isDue = up >= view.replicas() || now >= formAt && up > 0;
            dueSince = isDue ? Math.min(dueSince, now) : Long.MAX_VALUE;
            waitsForShards = isDue && now - dueSince < SHARDS_WAIT_NANOS && lacksShards(view);
            if (isDue && !waitsForShards) {
                propose.accept(
                        () -> metadata.view().formed() ? List.of() : membership.form(slots()));
            }
        } else if (mayFormAgain()) {
            propose.accept(() -> mayFormAgain() ? membership.form(slots()) : List.of());
        } else if (slotsCheckedEpoch != view.epoch()) {
            slotsCheckedEpoch = view.epoch();
            if (!slots().without(view.slots()).isEmpty()) {
                slotsCheckedEpoch = -1;
                propose.accept(() -> membership.assignMissing(slots()));
            }
        }
    }

    private boolean lacksShards(View view) {
        return view.byNode().members().stream()
                .filter(Member::isUp)
                .anyMatch(node ->
                        view.shardsOf(node.id()).stream().filter(Member::isUp).count()
                                < nodeStates.of(node.id()).shards);
    }

    /** Whether a new cluster has its nodes, and waits for their further shards, which need the newest format. */
    public boolean waitsForShards() {
        return waitsForShards;
    }

    /** Returns the slots that the cluster has. Members of the first format support only those of database 0. */
    private SlotSet slots() {
        return metadata.view().format() > Formats.FIRST
                ? config.slots()
                : config.slots().intersection(SlotSet.HASH_SLOTS);
    }

    private boolean mayFormAgain() {
        return !metadata.writesSeen() && !nodeStates.anyWrites() && anyNodeHasNoSlots();
    }

    /** Whether a node is UP and has no slots, because it is not on the ring yet. This is computed once for each view. */
    private boolean anyNodeHasNoSlots() {
        View view = metadata.view();
        if (nodesCheckedEpoch != view.epoch()) {
            nodesCheckedEpoch = view.epoch();
            Set<String> holders = new TreeSet<>();
            for (View.AssignedSlots assigned : view.assignedSlots()) {
                assigned.assignment().voters().stream().map(Disk::node).forEach(holders::add);
            }
            List<Member> up = membership.membersToFormWith();
            hasNodeWithoutSlots = up.stream().anyMatch(member -> !holders.contains(member.id()))
                    && !Target.ringMembers(up).equals(metadata.target().members());
        }
        return hasNodeWithoutSlots;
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
