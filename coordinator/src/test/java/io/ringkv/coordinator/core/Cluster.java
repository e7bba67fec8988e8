package io.ringkv.coordinator.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.ringkv.coordinator.core.liveness.NodeStates;
import io.ringkv.coordinator.core.membership.Membership;
import io.ringkv.coordinator.core.metadata.Decision;
import io.ringkv.coordinator.core.metadata.LogEntry;
import io.ringkv.coordinator.core.metadata.Metadata;
import io.ringkv.coordinator.core.metadata.MetadataRecord;
import io.ringkv.coordinator.core.metadata.Target;
import io.ringkv.coordinator.core.move.MoveLimiter;
import io.ringkv.coordinator.core.move.Moves;
import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.model.request.NodeRegistration;
import io.ringkv.protocol.Formats;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Member;
import io.ringkv.protocol.view.MemberState;
import io.ringkv.protocol.view.SlotSet;
import io.ringkv.protocol.view.View;

import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/** Cluster metadata that a test builds record by record. Each record is encoded and decoded, as in a replay. */
public final class Cluster {
    public static final String ID = "c1";

    public final Metadata metadata = new Metadata();
    public final NodeStates nodeStates = new NodeStates();
    public final Membership membership = new Membership(metadata, nodeStates);

    /** Has no effective limit on concurrent moves. */
    public final Moves moves =
            new Moves(metadata, nodeStates, new MoveLimiter(3 * SlotSet.SLOTS, 3 * SlotSet.SLOTS));

    /** A cluster without nodes. */
    public static Cluster created(int replicas) {
        return created(replicas, Formats.CURRENT);
    }

    public static Cluster created(int replicas, int format) {
        Cluster cluster = new Cluster();
        cluster.apply(List.of(
                new MetadataRecord.ClusterCreated(ID, "", replicas, 20),
                new MetadataRecord.FormatRaised(format)));
        return cluster;
    }

    /** Nodes n1, n2, ... that are UP, on disks d1, d2, ..., in incarnations 1, 2, ..., with all slots assigned. */
    public static Cluster formed(int replicas, int nodes) {
        return formed(replicas, nodes, Formats.CURRENT);
    }

    public static Cluster formed(int replicas, int nodes, int format) {
        Cluster cluster = created(replicas, format);
        for (int i = 1; i <= nodes; i++) {
            cluster.join("n" + i);
        }
        cluster.apply(cluster.membership.form(SlotSet.ALL));
        return cluster;
    }

    /** Registers the node for the first time and marks it UP. */
    public void join(String id) {
        String number = id.substring(1);
        register(registration(id, Long.parseLong(number), "d" + number).build(), false);
        connect(id);
        apply(membership.up(id));
    }

    /** Marks the node as connected in this coordinator's volatile state, regardless of the metadata. */
    public void connect(String id) {
        NodeStates.Node node = nodeStates.of(id);
        node.connection = Long.parseLong(id.substring(1));
        node.incarnation = member(id).incarnation();
        node.epoch = Long.MAX_VALUE;
        node.unconnectedPeers.report(List.of());
        node.unconnectedPeers.report(List.of());
    }

    public static Request.Builder registration(String id, long incarnation, String dataId) {
        return registrationAt("host-" + id, id, incarnation, dataId);
    }

    public static Request.Builder registrationAt(
            String host, String id, long incarnation, String dataId) {
        return Request.builder(Verb.REGISTER_NODE)
                .option(Option.INCARNATION, incarnation)
                .option(Option.DATA_ID, dataId)
                .argument(id)
                .argument(host)
                .argument("5000");
    }

    /** Registers a node. Unless the request says otherwise, its disk remembers its previous incarnation. */
    public Reply register(Request request, boolean anotherIsAlive) {
        Member known = view().member(request.argument(0));
        Request.Builder full = request.toBuilder();
        if (known != null && !request.has(Option.PREVIOUS)) {
            full.option(Option.PREVIOUS, known.incarnation());
        }
        Decision decision = membership.register(NodeRegistration.of(full.build()), anotherIsAlive);
        if (!decision.records().isEmpty()) {
            apply(decision.records());
        }
        return decision.reply();
    }

    public void apply(List<MetadataRecord> records) {
        LogEntry entry = new LogEntry(metadata.version(), records);
        assertThat(metadata.apply(LogEntry.decode(entry.encode()))).isTrue();
    }

    /** Reports the current term of every slot as active. */
    public void activateAllTerms() {
        SlotTerms terms = new SlotTerms();
        for (int slot = 0; slot < SlotSet.SLOTS; slot++) {
            terms.add(slot, assignment(slot).term());
        }
        List<MetadataRecord> records =
                membership.active(SlotTerms.decode(terms.encode())).records();
        if (!records.isEmpty()) {
            apply(records);
        }
    }

    public View view() {
        return metadata.view();
    }

    public Member member(String id) {
        return Objects.requireNonNull(view().member(id), id);
    }

    public MemberState state(String id) {
        return member(id).state();
    }

    public Assignment assignment(int slot) {
        return Objects.requireNonNull(view().assignment(slot), "the cluster has not formed");
    }

    public SlotSet slotsWhere(Predicate<Assignment> condition) {
        BitSet slots = new BitSet();
        view().slots().forEach(slot -> slots.set(slot, condition.test(assignment(slot))));
        return SlotSet.of(slots);
    }

    public SlotSet primariesOf(String id) {
        return slotsWhere(assignment -> assignment.primary().equals(id));
    }

    /** A slot whose voters are these, in this order. */
    public int slotOf(String... ids) {
        SlotSet slots = slotsWhere(assignment -> assignment.voters().stream()
                .map(voter -> voter.node())
                .toList()
                .equals(List.of(ids)));
        assertThat(slots.isEmpty()).as("no slot is on %s", List.of(ids)).isFalse();
        return Integer.parseInt(slots.toString().split("[-,]", -1)[0]);
    }

    /** Puts all current members into the target ring. */
    public void addMembersToTarget() {
        Target target = metadata.target();
        apply(List.of(new MetadataRecord.TargetSet(
                target.withMembers(Target.ringMembers(view().members())))));
    }

    public void reduceToTwoReplicas() {
        activateAllTerms();
        apply(List.of(new MetadataRecord.TargetSet(metadata.target().withReplicas(2))));
    }

    /** Returns the slots that have a learner. */
    public SlotSet moving() {
        return slotsWhere(a -> !a.learners().isEmpty());
    }

    /** Requests a promotion as the slot's primary does once all learners are in sync. */
    public Decision promote(int slot) {
        Assignment current = assignment(slot);
        return moves.promote(
                current.primary(),
                current.primaryIncarnation(),
                List.of(new SlotTerms.Entry(current.term(), SlotSet.parse("" + slot))));
    }
}
