package io.ringkv.node.core.replication.recovery;

import io.ringkv.model.cluster.SlotTerms;
import io.ringkv.node.core.cluster.peer.DurableView;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.cluster.peer.Peers;
import io.ringkv.node.core.config.NodeConfig;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.replication.primary.CatchUp;
import io.ringkv.node.core.replication.primary.Follower;
import io.ringkv.node.core.replication.primary.GroupRole;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.replication.replica.GrantedLeases;
import io.ringkv.node.core.replication.replica.ReplicaReports;
import io.ringkv.node.core.replication.replica.ReplicaStream;
import io.ringkv.node.core.request.retry.CacheUpdate;
import io.ringkv.node.core.request.retry.ReplyCache;
import io.ringkv.node.core.request.retry.SlotReplies;
import io.ringkv.node.core.storage.rows.DurableEffects;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.node.core.storage.transfer.StagedTransfers;
import io.ringkv.node.core.storage.transfer.TransferInstaller;
import io.ringkv.node.core.storage.transfer.TransferWriter;
import io.ringkv.node.port.Journal;
import io.ringkv.protocol.Item;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;
import io.ringkv.protocol.view.View;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The recovery with which a primary starts a term (rules T1 to T3). It collects promises, as in phase 1 of Paxos, from
 * a majority of every replica set since the last active term. It takes the state with the highest synced term and
 * replicates it to a majority of its own replica set. All slots of a view are recovered together. With equal digests
 * this takes one round trip for the promises and one to advance the replicas' synced terms.
 */
public final class TermRecovery implements StatsSource {
    private static final long RETRY_NANOS = 100_000_000L;

    private final NodeConfig config;
    private final Disk self;
    private final RoleTable roles;
    private final DurableView views;
    private final Peers peers;
    private final GrantedLeases leases;
    private final Rows rows;
    private final DurableEffects durableEffects;
    private final ReplyCache replyCache;
    private final CatchUp catchUp;
    private final ReplicaStream stream;
    private final Journal journal;
    private final SlotFetch fetch;
    private final Consumer<PrimaryRole> activated;
    private final List<PrimaryRole> recovering = new ArrayList<>();
    /**
     * Roles that were recovered or became active in this event loop turn. A majority may already have been sent their
     * state.
     */
    private final List<PrimaryRole> recovered = new ArrayList<>();

    private final Map<Peer, Long> requestedAt = new LinkedHashMap<>();
    /** Peers from which no promise is missing. They are skipped in every turn until a role collects promises again. */
    private final Set<Peer> peersWithAllPromises = new LinkedHashSet<>();
    /** Whether a term may have become active, or a role may have ended. */
    private boolean changed;

    private @Nullable GroupRecovery groupRecovery;

    public TermRecovery(
            NodeConfig config,
            RoleTable roles,
            DurableView views,
            Peers peers,
            GrantedLeases leases,
            Rows rows,
            TransferWriter writer,
            StagedTransfers staged,
            TransferInstaller installer,
            DurableEffects durableEffects,
            ReplyCache replyCache,
            CatchUp catchUp,
            ReplicaStream stream,
            Journal journal,
            Consumer<PrimaryRole> activated) {
        this.config = config;
        this.self = config.disk();
        this.roles = roles;
        this.views = views;
        this.peers = peers;
        this.leases = leases;
        this.rows = rows;
        this.durableEffects = durableEffects;
        this.replyCache = replyCache;
        this.catchUp = catchUp;
        this.stream = stream;
        this.journal = journal;
        this.activated = activated;
        this.fetch = new SlotFetch(
                peers,
                writer,
                staged,
                installer,
                role -> fetched(role, true),
                role -> fetched(role, false),
                config.rules());
        installer.whenFinished(this::recheck);
    }

    /** Starts a term. No reply that needs a majority is sent before the term is active. */
    void begin(PrimaryRole role) {
        recovering.add(role);
        // No peer has been queried about this slot yet, so the request must not wait for the next
        // interval.
        requestedAt.clear();
        peersWithAllPromises.clear();
        if (!config.rules().isEnabled(Rule.T1) && role.group() == null) {
            recovered(role);
            return;
        }
        addLocalPromise(role);
    }

    /** Adds this node's own promise to a role that collects promises. */
    private void addLocalPromise(PrimaryRole role) {
        if (!role.slot().suspect() && !role.slot().isInstalling()) {
            role.promises().add(self, role.slot().report());
        }
        chooseIfEnough(role);
    }

    private void promised(PrimaryRole role, Disk voter, SlotReport report) {
        if (role.phase() == PrimaryRole.Phase.PROMISES && !report.suspect()) {
            role.promises().add(voter, report);
            chooseIfEnough(role);
        }
    }

    /** Notes that a replica has acknowledged or reported something, so that a term may have become active. */
    public void changed() {
        changed = true;
    }

    /** Checks all roles again after a node went DOWN, a slot stopped being suspect, or a role ended. */
    public void recheck() {
        changed = true;
        for (PrimaryRole role : recovering) {
            if (role.phase() == PrimaryRole.Phase.PROMISES && !role.hasEnded()) {
                addLocalPromise(role);
            }
        }
    }

    /**
     * Chooses the recovered state if there are enough promises. While this node's granted leases last, it may not
     * promise anything to itself either. Without its own promise, the choice would ignore the content of its disk.
     */
    private void chooseIfEnough(PrimaryRole role) {
        View view = views.view();
        // A term can stop being forced, so the role's own assignment may be outdated.
        Assignment current = Objects.requireNonNull(view.assignment(role.slotNumber()));
        if (groupDecidingFor(role) == null
                && !leases.mustHoldBackPromises()
                && role.promises().areEnough(current, view)) {
            obtain(
                    role,
                    RecoveredState.among(
                            role.promises(),
                            self,
                            role.slotNumber(),
                            config.rules().isEnabled(Rule.T2)));
        }
    }

    private @Nullable GroupRecovery groupRecovery() {
        GroupRole current = roles.group();
        if (current == null) {
            groupRecovery = null;
        } else if (groupRecovery == null || !groupRecovery.isCurrentFor(current)) {
            groupRecovery = new GroupRecovery(current, this, config, peers, stream, journal);
        }
        return groupRecovery;
    }

    private @Nullable GroupRecovery groupDecidingFor(PrimaryRole role) {
        GroupRecovery group = role.group() == null ? null : groupRecovery();
        return group != null && group.decidesForSlots() ? group : null;
    }

    private void fetched(PrimaryRole role, boolean succeeded) {
        GroupRecovery group = groupDecidingFor(role);
        if (group != null) {
            group.fetched(succeeded);
        } else if (succeeded) {
            recovered(role);
        } else {
            startOver(role);
        }
    }

    /** Gets the chosen state onto this node. */
    void obtain(PrimaryRole role, RecoveredState recoveredState) {
        role.recovered(recoveredState.report());
        boolean isLocal = recoveredState.source().equals(self);
        Disk conflicting = recoveredState.conflicting();
        if (conflicting != null || !isLocal) {
            role.failInheritedWrites();
        }
        if (conflicting != null) {
            role.phase(PrimaryRole.Phase.FETCHING);
            fetch.mergeFrom(role, conflicting);
        } else if (isLocal || recoveredState.report().sameContentAs(role.slot().report())) {
            fetched(role, true);
        } else {
            role.phase(PrimaryRole.Phase.FETCHING);
            fetch.start(role, recoveredState.source(), recoveredState.commonVersion());
        }
    }

    /** Makes the recovered state, which this node now has, the initial state of this term. */
    void recovered(PrimaryRole role) {
        Slot slot = role.slot();
        replyCache.startTerm(
                slot,
                role.term(),
                Objects.requireNonNullElseGet(role.recovered(), slot::report),
                role.promises().replies());
        rows.putSlotMetadata(slot.number(), slot.encodeMetadata());
        role.phase(PrimaryRole.Phase.SYNCING);
        changed = true;
        durableEffects.afterSync(role::onDisk);
        GroupRole group = role.group();
        if (group == null) {
            syncReplicas(role);
        } else {
            group.slotRecovered(this::storedLocally);
        }
        role.promises().clear();
    }

    private void syncReplicas(PrimaryRole role) {
        recovered.add(role);
        durableEffects.afterTurn(() -> storedLocally(role));
        for (Follower follower : role.followers()) {
            SlotReport report = role.promises().of(follower.voter());
            if (report != null) {
                catchUp.decide(follower, report);
            }
        }
    }

    private void storedLocally(PrimaryRole role) {
        if (!role.hasEnded()) {
            role.storedLocally(0);
            changed = true;
        }
    }

    /** Collects promises again after a fetch has lost its source. */
    void startOver(PrimaryRole role) {
        changed = true;
        role.phase(PrimaryRole.Phase.PROMISES);
        role.promises().clear();
        peersWithAllPromises.clear();
        addLocalPromise(role);
    }

    /** Drops the promises of a lost peer. They may be invalid when it returns, and are collected again. */
    void peerLost(Peer peer) {
        requestedAt.remove(peer);
        peersWithAllPromises.remove(peer);
        Disk voter = peer.disk();
        if (groupRecovery != null) {
            groupRecovery.lost(voter);
        }
        for (PrimaryRole role : recovering) {
            if (role.phase() == PrimaryRole.Phase.PROMISES) {
                role.promises().remove(voter);
            }
        }
    }

    /** Requests missing promises, and activates the terms whose state has reached a majority. */
    public void endTurn(long now) {
        if (recovering.isEmpty()) {
            return;
        }
        if (changed) {
            changed = false;
            GroupRecovery group = groupRecovery();
            if (group != null && !leases.mustHoldBackPromises()) {
                group.chooseIfEnough(views.view());
            }
            if (!onlyGroupWaits()) {
                recovering.removeIf(this::activateIfSynced);
            }
        }
        requestPromises(now);
    }

    /** A catch-up takes many turns, in which no slot of the consistency group can become active. */
    private boolean onlyGroupWaits() {
        GroupRole group = roles.group();
        return group != null
                && group.roles().size() == recovering.size()
                && group.roles().get(0).committed() < 0;
    }

    /**
     * Starts serving the roles whose recovered state has been sent to a majority. If too many replicas need a slot
     * transfer first, requests wait until the term is active. Until then they can still be refused with nothing
     * applied.
     *
     * @return the roles that serve from now on
     */
    public List<PrimaryRole> startServing() {
        List<PrimaryRole> serving = new ArrayList<>();
        for (PrimaryRole role : recovered) {
            if (!role.serves() && (role.active() || role.majorityInSync())) {
                role.serve();
                serving.add(role);
            }
        }
        recovered.clear();
        return serving;
    }

    /**
     * Activates the term if a majority has its recovered state. Returns true if the term is active or the role has
     * ended, so that no recovery is left to do.
     */
    private boolean activateIfSynced(PrimaryRole role) {
        if (role.hasEnded()) {
            return true;
        }
        boolean synced = role.phase() == PrimaryRole.Phase.SYNCING
                && (role.committed() >= 0 || !config.rules().isEnabled(Rule.T1));
        if (synced) {
            role.phase(PrimaryRole.Phase.ACTIVE);
            recovered.add(role);
            activated.accept(role);
        }
        return synced;
    }

    private void requestPromises(long now) {
        for (Peer peer : peers.all()) {
            Long last = requestedAt.get(peer);
            boolean requestedRecently = last != null && now - last < RETRY_NANOS;
            if (!peer.ready() || requestedRecently || peersWithAllPromises.contains(peer)) {
                continue;
            }
            SlotTerms slotTerms = missingFrom(peer);
            if (slotTerms.isEmpty()) {
                peersWithAllPromises.add(peer);
            } else {
                requestedAt.put(peer, now);
                Disk voter = peer.disk();
                peer.sendRequest(
                        Request.builder(Verb.TAKE_OVER)
                                .option(Option.EPOCH, peers.epoch())
                                .value(slotTerms.encode())
                                .build(),
                        new PromiseHandler(voter));
            }
        }
    }

    private SlotTerms missingFrom(Peer peer) {
        SlotTerms slotTerms = new SlotTerms();
        Disk voter = peer.disk();
        for (PrimaryRole role : recovering) {
            boolean missing = role.phase() == PrimaryRole.Phase.PROMISES
                    && !role.promises().has(voter);
            if (missing && role.assignment().countsInRecovery(voter)) {
                slotTerms.add(role.slot().number(), role.term());
            }
        }
        return slotTerms;
    }

    @Override
    public Reply addStats(Reply stats) {
        return stats.withItem(StatsSource.count("slots-taking-over", recovering.size()));
    }

    /** Returns the number of this primary's slots whose terms are not active yet. */
    public int recoveringCount() {
        return recovering.size();
    }

    private void addReplies(CacheUpdate update) {
        update.released().forEach(replyCache::release);
        for (SlotReplies replies : update.slots()) {
            PrimaryRole role = roles.of(replies.slot());
            if (role != null && role.phase() == PrimaryRole.Phase.PROMISES) {
                role.promises().addReplies(replies);
            }
        }
    }

    /** Handles a peer's promises for all slots in the request. */
    private final class PromiseHandler implements Peer.ReplyHandler {
        private final Disk voter;

        /** A later attempt needs the reports of all its slots, which this request may not have named. */
        private final @Nullable GroupRecovery attempt = groupRecovery();

        PromiseHandler(Disk voter) {
            this.voter = voter;
        }

        @Override
        public void reply(Reply reply) {
            byte[] block = reply.block();
            if (!reply.isOk() || block == null) {
                return;
            }
            long term = reply.longField("epoch", 0);
            List<SlotReport> reports = SlotReport.decode(block);
            for (Item item : reply.items()) {
                byte[] content = Objects.requireNonNull(item.block());
                if (!item.word(0).equals(ReplicaReports.GROUP_ITEM)) {
                    addReplies(CacheUpdate.decode(content));
                } else if (attempt != null && attempt == groupRecovery()) {
                    attempt.promised(voter, SlotReport.decode(content).get(0), reports);
                }
            }
            for (SlotReport report : reports) {
                PrimaryRole role = roles.of(report.slot());
                if (role != null
                        && role.term() <= term
                        && (role.group() == null || attempt == groupRecovery())) {
                    promised(role, voter, report);
                }
            }
        }

        @Override
        public void lost() {
            // The request is sent again when the peer reconnects. None of its promises were
            // counted.
        }
    }
}
