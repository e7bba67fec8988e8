package io.ringkv.coordinator.core.move;

import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.metadata.CoordinatorConfig;
import io.ringkv.coordinator.core.metadata.Decision;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.coordinator.core.metadata.Target;
import io.ringkv.hashing.RingMember;
import io.ringkv.hashing.Shards;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which members are on the ring. Joining nodes are added, and nodes that are down for too long are removed.
 * Operators can remove nodes and change the number of replicas. This class changes the {@link Target}, and {@link
 * Moves} does the rest.
 */
public final class RingMembership {
    /** Nodes that start together are added together, so that no slot moves twice. */
    static final long SETTLE_NANOS = 2_000_000_000L;

    /** The maximum wait, even if other nodes keep changing. */
    private static final long SETTLE_NANOS_MAX = 5 * SETTLE_NANOS;

    private static final long NEVER = -1;

    static final Decision NOT_FORMED = Decision.refused(
            "the cluster has not formed yet, so it has no data; start its nodes first");

    private final CoordinatorConfig config;
    private final Metadata metadata;
    private final NodeStates nodeStates;
    private final Moves moves;
    private final Map<String, Long> downSince = new TreeMap<>();
    private List<RingMember> wanted = List.of();
    private long wantedSince;
    private long changedSince = NEVER;

    public RingMembership(
            CoordinatorConfig config, Metadata metadata, NodeStates nodeStates, Moves moves) {
        this.nodeStates = nodeStates;
        this.config = config;
        this.metadata = metadata;
        this.moves = moves;
    }

    /** Resets the timers, because a new leader does not know how long nodes have been down. */
    public void becameLeader() {
        downSince.clear();
        wanted = List.of();
        changedSince = NEVER;
    }

    /**
     * Updates the members on the ring after they have been stable for a while. It also removes leaving members that
     * have no data left.
     */
    public List<MetadataRecord> updateRing(long now) {
        View view = metadata.view();
        if (!view.formed()) {
            return List.of();
        }
        trackDownMembers(now, view);
        List<MetadataRecord> removals = removeEmptyMembers();
        if (!removals.isEmpty() || config.manualMoves()) {
            return removals;
        }
        List<RingMember> ringMembers = ringMembers(now);
        if (!ringMembers.equals(wanted)) {
            wanted = ringMembers;
            wantedSince = now;
        }
        boolean differsFromTarget = !ringMembers.equals(metadata.target().members());
        changedSince = differsFromTarget && changedSince != NEVER ? changedSince : now;
        boolean isStable =
                now - wantedSince >= SETTLE_NANOS || now - changedSince >= SETTLE_NANOS_MAX;
        return differsFromTarget && isStable
                ? set(metadata.target().withMembers(ringMembers))
                : List.of();
    }

    private void trackDownMembers(long now, View view) {
        downSince.keySet().removeIf(id -> !isDown(view.member(id)));
        for (Member member : view.members()) {
            if (isDown(member)) {
                downSince.putIfAbsent(member.id(), now);
            }
        }
    }

    private static boolean isDown(@Nullable Member member) {
        return member != null && !member.isUp() && member.state() != MemberState.REMOVED;
    }

    /** Returns the members that belong on the ring: those that are UP, and those on the ring that may return. */
    List<RingMember> ringMembers(long now) {
        Target target = metadata.target();
        List<Member> staying = new ArrayList<>();
        List<Member> overdue = new ArrayList<>();
        for (Member member : metadata.view().members()) {
            boolean known = target.isOnRing(member.id());
            boolean isWanted =
                    known ? !nodeStates.isSurplus(member) : nodeStates.isConfigured(member);
            if (!isWanted
                    || target.isLeaving(member.id())
                    || member.state() == MemberState.REMOVED) {
                continue;
            }
            if (member.isUp()) {
                staying.add(member);
            } else if (known) {
                boolean isOverdue =
                        now - downSince.getOrDefault(member.id(), now) >= config.removeAfterNanos();
                (isOverdue ? overdue : staying).add(member);
            }
        }
        // Nodes that are down stay on the ring if too few other nodes could replace them.
        if (countNodes(staying.stream().map(Member::id)) < target.replicas()) {
            staying.addAll(overdue);
        }
        staying.sort(Comparator.comparing(Member::id));
        return Target.ringMembers(staying);
    }

    private static List<MetadataRecord> set(Target target) {
        return List.of(new MetadataRecord.TargetSet(target));
    }

    /** Removes leaving nodes and surplus shards that have no data left. */
    private List<MetadataRecord> removeEmptyMembers() {
        List<MetadataRecord> records = new ArrayList<>();
        Target target = metadata.target();
        for (Map.Entry<String, Target.Leaving> entry : target.leaving().entrySet()) {
            Member member = metadata.view().member(entry.getKey());
            boolean isRemoval = entry.getValue() == Target.Leaving.GOES;
            if (member == null || isRemoval && moves.slotsNeeding(member.id()).isEmpty()) {
                target = target.withoutLeaving(entry.getKey());
                records.addAll(changeStates(entry.getKey(), state -> true, MemberState.REMOVED));
            }
        }
        for (Member member : metadata.view().members()) {
            // The configuration of a joining shard's process may not be known yet.
            boolean hasJoined =
                    member.state() != MemberState.JOINING && member.state() != MemberState.REMOVED;
            if (hasJoined
                    && nodeStates.isSurplus(member)
                    && !target.isOnRing(member.id())
                    && moves.slotsNeeding(member).isEmpty()) {
                records.add(
                        new MetadataRecord.MemberStateChanged(member.id(), MemberState.REMOVED));
            }
        }
        if (!target.equals(metadata.target())) {
            records.add(new MetadataRecord.TargetSet(target));
        }
        return records;
    }

    /** Returns the records that change the state of those shards of a node whose state matches. */
    private List<MetadataRecord> changeStates(
            String node, Predicate<MemberState> from, MemberState to) {
        return metadata.view().shardsOf(node).stream()
                .filter(shard -> from.test(shard.state()))
                .<MetadataRecord>map(shard -> new MetadataRecord.MemberStateChanged(shard.id(), to))
                .toList();
    }

    /**
     * Handles {@code DRAIN node}: moves the node's data to others. The node stays a member until it is stopped or
     * removed.
     */
    public Decision drain(long now, String id) {
        return startLeaving(now, id, Target.Leaving.DRAINS);
    }

    /**
     * Handles {@code REMOVE_NODE node}: moves the node's data to others and then ends its membership.
     *
     * @param dataId the disk to remove; null for the current one. A late request could otherwise remove a node that has
     *     joined again with another disk
     */
    public Decision remove(long now, String id, @Nullable String dataId) {
        Member member = metadata.view().member(id);
        return member == null || dataId == null || dataId.equals(member.dataId())
                ? startLeaving(now, id, Target.Leaving.GOES)
                : Decision.refused(id
                        + " has joined again with another disk than the one to remove, and stays."
                        + " To remove it anyway, repeat the request");
    }

    private Decision startLeaving(long now, String id, Target.Leaving kind) {
        Member member = metadata.view().byNode().member(id);
        Target target = metadata.target();
        if (kind == Target.Leaving.DRAINS && target.leaving().get(id) == Target.Leaving.GOES) {
            return Decision.refused(id
                    + " is being removed, which drains it too; to keep it as a"
                    + " member, run: kv drain --cancel " + id + ", and then kv drain " + id);
        }
        if (member == null) {
            return Decision.refused("there is no node " + id + "; kv nodes lists all nodes");
        }
        if (member.state() == MemberState.REMOVED) {
            return Decision.replyOnly(Reply.ok());
        }
        if (!metadata.view().formed()) {
            return NOT_FORMED;
        }
        Target currentTarget = currentTarget(now);
        Target without = currentTarget.withLeaving(id, kind);
        long others = countUp(without);
        boolean isInUse = !moves.slotsNeeding(id).isEmpty() || currentTarget.isOnRing(id);
        if (isInUse && others < target.replicas()) {
            return Decision.refused(
                    tooFewNodesMessage(id, others, target.replicas()) + manualMovesHint());
        }
        List<MetadataRecord> records =
                new ArrayList<>(changeStates(id, MemberState.UP::equals, MemberState.DRAINING));
        records.add(new MetadataRecord.TargetSet(without));
        return new Decision(records, Reply.ok());
    }

    private static String tooFewNodesMessage(String without, long nodes, int replicas) {
        if (nodes == 0) {
            return "without " + without + " there would be no node at all; start another one first";
        }
        return "without " + without + " there would be " + nodes + (nodes == 1 ? " node" : " nodes")
                + " for " + replicas
                + " replicas of each key; start another node first, or keep fewer"
                + " replicas: kv set-replicas " + nodes;
    }

    /** Returns the target including newly joined nodes, unless moves are manual. */
    private Target currentTarget(long now) {
        Target target = metadata.target();
        return config.manualMoves() ? target : target.withMembers(ringMembers(now));
    }

    /** Returns how many nodes on the ring are UP. */
    private long countUp(Target target) {
        return countNodes(withoutDownNodes(target).members().stream().map(RingMember::id));
    }

    private static long countNodes(Stream<String> shards) {
        return shards.map(Shards::nodeOf).distinct().count();
    }

    private String manualMovesHint() {
        return config.manualMoves()
                ? "; nodes that have joined are counted after kv rebalance start"
                : "";
    }

    /** Handles {@code DRAIN --cancel node}: puts the node back on the ring. */
    public Decision cancelLeaving(String id) {
        Member member = metadata.view().member(id);
        if (member == null || !metadata.target().leaving().containsKey(id)) {
            return Decision.refused("node " + id + " is not leaving; nothing was changed");
        }
        List<MetadataRecord> records =
                new ArrayList<>(changeStates(id, MemberState.DRAINING::equals, MemberState.UP));
        List<RingMember> members = new ArrayList<>(metadata.target().members());
        members.addAll(Target.ringMembers(metadata.view().shardsOf(id).stream()
                .filter(shard -> !nodeStates.isSurplus(shard))
                .toList()));
        members.sort(Comparator.comparing(RingMember::id));
        records.add(new MetadataRecord.TargetSet(
                metadata.target().withoutLeaving(id).withMembers(members)));
        return new Decision(records, Reply.ok());
    }

    /** Handles {@code SET_REPLICAS n}. */
    public Decision setReplicas(long now, String number) {
        if (!number.matches("[1-7]")) {
            return Decision.refused("the number of replicas is 1 to 7, not " + number);
        }
        int replicas = Integer.parseInt(number);
        if (!metadata.view().formed()) {
            return NOT_FORMED;
        }
        Target target = currentTarget(now);
        long up = countUp(target);
        if (replicas > up) {
            return Decision.refused(replicas + " replicas need as many nodes, and " + up
                    + " are UP; start more nodes first" + manualMovesHint());
        }
        boolean shrinks = metadata.view().assignedSlots().stream()
                .anyMatch(assigned -> assigned.assignment().voters().size() > replicas);
        Target newTarget = shrinks && !config.manualMoves() ? withoutDownNodes(target) : target;
        return new Decision(set(newTarget.withReplicas(replicas)), Reply.ok());
    }

    /**
     * Removes nodes that are DOWN from the ring, so that no live replica is dropped in favour of a missing one. Nodes
     * that return are added again.
     */
    private Target withoutDownNodes(Target target) {
        return target.withMembers(target.members().stream()
                .filter(onRing -> isUp(metadata.view().member(onRing.id())))
                .toList());
    }

    private static boolean isUp(@Nullable Member member) {
        return member != null && member.isUp();
    }
}
