package io.ringkv.protocol.view;

import io.ringkv.hashing.Locations;
import io.ringkv.protocol.Formats;

import org.jspecify.annotations.Nullable;

import java.util.BitSet;
import java.util.List;
import java.util.function.Predicate;

/**
 * The cluster's metadata at one epoch; immutable. Until the cluster has formed, no slot has an assignment. Newer views
 * replace older ones, never the reverse (rule M4).
 */
public final class View {
    /** An assignment with the non-empty set of slots that have it. */
    public record AssignedSlots(Assignment assignment, SlotSet slots) {}

    private final String clusterId;
    private final String clusterName;
    private final long epoch;
    private final int replicas;
    private final int virtualNodes;
    private final List<Member> members;
    private final Assignments assignments;
    private final EpochGaps gaps;
    private final List<Coordinator> coordinators;
    private final int format;
    private final List<Sentinel> sentinels;
    private final ConsistencyGroup group;

    /** The text form, created lazily and cached, because many clients may request it and encoding is not cheap. */
    private volatile byte @Nullable [] encoded;

    /** The result of {@link #byNode}, once it is known. */
    private volatile @Nullable View byNode;

    /** Creates a view without coordinators. */
    public View(
            String clusterId,
            String clusterName,
            long epoch,
            int replicas,
            int virtualNodes,
            List<Member> members,
            List<AssignedSlots> assignedSlots,
            EpochGaps gaps) {
        this(
                clusterId,
                clusterName,
                epoch,
                replicas,
                virtualNodes,
                members,
                assignedSlots,
                gaps,
                List.of());
    }

    /**
     * @param members sorted by id
     * @param assignedSlots in any order, no slot in two of them; slots in none are unassigned
     * @param gaps earlier epochs that never occurred in this view's history
     * @param coordinators sorted by id; empty in older views
     */
    public View(
            String clusterId,
            String clusterName,
            long epoch,
            int replicas,
            int virtualNodes,
            List<Member> members,
            List<AssignedSlots> assignedSlots,
            EpochGaps gaps,
            List<Coordinator> coordinators) {
        this(
                clusterId,
                clusterName,
                epoch,
                replicas,
                virtualNodes,
                members,
                Assignments.of(assignedSlots),
                gaps,
                coordinators,
                Formats.CURRENT,
                List.of(),
                ConsistencyGroup.NONE);
    }

    View(
            String clusterId,
            String clusterName,
            long epoch,
            int replicas,
            int virtualNodes,
            List<Member> members,
            Assignments assignments,
            EpochGaps gaps,
            List<Coordinator> coordinators,
            int format,
            List<Sentinel> sentinels,
            ConsistencyGroup group) {
        this.clusterId = clusterId;
        this.clusterName = clusterName;
        this.epoch = epoch;
        this.replicas = replicas;
        this.virtualNodes = virtualNodes;
        this.members = List.copyOf(members);
        this.assignments = assignments;
        this.gaps = gaps;
        this.coordinators = List.copyOf(coordinators);
        this.format = format;
        this.sentinels = List.copyOf(sentinels);
        this.group = group;
    }

    /** Returns the initial view: epoch 0, without members. */
    public static View none() {
        return new View("", "", 0, 0, 0, List.of(), List.of(), EpochGaps.NONE);
    }

    /** Returns the format that every member supports; see {@link Formats}. */
    public int format() {
        return format;
    }

    /** Returns the nodes with a Sentinel port that can serve clients. Each of them names the first as the master. */
    public List<Sentinel> sentinels() {
        return sentinels;
    }

    /** Returns the node that the Sentinels name as the master; null if there is none. */
    public @Nullable Member sentinelMaster() {
        return sentinels().isEmpty() ? null : member(sentinels().get(0).node());
    }

    public View withSentinels(List<Sentinel> newSentinels) {
        return with(format, newSentinels, group);
    }

    public View withFormat(int newFormat) {
        return with(newFormat, sentinels, group);
    }

    public ConsistencyGroup group() {
        return group;
    }

    public View with(ConsistencyGroup newGroup) {
        return with(format, sentinels, newGroup);
    }

    /** Returns the slots of the consistency group; none without one. */
    public SlotSet groupSlots() {
        return group.exists() ? slots().intersection(ConsistencyGroup.SLOTS) : SlotSet.NONE;
    }

    /** Returns those of the slots that can get a new term by themselves: all of the consistency group, or none of it. */
    public SlotSet withoutPartOfGroup(SlotSet slots) {
        SlotSet ofGroup = groupSlots();
        return ofGroup.without(slots).isEmpty() ? slots : slots.without(ofGroup);
    }

    private View with(int newFormat, List<Sentinel> newSentinels, ConsistencyGroup newGroup) {
        return new View(
                clusterId,
                clusterName,
                epoch,
                replicas,
                virtualNodes,
                members,
                assignments,
                gaps,
                coordinators,
                newFormat,
                newSentinels,
                newGroup);
    }

    byte @Nullable [] encoded() {
        return encoded;
    }

    void encoded(byte[] text) {
        encoded = text;
    }

    public String clusterId() {
        return clusterId;
    }

    public String clusterName() {
        return clusterName;
    }

    public long epoch() {
        return epoch;
    }

    public EpochGaps gaps() {
        return gaps;
    }

    /** Returns the members of the metadata log with their addresses. */
    public List<Coordinator> coordinators() {
        return coordinators;
    }

    /** Whether the given epoch is not part of this view's history: it is newer, or lies in a gap. */
    public boolean lacksEpoch(long seen) {
        return seen > epoch || gaps.contains(seen);
    }

    public int replicas() {
        return replicas;
    }

    public int virtualNodes() {
        return virtualNodes;
    }

    public List<Member> members() {
        return members;
    }

    public @Nullable Member member(String id) {
        for (Member member : members) {
            if (member.id().equals(id)) {
                return member;
            }
        }
        return null;
    }

    /** Returns the shards of a node that have not been removed. */
    public List<Member> shardsOf(String node) {
        return members.stream()
                .filter(member ->
                        member.state() != MemberState.REMOVED && member.node().equals(node))
                .toList();
    }

    /** Returns this view with one member for each node. Only servers know of shards. */
    public View byNode() {
        View known = byNode;
        if (known == null) {
            known = members.stream().anyMatch(member -> member.shard() > 0)
                    ? NodeView.of(this)
                    : this;
            byNode = known;
        }
        return known;
    }

    /** Returns the member that has exactly this disk, or null. The disk's node may be a member with another disk. */
    public @Nullable Member holder(Disk voter) {
        Member member = member(voter.node());
        return member != null && member.dataId().equals(voter.dataId()) ? member : null;
    }

    /** Whether the disk's node is UP, and has this disk. */
    public boolean isUp(Disk voter) {
        Member holder = holder(voter);
        return holder != null && holder.isUp();
    }

    /** Compares the live nodes that a node reaches, itself included, with the others. A node in a minority gets less than 0. */
    public int reachableMinusUnreachable(String node, Predicate<String> isUnreachable) {
        int difference = 1;
        for (Member member : members) {
            if (member.shard() == 0 && member.isUp() && !member.id().equals(node)) {
                difference += isUnreachable.test(member.id()) ? -1 : 1;
            }
        }
        return difference;
    }

    Assignments assignments() {
        return assignments;
    }

    public @Nullable Assignment assignment(int slot) {
        return assignments.get(slot);
    }

    /** Returns each assignment with its slots, ordered by first slot. There are far fewer assignments than slots. */
    public List<AssignedSlots> assignedSlots() {
        return assignments.assignedSlots();
    }

    /** Returns the slots that have an assignment. */
    public SlotSet slots() {
        BitSet assigned = new BitSet(SlotSet.SLOTS);
        assignedSlots().forEach(group -> group.slots().addTo(assigned));
        return SlotSet.of(assigned);
    }

    /** Returns the slots whose assignment differs from that view's, including those that have none any more. */
    public SlotSet changedSince(View before) {
        return assignments.changedSince(before.assignments);
    }

    /** Whether this is {@link #none}, because no view has been received from a coordinator yet. */
    public boolean isNone() {
        return epoch == 0;
    }

    /** Whether slots have been assigned. */
    public boolean formed() {
        return assignments.get(0) != null;
    }

    /** Returns the slot's primary, or null if there is none. */
    public @Nullable Member primaryOf(int slot) {
        Assignment assignment = assignment(slot);
        return assignment == null ? null : member(assignment.primary());
    }

    /** Returns the usable replica nearest to a location, if it is nearer than the primary; otherwise null. */
    public @Nullable Member nearerReplica(Assignment assignment, String location) {
        Member primary = member(assignment.primary());
        int best = primary == null ? Locations.FAR : Locations.distance(location, primary.zone());
        Member nearest = null;
        for (Disk voter : assignment.voters()) {
            Member holder = holder(voter);
            if (holder != null
                    && holder.isUp()
                    && !holder.suspect()
                    && Locations.distance(location, holder.zone()) < best) {
                best = Locations.distance(location, holder.zone());
                nearest = holder;
            }
        }
        return nearest;
    }
}
