package io.ringkv.coordinator.core.membership;

import io.ringkv.coordinator.core.liveness.HandoffRequest;
import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.liveness.PrimarySelector;
import io.ringkv.coordinator.core.metadata.Decision;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.coordinator.core.metadata.Target;
import io.ringkv.coordinator.core.placement.InitialPlacement;
import io.ringkv.hashing.Shards;
import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.model.cluster.SuspectScope;
import io.ringkv.model.request.NodeRegistration;
import io.ringkv.protocol.ErrorCode;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/**
 * Decides about nodes that join, return or fail, and about the new terms that follow. Every method reads the state and
 * returns records. Nothing changes before these are committed.
 */
public final class Membership {
    private final Metadata metadata;
    private final NodeStates nodeStates;
    private final PrimarySelector selector;
    private final SuspectStores suspectStores;

    public Membership(Metadata metadata, NodeStates nodeStates) {
        this.metadata = metadata;
        this.nodeStates = nodeStates;
        this.selector = new PrimarySelector(nodeStates);
        this.suspectStores = new SuspectStores(metadata, nodeStates, selector);
    }

    public SuspectStores suspectStores() {
        return suspectStores;
    }

    /**
     * Handles {@code REGISTER_NODE}.
     *
     * @param anotherIsAlive another incarnation with this id has sent a heartbeat within the node timeout
     */
    public Decision register(NodeRegistration request, boolean anotherIsAlive) {
        View view = metadata.view();
        String id = request.id();
        Reply refusal = refusal(view, request, id, anotherIsAlive);
        if (refusal != null) {
            return Decision.replyOnly(refusal);
        }
        Member known = view.member(id);
        long incarnation = request.incarnation();
        Reply reply = Reply.ok().with("cluster", view.clusterId());
        if (known != null && known.incarnation() == incarnation) {
            return Decision.replyOnly(withStoreState(reply, known));
        }
        Member member = member(request, id, known);
        boolean sameDisk = known != null && known.dataId().equals(member.dataId());
        boolean oldDiskReturns = !sameDisk && isStillCounted(view, new Disk(id, member.dataId()));
        if (oldDiskReturns || sameDisk && isOldCopy(known, request)) {
            member = member.withSuspect(true);
        }
        List<MetadataRecord> records = new ArrayList<>();
        records.add(new MetadataRecord.MemberRegistered(member));
        if (known != null) {
            records.addAll(
                    sameDisk && !member.suspect()
                            ? selector.renewTerms(view, id)
                            : selector.failOver(view, id));
        }
        return new Decision(records, withStoreState(reply, member));
    }

    /**
     * Whether a replica set counts on this disk although another disk has replaced it. The returning disk may be any
     * copy of the original.
     */
    private static boolean isStillCounted(View view, Disk disk) {
        return view.assignedSlots().stream()
                .anyMatch(assigned -> assigned.assignment().countsInRecovery(disk));
    }

    /**
     * Whether the disk has no record of the node's last incarnation. It is then an old copy, even if it seems intact.
     */
    private static boolean isOldCopy(@Nullable Member known, NodeRegistration request) {
        return known != null && request.directory().previousIncarnation() != known.incarnation();
    }

    /** Adds the state of the store to the reply. Only the cluster can tell a node that its disk is an old copy. */
    private static Reply withStoreState(Reply reply, Member member) {
        return reply.with("store", member.suspect() ? "doubtful" : "whole");
    }

    private static @Nullable Reply refusal(
            View view, NodeRegistration request, String id, boolean anotherIsAlive) {
        String cluster = request.directory().cluster();
        if (cluster != null && !cluster.equals(view.clusterId())) {
            return Reply.error(
                    ErrorCode.WRONG_CLUSTER,
                    "the data directory of " + id + " belongs to cluster " + cluster
                            + ", and this coordinator serves " + view.clusterId()
                            + "; start the node with the coordinator of its cluster. If that has lost its data"
                            + " directory, start it in an empty one with --rebuild");
        }
        if (view.lacksEpoch(request.directory().epoch())) {
            return Reply.error(
                    ErrorCode.WRONG_CLUSTER,
                    id + " has seen epoch " + request.directory().epoch()
                            + ", of which this coordinator, at " + view.epoch()
                            + ", knows nothing: the coordinator's data directory is an older copy, or "
                            + id
                            + " followed a coordinator that had one. If this machine is a clone of one that"
                            + " is running, start it in an empty data directory; otherwise restore the coordinator's newest directory,"
                            + " and only if that is lost, start the coordinator in an empty one with --rebuild");
        }
        boolean isFirstShard = Shards.indexOf(id) == 0;
        if (!isFirstShard && !isCurrentProcess(view, id, request.incarnation())) {
            return Reply.error(
                    ErrorCode.STARTING,
                    id + " waits until the first shard of its process is admitted");
        }
        Member known = view.member(id);
        if (known != null
                && isFirstShard
                && known.state() == MemberState.REMOVED
                && known.dataId().equals(request.directory().dataId())) {
            return Reply.error(
                    ErrorCode.WRONG_CLUSTER,
                    id + " was removed from the cluster, and its data is out of date;"
                            + " start it with an empty data directory to have it join again");
        }
        String dataId = request.directory().dataId();
        if (known != null && dataId != null && known.hasLostDisk(dataId)) {
            return Reply.error(
                    ErrorCode.WRONG_CLUSTER,
                    id
                            + " was removed from the cluster by force, and its disk was declared lost: its data"
                            + " may be out of date; start it with an empty data directory to have it"
                            + " join again");
        }
        return anotherIsAlive
                ? Reply.error(
                        ErrorCode.STARTING,
                        "another process is registered as " + id
                                + " and has just sent a heartbeat; this one waits until that process is gone. Give each node its own --id")
                : null;
    }

    private static Member member(NodeRegistration request, String id, @Nullable Member known) {
        String dataId = request.directory().dataId();
        boolean isSuspect = request.directory().suspectScope() != SuspectScope.NONE;
        boolean keepsState =
                known != null && known.address().equals(request.address()) && known.isUp();
        MemberState state = known != null && keepsState ? known.state() : MemberState.JOINING;
        return new Member(
                id,
                dataId == null ? "" : dataId,
                request.incarnation(),
                request.host(),
                request.port(),
                request.zone(),
                request.weight(),
                state,
                known == null ? 0 : known.lostEpoch(),
                isSuspect,
                known == null ? 0 : known.clusterPort());
    }

    /** A shard that was removed as surplus returns when its node is configured with it again. */
    boolean awaitsAdmission(Member member) {
        return switch (member.state()) {
            case JOINING, DOWN -> true;
            case UP, DRAINING -> false;
            case REMOVED ->
                nodeStates.isConfigured(member)
                        && isCurrentProcess(metadata.view(), member.id(), member.incarnation());
        };
    }

    /** Whether the first shard of this process is a member. Another process with the same node id must not add shards. */
    static boolean isCurrentProcess(View view, String shard, long incarnation) {
        Member first = view.member(Shards.nodeOf(shard));
        return first != null
                && first.state() != MemberState.REMOVED
                && first.incarnation() == incarnation;
    }

    /** Marks a node as UP that sends heartbeats and responds at its address. */
    public List<MetadataRecord> up(String id) {
        Member member = metadata.view().member(id);
        if (member == null || !awaitsAdmission(member)) {
            return List.of();
        }
        boolean isLeaving = metadata.target().isLeaving(id);
        return List.of(new MetadataRecord.MemberStateChanged(
                id, isLeaving ? MemberState.DRAINING : MemberState.UP));
    }

    /** Returns new primaries for slots without a working one, as far as a replica can take over. */
    List<MetadataRecord> assignMissingPrimaries() {
        View view = metadata.view();
        return selector.successors(
                view,
                assigned -> PrimarySelector.lacksPrimary(view, assigned.assignment())
                        ? assigned.slots()
                        : SlotSet.NONE,
                (assignment, id) -> true,
                false);
    }

    /** Marks an unreachable node as DOWN. This takes one epoch and two records, however many slots it served. */
    public List<MetadataRecord> down(String id) {
        View view = metadata.view();
        Member member = view.member(id);
        if (member == null
                || member.state() == MemberState.DOWN
                || member.state() == MemberState.REMOVED) {
            return List.of();
        }
        List<MetadataRecord> records = new ArrayList<>();
        records.add(new MetadataRecord.MemberStateChanged(id, MemberState.DOWN));
        records.addAll(selector.failOver(view, id));
        return records;
    }

    /**
     * Fails over the slots of a live node if its event loop is stuck or other nodes cannot reach it. They return when
     * it is healthy again.
     */
    List<MetadataRecord> failOverIfStuck(String id) {
        NodeStates.Node node = nodeStates.of(id);
        return node.stalled || node.failsPings()
                ? selector.failOverToHealthy(metadata.view(), id)
                : List.of();
    }

    /** Fails over the slots of live primaries that reach no majority to nodes that do. */
    List<MetadataRecord> failOverPartitioned() {
        return selector.failOverPartitioned(metadata.view());
    }

    /**
     * Handles a primary that hands off slots to other voters. This takes one epoch and one record, however many slots
     * there are.
     */
    Decision handOff(Request request, HandoffRequest handoff) {
        List<MetadataRecord> records = selector.handOff(
                metadata.view(),
                request.argument(0),
                request.longOption(Option.INCARNATION, 0),
                handoff);
        return records.isEmpty()
                ? Decision.replyOnly(
                        Reply.error(
                                ErrorCode.UNAVAILABLE,
                                "none of these slots can go to the named node now; they stay where they are"))
                : new Decision(records, Reply.ok());
    }

    List<Member> membersToFormWith() {
        return metadata.view().members().stream()
                .filter(member -> member.state() == MemberState.UP && !nodeStates.isSurplus(member))
                .toList();
    }

    /** Assigns these slots when the cluster forms, or again while it has no data. */
    public List<MetadataRecord> form(SlotSet slots) {
        List<Member> up = membersToFormWith();
        Target target = metadata.target()
                .withReplicas(metadata.view().replicas())
                .withMembers(Target.ringMembers(up));
        return up.isEmpty()
                ? List.of()
                : List.of(
                        new MetadataRecord.TargetSet(target),
                        InitialPlacement.assign(
                                metadata.view(), up, slots, target.colocation().isColocated()));
    }

    /**
     * Assigns slots that a formed cluster does not have yet. The data of format 1 lacks those of databases 1–15.
     */
    List<MetadataRecord> assignMissing(SlotSet slots) {
        View view = metadata.view();
        SlotSet missing = slots.without(view.slots());
        List<Member> eligible = view.members().stream()
                .filter(Member::isUp)
                .filter(member -> !metadata.target().isLeaving(member.id()))
                .toList();
        return missing.isEmpty() || eligible.isEmpty()
                ? List.of()
                : List.of(InitialPlacement.assign(
                        view, eligible, missing, metadata.target().colocation().isColocated()));
    }

    /** Handles {@code ACTIVE}. A repeated report changes nothing. */
    public Decision active(List<SlotTerms.Entry> terms) {
        SlotTerms newlyActive = new SlotTerms();
        for (SlotTerms.Entry entry : terms) {
            entry.slots().forEach(slot -> {
                if (metadata.history(slot).isNewlyActive(entry.term())) {
                    newlyActive.add(slot, entry.term());
                }
            });
        }
        return newlyActive.isEmpty()
                ? Decision.replyOnly(Reply.ok())
                : new Decision(
                        List.of(new MetadataRecord.TermsActive(
                                SlotTerms.decode(newlyActive.encode()))),
                        Reply.ok());
    }

    /** Returns the metadata changes that follow from a heartbeat. */
    List<MetadataRecord> onHeartbeat(String id) {
        List<MetadataRecord> records = new ArrayList<>();
        NodeStates.Node node = nodeStates.of(id);
        Member member = metadata.view().member(id);
        if (node.writes > 0 && !metadata.writesSeen()) {
            records.add(new MetadataRecord.WritesSeen());
        }
        // An older report does not cover the node's newest slots.
        boolean current = node.epoch >= metadata.view().epoch();
        if (member != null && current && member.suspect() != suspectStores.isSuspect(member)) {
            records.add(new MetadataRecord.SuspectStoreChanged(id, !member.suspect()));
        } else if (member != null && hasOtherClusterPort(member, node)) {
            records.add(withReportedPort(member));
            // All nodes of a new cluster need this record at once, and each view costs every node a
            // sync.
            metadata.view().members().stream()
                    .filter(other -> !other.id().equals(id) && hasReportedFirstPort(other))
                    .forEach(other -> records.add(withReportedPort(other)));
        }
        return records;
    }

    private boolean hasReportedFirstPort(Member member) {
        NodeStates.Node node = nodeStates.of(member.id());
        return member.clusterPort() == 0
                && node.isRegistered(member.incarnation())
                && hasOtherClusterPort(member, node);
    }

    private MetadataRecord withReportedPort(Member member) {
        return new MetadataRecord.MemberRegistered(
                member.withClusterPort(nodeStates.of(member.id()).clusterPort));
    }

    /**
     * The update is delayed for a suspect store, because a new
     * registration record would withdraw the decision to count that store anyway.
     */
    private boolean hasOtherClusterPort(Member member, NodeStates.Node node) {
        return !member.suspect() && member.clusterPort() != node.clusterPort;
    }
}
