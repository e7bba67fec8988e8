package io.ringkv.node.core.replication.move;

import io.ringkv.hashing.Slots;
import io.ringkv.model.cluster.Majority;
import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.node.core.cluster.coordinator.CoordinatorLink;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.replication.primary.Follower;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.recovery.PrimaryRoles;
import io.ringkv.node.core.storage.transfer.MoveThrottle;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.View;

import java.util.List;
import java.util.function.Predicate;

/**
 * Completes slot moves: switches slots to their pending replica set in a new term, once all of that set is in sync
 * (rule T4). The slot's primary requests the term when the learners have every write, because only the primary knows
 * that moment.
 */
public final class Promotion implements PlannedTermSwitch.SwitchPolicy {
    /** Each batch needs a new view on every node, and its slots wait for a few fsyncs. */
    private static final int BATCH_SLOTS = 1024;

    /** The first batches are small, because a switch takes longest on nodes that take part for the first time. */
    private static final int FIRST_BATCH_SLOTS = 4;

    private static final int BATCH_GROWTH = 8;

    private static final long PAUSE_NANOS = 200_000_000L;

    private final NodeConfig config;
    private final PrimaryRoles primaryRoles;
    private final MoveThrottle throttle;
    private final DurableView views;
    private final CoordinatorLink coordinator;
    private final PlannedTermSwitch termSwitch;
    private int batchSize = FIRST_BATCH_SLOTS;
    private boolean promotesGroup;

    public Promotion(
            NodeConfig config,
            PrimaryRoles primaryRoles,
            DurableView views,
            MoveThrottle throttle,
            CoordinatorLink coordinator) {
        this.config = config;
        this.views = views;
        this.primaryRoles = primaryRoles;
        this.throttle = throttle;
        this.coordinator = coordinator;
        this.termSwitch =
                new PlannedTermSwitch(this, coordinator, () -> throttle.pauseNanos(PAUSE_NANOS));
    }

    public PlannedTermSwitch termSwitch() {
        return termSwitch;
    }

    @Override
    public List<PrimaryRole> candidates() {
        if (throttle.paused() || !hasPendingReplicaSet()) {
            batchSize = FIRST_BATCH_SLOTS;
            return List.of();
        }
        List<PrimaryRole> group =
                primaryRoles.all().stream().filter(role -> role.group() != null).toList();
        promotesGroup = !group.isEmpty() && group.stream().allMatch(this::isCandidate);
        if (promotesGroup) {
            return group;
        }
        List<PrimaryRole> ready = primaryRoles.all().stream()
                .filter(role -> role.group() == null && isCandidate(role))
                .toList();
        if (ready.stream().allMatch(this::onlyJoinsLog)) {
            return ready;
        }
        List<PrimaryRole> candidates = ready.subList(
                0, Math.min(ready.size(), Math.min(batchSize, throttle.batchSize(BATCH_SLOTS))));
        // The next batch grows even if these slots turn out to be busy, so that other slots are not
        // starved.
        batchSize = Math.min(BATCH_GROWTH * batchSize, BATCH_SLOTS);
        return candidates;
    }

    /**
     * Whether the slot gets the replica set of the transaction log, and has those replicas already. That colocates it, and a transaction
     * would wait for every batch that has one of its slots.
     */
    private boolean onlyJoinsLog(PrimaryRole role) {
        Assignment log = views.view().assignment(Slots.TRANSACTION_LOG);
        return log != null
                && role.assignment().next().equals(log.voters())
                && role.assignment().learners().isEmpty();
    }

    private boolean isCandidate(PrimaryRole role) {
        return !role.switchingTerm()
                && !role.assignment().next().isEmpty()
                && isStillEligible(role);
    }

    @Override
    public boolean switchesTogether() {
        return promotesGroup;
    }

    /** Whether any slot of this primary has a pending replica set. Usually none has. */
    private boolean hasPendingReplicaSet() {
        return views.view().assignedSlots().stream()
                .map(View.AssignedSlots::assignment)
                .anyMatch(assignment ->
                        !assignment.next().isEmpty() && assignment.primary().equals(config.id()));
    }

    /**
     * Predicts the coordinator's choice of the next primary. A new node gets the slots for which it is the preferred
     * primary, and the others stay here.
     */
    @Override
    public boolean changesPrimary(PrimaryRole role) {
        Assignment current = role.assignment();
        boolean preferredIsNew = !current.voters().contains(current.next().get(0));
        return preferredIsNew
                || !current.next().contains(config.disk())
                || !PrimaryHandoff.isHealthy(views.view().member(config.id()));
    }

    @Override
    public boolean successorIsCaughtUp(PrimaryRole role) {
        return pendingSetIsReady(role, Follower::isCaughtUp);
    }

    @Override
    public boolean isStillEligible(PrimaryRole role) {
        return role.active() && pendingSetIsReady(role, Promotion::isInSync);
    }

    /**
     * Whether the pending replica set can replace the current one. Every learner must meet the condition, and so must a
     * majority of the pending set. If that set is smaller than the current one, all of it must. Otherwise the slot
     * would give up a replica while another one is down or out of sync.
     */
    private boolean pendingSetIsReady(PrimaryRole role, Predicate<Follower> condition) {
        List<Disk> next = role.assignment().next();
        int readyCount = next.stream().anyMatch(voter -> voter.node().equals(config.id())) ? 1 : 0;
        for (Follower follower : role.followers()) {
            boolean isReady = condition.test(follower);
            if (!follower.isVoter() && !isReady) {
                return false;
            }
            readyCount += isReady && next.contains(follower.voter()) ? 1 : 0;
        }
        boolean isSmaller = next.size() < role.assignment().voters().size();
        return readyCount >= (isSmaller ? next.size() : Majority.of(next.size()));
    }

    private static boolean isInSync(Follower follower) {
        return follower.isComplete()
                && follower.matchSequence() >= 0
                && follower.reachable()
                && follower.isOnDisk();
    }

    @Override
    public boolean canWait() {
        return true;
    }

    @Override
    public void requestTerms(List<PrimaryRole> ready) {
        SlotTerms terms = new SlotTerms();
        ready.forEach(role -> terms.add(role.slot().number(), role.term()));
        coordinator.send(
                coordinator.fromThisIncarnation(Verb.PROMOTE).value(terms.encode()),
                termSwitch::onReply);
    }
}
