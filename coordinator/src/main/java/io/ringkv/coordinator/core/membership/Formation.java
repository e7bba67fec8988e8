package io.ringkv.coordinator.core.membership;

import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.metadata.CoordinatorConfig;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.coordinator.core.metadata.Target;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.View;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Decides when a new cluster assigns its slots, and when it assigns them again for late nodes while it has no data.
 * Each formation starts a term for every slot, so nodes that start together are placed together. One formation per node
 * would keep them too busy to send heartbeats.
 */
final class Formation {
    /** Nodes and shards that come this long after the previous one get their slots by the next formation, or by moves. */
    private static final long WAIT_NANOS_MAX = 10_000_000_000L;

    private static final long NEVER = Long.MAX_VALUE;

    private final CoordinatorConfig config;
    private final Metadata metadata;
    private final NodeStates nodeStates;
    private final Membership membership;
    private final Consumer<Supplier<List<MetadataRecord>>> propose;

    private long formAt = NEVER;
    private long dueSince = NEVER;
    private long mostArrivals;
    private boolean waits;
    private long slotsCheckedEpoch = -1;
    private long nodesCheckedEpoch = -1;
    private boolean hasNodeWithoutSlots;

    Formation(
            CoordinatorConfig config,
            Metadata metadata,
            NodeStates nodeStates,
            Membership membership,
            Consumer<Supplier<List<MetadataRecord>>> propose) {
        this.config = config;
        this.metadata = metadata;
        this.nodeStates = nodeStates;
        this.membership = membership;
        this.propose = propose;
    }

    void becameLeader() {
        formAt = NEVER;
        dueSince = NEVER;
    }

    void registered(long now) {
        if (!metadata.view().formed() && formAt == NEVER) {
            formAt = now + config.formAfterNanos();
        }
    }

    void tick(long now) {
        View view = metadata.view();
        boolean isDue = isDue(now);
        long arrivals = view.members().size()
                + view.members().stream().filter(Member::isUp).count();
        dueSince = !isDue ? NEVER : arrivals > mostArrivals ? now : Math.min(dueSince, now);
        mostArrivals = Math.max(mostArrivals, arrivals);
        boolean mayWait = isDue && now - dueSince < WAIT_NANOS_MAX;
        waits = mayWait && (lacksShards(view) || anyNodeIsJoining(view) || isRecovering());
        if (isDue && !waits) {
            propose.accept(() -> isStillDue(view) ? membership.form(config.slots()) : List.of());
        } else if (view.formed()) {
            assignMissingSlots(view);
        }
    }

    boolean waits() {
        return waits;
    }

    private boolean isDue(long now) {
        View view = metadata.view();
        if (view.formed()) {
            return mayFormAgain();
        }
        long up = view.byNode().members().stream().filter(Member::isUp).count();
        return up >= view.replicas() || now >= formAt && up > 0;
    }

    /** A proposal may wait for earlier ones, which can admit nodes or form the cluster. */
    private boolean isStillDue(View decidedIn) {
        return metadata.view().epoch() == decidedIn.epoch()
                && (!decidedIn.formed() || mayFormAgain());
    }

    private boolean anyNodeIsJoining(View view) {
        return view.members().stream()
                .anyMatch(member -> member.state() == MemberState.JOINING
                        && !nodeStates.of(member.id()).failsPings());
    }

    /** Whether the nodes are still starting the terms of the previous formation. */
    private boolean isRecovering() {
        return !metadata.recoveringSlots().isEmpty();
    }

    private void assignMissingSlots(View view) {
        if (slotsCheckedEpoch == view.epoch()) {
            return;
        }
        if (config.slots().without(view.slots()).isEmpty()) {
            slotsCheckedEpoch = view.epoch();
        } else {
            propose.accept(() -> membership.assignMissing(config.slots()));
        }
    }

    private boolean lacksShards(View view) {
        return view.byNode().members().stream()
                .filter(Member::isUp)
                .anyMatch(node ->
                        view.shardsOf(node.id()).stream().filter(Member::isUp).count()
                                < nodeStates.of(node.id()).shards);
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
}
