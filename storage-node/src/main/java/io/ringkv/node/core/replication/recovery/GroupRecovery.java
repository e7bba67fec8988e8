package io.ringkv.node.core.replication.recovery;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.PeerSyncs;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.cluster.peer.ReplyOrLoss;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.replication.primary.GroupRole;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.Promises;
import io.ringkv.node.core.replication.replica.GroupSync;
import io.ringkv.node.core.replication.replica.ReplicaStream;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.node.port.Journal;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.View;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * One attempt to recover the slots of the consistency group, all from the same complete replica (rules S5 and S6). None
 * starts its term before all have been fetched, because the next attempt may have another source.
 */
final class GroupRecovery {
    private enum Phase {
        PROMISES,
        REPLAYING,
        FETCHING,
        SLOT_BY_SLOT,
        FAILED
    }

    private final GroupRole group;
    private final TermRecovery slots;
    private final NodeConfig config;
    private final Peers peers;
    private final ReplicaStream stream;
    private final Journal journal;
    private final GroupPromises promises = new GroupPromises();

    /** The reports of suspect slots, which the roles do not keep. */
    private final Map<Disk, Map<Integer, SlotReport>> suspectReports = new LinkedHashMap<>();

    private Phase phase = Phase.PROMISES;
    private int missingSlots;
    private boolean anyFetchFailed;
    private boolean hasReplayed;

    GroupRecovery(
            GroupRole group,
            TermRecovery slots,
            NodeConfig config,
            Peers peers,
            ReplicaStream stream,
            Journal journal) {
        this.group = group;
        this.slots = slots;
        this.config = config;
        this.peers = peers;
        this.stream = stream;
        this.journal = journal;
    }

    boolean isCurrentFor(GroupRole current) {
        return current == group && phase != Phase.FAILED;
    }

    boolean decidesForSlots() {
        return phase != Phase.SLOT_BY_SLOT;
    }

    void promised(Disk voter, SlotReport ofGroup, List<SlotReport> ofSlots) {
        promises.add(voter, ofGroup);
        for (SlotReport report : ofSlots) {
            if (report.suspect() && (phase == Phase.PROMISES || phase == Phase.REPLAYING)) {
                suspectReports
                        .computeIfAbsent(voter, any -> new LinkedHashMap<>())
                        .put(report.slot(), report);
            }
        }
    }

    void lost(Disk voter) {
        promises.remove(voter);
        suspectReports.remove(voter);
    }

    void chooseIfEnough(View view) {
        // An installation would go on writing the rows of an earlier primary over the fetched ones.
        if (phase != Phase.PROMISES
                || group.roles().stream().anyMatch(role -> role.slot().isInstalling())) {
            return;
        }
        Assignment assignment = Objects.requireNonNull(view.assignment(Slots.TRANSACTION_LOG));
        SlotReport own = group.state().report(view);
        group.state().keepSuspect(own.suspect());
        promises.add(config.disk(), own);
        if (!promises.areEnough(assignment, view)) {
            return;
        }
        Version needed = promises.needed();
        Promises.Promise source = promises.sourceOf(
                config.rules().isEnabled(Rule.S6) ? needed : Version.NONE, config.disk());
        if (source == null && needed.isNone() || !config.rules().isEnabled(Rule.S5)) {
            recoverSlotBySlot();
        } else if (source != null && !hasReplayed && isPrefix(own, source.report())) {
            phase = Phase.REPLAYING;
            hasReplayed = true;
            replayFrom(peers.of(source.voter().node()), source.report().reached());
        } else if (source != null) {
            recoverFrom(source.voter(), source.report().reached());
        } else if (promises.areAll(assignment, view)) {
            journal.event(
                    "the last complete replica of database 0 is lost, so its slots are recovered separately; commands that were not acknowledged may be applied in part");
            recoverSlotBySlot();
        } else if (!group.awaitsReplica()) {
            group.awaitsReplica(true);
            journal.event(
                    "database 0 waits for another replica, because its primary failed while a replica was catching up; start the nodes that are down");
        }
    }

    private static boolean isPrefix(SlotReport own, SlotReport other) {
        return !own.transferring()
                && !own.suspect()
                && own.syncedTerm() == other.syncedTerm()
                && own.position() < other.position();
    }

    /** Afterwards the source is chosen again, and is usually this node. */
    private void replayFrom(Peer source, Version end) {
        Version before = group.state().position();
        source.sendRequest(
                GroupSync.FETCH.request(group.term(), before).build(), new ReplyOrLoss(reply -> {
                    if (group.roles().get(0).hasEnded()) {
                        return;
                    }
                    byte[] records = reply.block();
                    if (reply.isOk() && records != null) {
                        stream.replay(before, records);
                    }
                    Version reached = group.state().position();
                    if (reached.compareTo(before) > 0 && reached.compareTo(end) < 0) {
                        replayFrom(source, end);
                    } else {
                        phase = Phase.PROMISES;
                        slots.recheck();
                    }
                }));
    }

    private void recoverSlotBySlot() {
        phase = Phase.SLOT_BY_SLOT;
        group.awaitsReplica(false);
        group.state().markPartial();
        slots.recheck();
    }

    private void recoverFrom(Disk source, Version position) {
        phase = Phase.FETCHING;
        group.awaitsReplica(false);
        group.recovered(position);
        List<RecoveredState> states = new ArrayList<>();
        for (PrimaryRole role : group.roles()) {
            role.phase(PrimaryRole.Phase.FETCHING);
            states.add(RecoveredState.of(
                    source, reportOf(role, source), role.promises(), config.disk()));
        }
        if (source.equals(config.disk())) {
            fetch(states);
            return;
        }
        group.roles().forEach(PrimaryRole::failInheritedWrites);
        // This store is about to become partial, so a power cut must leave the source complete
        // (rule S4).
        peers.of(source.node()).sendRequest(PeerSyncs.request(), new ReplyOrLoss(reply -> {
            if (group.roles().get(0).hasEnded()) {
                return;
            }
            if (reply.isOk()) {
                group.state().markPartial(position);
                fetch(states);
            } else {
                fail();
            }
        }));
    }

    private SlotReport reportOf(PrimaryRole role, Disk source) {
        SlotReport intact = source.equals(config.disk())
                ? role.slot().report()
                : role.promises().of(source);
        return intact != null
                ? intact
                : Objects.requireNonNull(
                        Objects.requireNonNull(suspectReports.get(source)).get(role.slotNumber()));
    }

    private void fetch(List<RecoveredState> states) {
        suspectReports.clear();
        missingSlots = states.size();
        for (int i = 0; i < states.size(); i++) {
            slots.obtain(group.roles().get(i), states.get(i));
        }
    }

    void fetched(boolean succeeded) {
        anyFetchFailed |= !succeeded;
        if (--missingSlots > 0) {
            return;
        }
        if (anyFetchFailed) {
            fail();
        } else {
            group.roles().forEach(slots::recovered);
        }
    }

    private void fail() {
        phase = Phase.FAILED;
        group.roles().forEach(slots::startOver);
    }
}
