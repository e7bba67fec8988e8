package io.ringkv.coordinator.core.metadata;

import io.ringkv.model.access.Catalog;
import io.ringkv.model.cluster.Majority;
import io.ringkv.model.cluster.SlotMap;
import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.protocol.legacy.OldFormats;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.ConsistencyGroup;
import io.ringkv.protocol.view.Coordinator;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.EpochGaps;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.Sentinel;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The state that results from replaying the metadata log. Only {@link #apply} changes it, and it makes no decisions, so
 * the same entries give the same state on every coordinator. An entry that is based on another state is skipped
 * everywhere. This happens to entries that were appended twice, or by a leader with a stale state.
 */
public final class Metadata implements MetadataRecord.Handler {
    private String clusterId = "";
    private String clusterName = "";
    private int replicas;
    private int virtualNodes;
    private long version;
    private long epoch;
    private boolean writesSeen;
    private EpochGaps gaps = EpochGaps.NONE;
    private List<Coordinator> coordinators = List.of();
    private PossibleLoss loss = PossibleLoss.NONE;
    private final Map<String, Member> members = new TreeMap<>();
    private final SlotMap<SlotState> slots = new SlotMap<>();
    private Target target = Target.NONE;
    private int format = OldFormats.FIRST;
    private List<Sentinel> sentinels = List.of();
    private ConsistencyGroup consistencyGroup = ConsistencyGroup.NONE;
    private Catalog catalog = Catalog.NONE;
    private View view = View.none();

    /** Returns the number of applied entries, which is the version on which new entries are based. */
    public long version() {
        return version;
    }

    public View view() {
        return view;
    }

    public boolean created() {
        return !clusterId.isEmpty();
    }

    /** Whether any write may have been acknowledged. From then on, replica sets change only by moving data. */
    public boolean writesSeen() {
        return writesSeen;
    }

    /** Returns the users with their password hashes, which are not part of the view that clients get. */
    public Catalog catalog() {
        return catalog;
    }

    /** Returns the nodes on which data belongs. */
    public Target target() {
        return target;
    }

    /** Returns the possible loss of data that no operator has acknowledged yet. */
    public PossibleLoss loss() {
        return loss;
    }

    public SlotHistory history(int slot) {
        SlotState state = slots.get(slot);
        return state == null ? SlotHistory.NONE : state.history();
    }

    /** Returns the slots whose state matches. The condition is tested once for all slots with the same state. */
    public SlotSet slotsWhere(Predicate<SlotState> condition) {
        return slots.where(condition);
    }

    /** Returns {@link SlotState#replicaSets} of a slot; none while the slot is unassigned. */
    public List<List<Disk>> replicaSets(int slot) {
        SlotState state = slots.get(slot);
        return state == null ? List.of() : state.replicaSets();
    }

    /**
     * Returns the number of slots in term recovery for each primary. Slots without a live majority of their replica set
     * are left out, because their recovery cannot finish.
     */
    public Map<String, Integer> recoveringSlots() {
        Map<String, Integer> byPrimary = new TreeMap<>();
        slots.forEach((state, slotSet) -> {
            boolean canFinish =
                    state.isRecovering() && Majority.of(state.assignment().voters(), view::isUp);
            if (canFinish) {
                byPrimary.merge(state.assignment().primary(), slotSet.size(), Integer::sum);
            }
        });
        return byPrimary;
    }

    /** Applies an entry. Returns false if it is based on another state and was skipped. */
    public boolean apply(LogEntry entry) {
        if (entry.basedOn() != version) {
            return false;
        }
        version++;
        if (entry.changesView()) {
            epoch++;
        }
        for (MetadataRecord record : entry.records()) {
            record.accept(this);
        }
        if (entry.changesView()) {
            publish();
        }
        return true;
    }

    private void publish() {
        List<View.AssignedSlots> assignedSlots = new ArrayList<>();
        slots.groups(SlotState::assignment)
                .forEach((assignment, slotSet) ->
                        assignedSlots.add(new View.AssignedSlots(assignment, slotSet)));
        view = new View(
                        clusterId,
                        clusterName,
                        epoch,
                        replicas,
                        virtualNodes,
                        new ArrayList<>(members.values()),
                        assignedSlots,
                        gaps,
                        coordinators)
                .withFormat(format)
                .withSentinels(sentinels);
        consistencyGroup = consistencyGroup.next(view, target.colocation().isColocated());
        view = view.with(consistencyGroup);
    }

    @Override
    public void created(MetadataRecord.ClusterCreated record) {
        clusterId = record.clusterId();
        clusterName = record.name();
        replicas = record.replicas();
        virtualNodes = record.virtualNodes();
    }

    /** Restores the state from a view. Earlier replica sets may still count, until a term is reported active. */
    @Override
    public void rebuilt(MetadataRecord.ClusterRebuilt record) {
        View rebuiltView = record.decoded();
        long newEpoch = Math.max(epoch, rebuiltView.epoch());
        loadFrom(rebuiltView);
        for (View.AssignedSlots assigned : rebuiltView.assignedSlots()) {
            SlotHistory history = SlotHistory.impliedBy(assigned.assignment());
            slots.put(assigned.slots(), new SlotState(assigned.assignment(), history));
        }
        epoch = newEpoch;
        writesSeen = true;
        target = Target.of(rebuiltView);
    }

    @Override
    public void registered(MetadataRecord.MemberRegistered record) {
        Member member = record.member();
        members.put(member.id(), member);
        if (member.suspect()) {
            clearForced(member.disk());
        }
    }

    /**
     * Withdraws the decision to count this store although it is suspect (may have lost writes). That decision concerned
     * an earlier loss, and not the one with which the store returns now.
     */
    private void clearForced(Disk voter) {
        slots.replace(slots.slots(), state -> {
            Assignment current = state.assignment();
            boolean isAccepted = current.forced() && current.countsInRecovery(voter);
            return isAccepted ? state.with(current.withForced(false)) : state;
        });
    }

    @Override
    public void state(MetadataRecord.MemberStateChanged record) {
        members.computeIfPresent(record.id(), (id, member) -> member.withState(record.state()));
    }

    @Override
    public void suspectStoreChanged(MetadataRecord.SuspectStoreChanged record) {
        members.computeIfPresent(record.id(), (id, member) -> member.withSuspect(record.suspect()));
    }

    @Override
    public void assigned(MetadataRecord.SlotsAssigned record) {
        for (MetadataRecord.SlotsAssigned.ReplicaSetSlots group : record.groups()) {
            String primary = group.primary();
            slots.replace(group.slots(), state -> newTerm(state, primary, group.voters(), false));
            slots.put(
                    group.slots().without(slots.slots()),
                    stateInNewTerm(SlotHistory.NONE, primary, group.voters(), false));
        }
    }

    @Override
    public void primaries(MetadataRecord.PrimariesChanged record) {
        for (MetadataRecord.PrimariesChanged.NewPrimary successor : record.newPrimaries()) {
            if (record.forced() && writesSeen) {
                loss = loss.with(epoch, successor.slots());
            }
            slots.replace(
                    successor.slots(),
                    state -> newTerm(
                            state, successor.node(), state.assignment().voters(), record.forced()));
        }
    }

    private SlotState newTerm(SlotState before, String primary, List<Disk> voters, boolean forced) {
        String oldPrimaryId = before.assignment().primary();
        Member oldPrimary = members.get(oldPrimaryId);
        boolean primaryChanges = !oldPrimaryId.equals(primary)
                || before.assignment().primaryIncarnation() != incarnation(primary);
        if (primaryChanges && oldPrimary != null) {
            members.put(oldPrimaryId, oldPrimary.withLostEpoch(epoch));
        }
        return stateInNewTerm(before.history(), primary, voters, forced || isStillForced(before));
    }

    /**
     * Whether the suspect stores that count in this term still matter. Until the term is active, their content has not
     * been recovered.
     */
    private static boolean isStillForced(SlotState state) {
        return state.assignment().forced() && state.isRecovering();
    }

    /** Starts a new term. The term is the epoch of this entry, and terms come from nowhere else (rule E1). */
    private SlotState stateInNewTerm(
            SlotHistory history, String primary, List<Disk> voters, boolean forced) {
        Assignment assignment = new Assignment(
                epoch,
                primary,
                incarnation(primary),
                voters,
                List.of(),
                forced,
                history.othersThan(voters));
        return new SlotState(assignment, history.with(epoch, voters));
    }

    private long incarnation(String node) {
        Member member = members.get(node);
        return member == null ? 0 : member.incarnation();
    }

    @Override
    public void moveBegun(MetadataRecord.MoveBegun record) {
        slots.replace(
                record.slots(), state -> state.with(state.assignment().withNext(record.next())));
    }

    @Override
    public void target(MetadataRecord.TargetSet record) {
        target = record.target();
        replicas = target.replicas();
    }

    @Override
    public void active(MetadataRecord.TermsActive record) {
        for (SlotTerms.Entry entry : record.terms()) {
            slots.replace(
                    entry.slots(), state -> state.with(state.history().activated(entry.term())));
        }
    }

    /**
     * Restarts slots from the surviving stores. Earlier replica sets no longer count, and each of these stores is
     * required.
     */
    @Override
    public void accepted(MetadataRecord.LossAccepted record) {
        for (MetadataRecord.LossAccepted.ReplacementSlots group : record.groups()) {
            MetadataRecord.LossAccepted.ReplacementSet newSet = group.replacement();
            loss = loss.with(epoch, group.slots());
            SlotHistory survivors = SlotHistory.requiringEach(epoch - 1, newSet.survivors());
            slots.replace(
                    group.slots(),
                    state -> newTerm(
                            state.with(survivors), newSet.primary(), newSet.voters(), true));
        }
    }

    @Override
    public void epochJumped(MetadataRecord.EpochJumped record) {
        gaps = gaps.with(epoch, epoch + record.increment() - 1);
        epoch += record.increment();
    }

    @Override
    public void format(MetadataRecord.FormatRaised record) {
        format = Math.max(format, record.format());
    }

    @Override
    public void coordinators(MetadataRecord.CoordinatorsChanged record) {
        coordinators = record.coordinators();
    }

    @Override
    public void acknowledged(MetadataRecord.LossAcknowledged record) {
        loss = loss.epoch() == record.epoch() ? PossibleLoss.NONE : loss;
    }

    @Override
    public void catalog(MetadataRecord.CatalogChanged record) {
        catalog = record.catalog();
    }

    @Override
    public void sentinels(MetadataRecord.SentinelsChanged record) {
        sentinels = record.sentinels();
    }

    @Override
    public void writes(MetadataRecord.WritesSeen record) {
        writesSeen = true;
    }

    /** Returns the whole state, for a snapshot of the log. */
    public byte[] snapshot() {
        Map<SlotHistory, SlotSet> histories = slots.groups(SlotState::history);
        return new MetadataSnapshot(version, writesSeen, loss, target, catalog, view, histories)
                .encode();
    }

    /** Replaces this state with a snapshot. */
    public void restore(byte[] bytes) {
        MetadataSnapshot snapshot = MetadataSnapshot.decode(bytes);
        view = snapshot.view();
        loadFrom(view);
        coordinators = view.coordinators();
        version = snapshot.version();
        writesSeen = snapshot.writesSeen();
        loss = snapshot.loss();
        target = snapshot.target();
        catalog = snapshot.catalog();
        for (View.AssignedSlots assigned : view.assignedSlots()) {
            slots.put(assigned.slots(), new SlotState(assigned.assignment(), SlotHistory.NONE));
        }
        snapshot.histories()
                .forEach(
                        (history, slotSet) -> slots.replace(slotSet, state -> state.with(history)));
    }

    /**
     * Loads everything from a view except the slots, whose histories it lacks, and the coordinators, which belong to
     * this log.
     */
    private void loadFrom(View source) {
        clusterId = source.clusterId();
        clusterName = source.clusterName();
        replicas = source.replicas();
        virtualNodes = source.virtualNodes();
        epoch = source.epoch();
        gaps = source.gaps();
        format = source.format();
        sentinels = source.sentinels();
        consistencyGroup = source.group();
        members.clear();
        source.members().forEach(member -> members.put(member.id(), member));
        slots.clear();
    }
}
