package io.ringkv.node.core.replication.move;

import io.ringkv.hashing.Locations;
import io.ringkv.hashing.Slots;
import io.ringkv.node.core.cluster.coordinator.CoordinatorLink;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.replication.primary.Follower;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.replication.recovery.PrimaryRoles;
import io.ringkv.node.core.storage.transfer.MoveThrottle;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.ColocatedSlots;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Hands off primary roles to other nodes (rule T9). Roles return to the preferred primary once it is in sync, one batch
 * of slots at a time. If this node is shutting down or its disk is full, all roles are handed off. The coordinator
 * starts the terms of the new primaries. Colocated slots leave in one batch with the transaction log, and any that were
 * left behind follow it.
 */
public final class PrimaryHandoff implements PlannedTermSwitch.SwitchPolicy {
    private static final int BATCH_SLOTS = 512;
    private static final long PAUSE_NANOS = 100_000_000L;

    private final NodeConfig config;
    private final PrimaryRoles primaryRoles;
    private final RoleTable roleTable;
    private final DurableView views;
    private final MoveThrottle throttle;
    private final BooleanSupplier diskFull;
    private final CoordinatorLink coordinator;
    private final PlannedTermSwitch termSwitch;
    private boolean leaving;
    private SlotSet colocated = SlotSet.NONE;

    /** The next primary of the colocated slots, which is chosen once for each batch; null for none. */
    private @Nullable String commonSuccessor;

    public PrimaryHandoff(
            NodeConfig config,
            PrimaryRoles primaryRoles,
            RoleTable roleTable,
            DurableView views,
            MoveThrottle throttle,
            BooleanSupplier diskFull,
            CoordinatorLink coordinator) {
        this.config = config;
        this.primaryRoles = primaryRoles;
        this.roleTable = roleTable;
        this.views = views;
        this.throttle = throttle;
        this.diskFull = diskFull;
        this.coordinator = coordinator;
        this.termSwitch = new PlannedTermSwitch(this, coordinator, this::pauseNanos);
    }

    public PlannedTermSwitch termSwitch() {
        return termSwitch;
    }

    /** From now on, hands off every role that another node can take. */
    public void handOffAll() {
        leaving = true;
        termSwitch.recheckSoon();
    }

    @Override
    public List<PrimaryRole> candidates() {
        List<PrimaryRole> candidates = new ArrayList<>();
        colocated = ColocatedSlots.of(views.view());
        commonSuccessor = colocated.isEmpty() ? null : chooseCommonSuccessor();
        if (!isUrgent() && commonSuccessor == null && !hasHealthyPreferredPrimary()) {
            return candidates;
        }
        int batchMax = batchSize();
        for (PrimaryRole role : primaryRoles.all()) {
            // Unless the coordinator has declined a handoff, the first candidates suffice.
            if (candidates.size() >= batchMax && termSwitch.failedTries() == 0) {
                break;
            }
            if (role.active() && !role.switchingTerm() && successor(role) != null) {
                candidates.add(role);
            }
        }
        return nextBatch(candidates, batchMax);
    }

    /**
     * Returns the next batch of candidates. Each failed attempt moves on to another batch, so that roles that the
     * coordinator declined do not block the others. The coordinator may know that their successor is unhealthy.
     */
    private List<PrimaryRole> nextBatch(List<PrimaryRole> eligible, int batchMax) {
        int batches = Math.max(1, (eligible.size() + batchMax - 1) / batchMax);
        int from = termSwitch.failedTries() % batches * batchMax;
        return eligible.subList(from, Math.min(from + batchMax, eligible.size()));
    }

    /**
     * Only roles that return to their preferred primary are throttled under client load, because no shutdown or full
     * disk waits for them.
     */
    private int batchSize() {
        if (leaving || commonSuccessor != null) {
            return SlotSet.SLOTS;
        }
        return diskFull.getAsBoolean() ? BATCH_SLOTS : throttle.batchSize(BATCH_SLOTS);
    }

    private @Nullable String chooseCommonSuccessor() {
        PrimaryRole log = roleTable.of(Slots.TRANSACTION_LOG);
        if (log == null) {
            Member manager = views.view().primaryOf(Slots.TRANSACTION_LOG);
            boolean mustTryOthers = isUrgent() && termSwitch.failedTries() > 0;
            return manager == null || mustTryOthers || ColocatedSlots.isComplete(views.view())
                    ? null
                    : manager.id();
        }
        Follower successor = ownSuccessor(log);
        if (successor == null) {
            return null;
        }
        String node = successor.voter().node();
        return isUrgent() || isBetterPlace(node) && canTakeAllColocated(node) ? node : null;
    }

    /**
     * Colocated slots load one node wherever they are. Handing them back would pause the whole database, and put it on a
     * process whose code is not compiled yet.
     */
    private boolean isBetterPlace(String preferred) {
        Member other = views.view().member(preferred);
        Member self = views.view().member(config.id());
        return other == null
                || self == null
                || other.weight() > self.weight()
                || !Locations.regionOf(other.zone()).equals(Locations.regionOf(self.zone()));
    }

    private boolean canTakeAllColocated(String node) {
        for (PrimaryRole role : primaryRoles.all()) {
            if (colocated.contains(role.slot().number())
                    && (!role.active() || eligibleFollower(role, node) == null)) {
                return false;
            }
        }
        return true;
    }

    private @Nullable Follower eligibleFollower(PrimaryRole role, @Nullable String node) {
        for (Follower follower : role.followers()) {
            if (follower.voter().node().equals(node) && canBecomePrimary(follower)) {
                return follower;
            }
        }
        return null;
    }

    @Override
    public boolean switchesTogether() {
        return commonSuccessor != null;
    }

    private long pauseNanos() {
        return isUrgent() ? PAUSE_NANOS : throttle.pauseNanos(PAUSE_NANOS);
    }

    @Override
    public boolean isStillEligible(PrimaryRole role) {
        return successor(role) != null;
    }

    @Override
    public boolean changesPrimary(PrimaryRole role) {
        return true;
    }

    @Override
    public boolean successorIsCaughtUp(PrimaryRole role) {
        Follower successor = successor(role);
        return successor != null && successor.isCaughtUp();
    }

    @Override
    public boolean canWait() {
        return !isUrgent();
    }

    @Override
    public void requestTerms(List<PrimaryRole> roles) {
        Map<String, BitSet> slotsBySuccessor = new TreeMap<>();
        for (PrimaryRole role : roles) {
            Follower successor = successor(role);
            if (successor != null) {
                slotsBySuccessor
                        .computeIfAbsent(
                                successor.voter().node(), node -> new BitSet(SlotSet.SLOTS))
                        .set(role.slot().number());
            }
        }
        StringJoiner lines = new StringJoiner("\n");
        slotsBySuccessor.forEach((node, slots) -> lines.add(node + " " + SlotSet.of(slots)));
        coordinator.send(
                coordinator
                        .fromThisIncarnation(Verb.HAND_OVER)
                        .value(lines.toString().getBytes(StandardCharsets.UTF_8)),
                termSwitch::onReply);
    }

    private boolean isUrgent() {
        return leaving || diskFull.getAsBoolean();
    }

    /**
     * Whether this node is the primary of slots whose preferred primary is another node that is healthy again. Usually
     * there are none.
     */
    private boolean hasHealthyPreferredPrimary() {
        View view = views.view();
        for (View.AssignedSlots assigned : view.assignedSlots()) {
            Assignment assignment = assigned.assignment();
            String preferred = assignment.voters().get(0).node();
            boolean prefersOtherNode =
                    assignment.primary().equals(config.id()) && !preferred.equals(config.id());
            if (prefersOtherNode && isHealthy(view.member(preferred))) {
                return true;
            }
        }
        return false;
    }

    static boolean isHealthy(@Nullable Member member) {
        return member != null && member.isUp() && !member.suspect();
    }

    /**
     * Returns the follower that should become primary; null if there is none. A follower that has every write comes
     * first. After a failed handoff the choice moves on to the next follower.
     */
    private @Nullable Follower ownSuccessor(PrimaryRole role) {
        boolean urgent = isUrgent();
        if (staysHere(role)) {
            return null;
        }
        List<Follower> eligible = new ArrayList<>(2);
        for (Follower follower : role.followers()) {
            // Requests would wait until an overloaded node has started their slot's term.
            boolean isPreferred =
                    follower.index() == 0 && !follower.peer().roundTrip().isSlow();
            if ((urgent || isPreferred) && canBecomePrimary(follower)) {
                eligible.add(follower);
            }
        }
        if (eligible.stream().anyMatch(Follower::isCaughtUp)) {
            eligible.removeIf(follower -> !follower.isCaughtUp());
        }
        return eligible.isEmpty() ? null : eligible.get(termSwitch.failedTries() % eligible.size());
    }

    /** Like {@link #ownSuccessor}, but a colocated slot goes its own way only if it cannot stay here. */
    private @Nullable Follower successor(PrimaryRole role) {
        if (!colocated.contains(role.slot().number()) || staysHere(role)) {
            return ownSuccessor(role);
        }
        Follower common = eligibleFollower(role, commonSuccessor);
        return common == null && isUrgent() ? ownSuccessor(role) : common;
    }

    private boolean staysHere(PrimaryRole role) {
        return !isUrgent() && role.assignment().voters().get(0).node().equals(config.id());
    }

    private boolean canBecomePrimary(Follower follower) {
        return follower.isVoter()
                && follower.isComplete()
                && follower.reachable()
                && isHealthy(views.view().member(follower.voter().node()));
    }
}
