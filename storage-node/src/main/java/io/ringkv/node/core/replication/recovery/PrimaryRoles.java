package io.ringkv.node.core.replication.recovery;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.config.InvariantViolation;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.replication.primary.CatchUp;
import io.ringkv.node.core.replication.primary.Follower;
import io.ringkv.node.core.replication.primary.FollowersOutOfSync;
import io.ringkv.node.core.replication.primary.GroupRole;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.replication.scrub.ReadRepairQueue;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.slot.SlotTable;
import io.ringkv.node.port.Journal;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.ConsistencyGroup;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/**
 * Keeps this node's primary roles. It starts and ends roles when views arrive, and updates followers when their
 * connections change.
 */
public final class PrimaryRoles implements DurableView.Listener, Peers.Listener, StatsSource {
    private static final long EXPIRE_INTERVAL_NANOS = 50_000_000L;

    private final NodeConfig config;
    private final SlotTable slots;
    private final RoleTable table;
    private final LongFunction<GroupRole> newGroupRole;
    private final Peers peers;
    private final OperationReplies replies;
    private final CatchUp catchUp;
    private final FollowersOutOfSync followersOutOfSync;
    private final ReadRepairQueue readRepairQueue;
    private final Journal journal;
    private long expireAt;
    private final List<PrimaryRole> roles = new ArrayList<>();
    /** Roles with pending writes. Some of them may have none left. */
    private final List<PrimaryRole> busy = new ArrayList<>();

    private final Consumer<PrimaryRole> markBusy = busy::add;

    private @Nullable TermRecovery recovery;

    /** @param readRepairQueue collects slots whose transfers reach another digest than expected */
    public PrimaryRoles(
            NodeConfig config,
            SlotTable slots,
            RoleTable table,
            LongFunction<GroupRole> newGroupRole,
            Peers peers,
            OperationReplies replies,
            CatchUp catchUp,
            ReadRepairQueue readRepairQueue,
            Journal journal) {
        this.config = config;
        this.slots = slots;
        this.table = table;
        this.newGroupRole = newGroupRole;
        this.peers = peers;
        this.replies = replies;
        this.catchUp = catchUp;
        this.followersOutOfSync = catchUp.followersOutOfSync();
        this.readRepairQueue = readRepairQueue;
        this.journal = journal;
    }

    /** A setter, because the term recovery itself depends on this object. */
    public void setRecovery(TermRecovery newRecovery) {
        recovery = newRecovery;
    }

    public List<PrimaryRole> all() {
        return roles;
    }

    @Override
    public Reply addStats(Reply stats) {
        return stats.withItem(StatsSource.count("slots-primary", roles.size()));
    }

    @Override
    public void adopted(long now, View before, View view) {
        replies.epoch(view.epoch());
        GroupRole oldGroup = table.group();
        table.group(groupRoleIn(view));
        int started = 0;
        int ended = 0;
        for (Slot slot : slots.of(view.changedSince(before))) {
            Assignment assignment = view.assignment(slot.number());
            PrimaryRole role = table.of(slot.number());
            boolean termEnded =
                    role != null && (assignment == null || assignment.term() != role.term());
            if (assignment != null && (role == null || termEnded) && isMine(assignment)) {
                begin(slot, assignment, role);
                started++;
            } else if (role != null && termEnded) {
                role.stepDown();
            } else if (role != null && assignment != null) {
                changeLearners(role, assignment);
            }
            ended += termEnded ? 1 : 0;
        }
        if (oldGroup != null && !view.group().exists()) {
            oldGroup.dissolve();
        }
        if (ended > 0) {
            roles.removeIf(PrimaryRole::hasEnded);
            followersOutOfSync.removeEnded();
        }
        if (started + ended > 0) {
            journal.event("epoch " + view.epoch() + ": primary of " + roles.size() + " slots, "
                    + started + " terms start here, " + ended + " end");
        }
    }

    private @Nullable GroupRole groupRoleIn(View view) {
        Assignment log = view.assignment(Slots.TRANSACTION_LOG);
        if (log == null || !view.group().exists() || !isMine(log)) {
            return null;
        }
        GroupRole current = table.group();
        return current != null && current.term() == log.term()
                ? current
                : newGroupRole.apply(log.term());
    }

    private boolean isMine(Assignment assignment) {
        return assignment.primary().equals(config.id())
                && assignment.primaryIncarnation() == config.incarnation();
    }

    /** @param before this node's role in the previous term of the slot that it knows of; null for none */
    private void begin(Slot slot, Assignment assignment, @Nullable PrimaryRole before) {
        Disk self = config.disk();
        PrimaryRole role =
                new PrimaryRole(table, slot, assignment, self, replies, config.rules(), markBusy);
        InvariantViolation.require(
                role.inOwnReplicaSet(), "a primary is a voter of its own replica set");
        GroupRole group = table.group();
        if (group != null && ConsistencyGroup.SLOTS.contains(slot.number())) {
            group.add(role);
        }
        List<Follower> voters = new ArrayList<>();
        for (int i = 0; i < assignment.voters().size(); i++) {
            Disk voter = assignment.voters().get(i);
            if (!voter.equals(self)) {
                voters.add(follower(role, voter, i));
            }
        }
        setFollowers(role, voters);
        if (before != null) {
            role.inheritWritesFrom(before);
        }
        table.begin(role);
        roles.add(role);
        if (recovery != null) {
            recovery.begin(role);
        }
    }

    /** Updates the learners of a role whose term continues. */
    private void changeLearners(PrimaryRole role, Assignment assignment) {
        if (!role.assignment().next().equals(assignment.next())) {
            role.assignment(assignment);
            setFollowers(
                    role, role.followers().stream().filter(Follower::isVoter).toList());
        }
    }

    /** Gives the role these voters, and the learners of its assignment. */
    private void setFollowers(PrimaryRole role, List<Follower> voters) {
        List<Follower> all = new ArrayList<>(voters);
        for (Disk learner : role.assignment().learners()) {
            all.add(follower(role, learner, -1));
        }
        role.followers(all);
    }

    private Follower follower(PrimaryRole role, Disk disk, int index) {
        return new Follower(role, disk, index, peers.of(disk.node()), followersOutOfSync);
    }

    @Override
    public void opened(long now, Peer peer) {
        catchUp.recheckSoon();
    }

    @Override
    public void lost(long now, Peer peer) {
        GroupRole group = table.group();
        if (group != null) {
            group.lost(peer);
        }
        markOutOfSync(now, follower -> follower.peer() == peer);
        if (recovery != null) {
            recovery.peerLost(peer);
        }
    }

    @Override
    public void fellBehind(long now, Peer peer) {
        markOutOfSync(now, follower -> follower.peer() == peer && follower.receivesRecords());
    }

    private void markOutOfSync(long now, Predicate<Follower> isAffected) {
        for (PrimaryRole role : roles) {
            for (Follower follower : role.followers()) {
                if (isAffected.test(follower)) {
                    follower.outOfSync(now);
                }
            }
        }
    }

    /**
     * Handles a refusal of the slot's record or transfer at this stream position. The replica is brought in sync again.
     */
    public void refused(long now, Peer peer, int slot, long streamPosition) {
        PrimaryRole role = table.of(slot);
        if (role == null) {
            return;
        }
        for (Follower follower : role.followers()) {
            if (follower.peer() == peer && follower.isRefusalRelevant(streamPosition)) {
                if (follower.keepsRefusingSync(streamPosition)) {
                    // This node's own rows may be corrupt, so that its transfers are wrong. A check
                    // will read them.
                    readRepairQueue.request(slot);
                }
                follower.refused(now, config.timing().reconnectNanos());
            }
        }
    }

    /** Fails the writes that have timed out. */
    public void expire(long now) {
        if (now < expireAt) {
            return;
        }
        expireAt = now + EXPIRE_INTERVAL_NANOS;
        busy.removeIf(role -> role.expire(now));
    }
}
