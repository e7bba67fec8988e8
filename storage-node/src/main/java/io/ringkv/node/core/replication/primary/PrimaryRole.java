package io.ringkv.node.core.replication.primary;

import io.ringkv.model.record.Row;
import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.config.InvariantViolation;
import io.ringkv.node.core.config.Rules;
import io.ringkv.node.core.request.pending.OperationReplies;
import io.ringkv.node.core.request.pending.StoredRequestIds;
import io.ringkv.node.core.storage.slot.Slot;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.protocol.record.Version;
import io.ringkv.protocol.view.Assignment;
import io.ringkv.protocol.view.Disk;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Consumer;

/**
 * This node's role as primary of one slot in one term: the term's progress and its followers. {@link WriteQuorum}
 * commits its writes, {@code TermRecovery} starts the term, and {@link CatchUp} brings followers in sync.
 */
public final class PrimaryRole extends WriteQuorum {
    /** The progress of the term. It only moves forward, except when a fetch loses its source. */
    public enum Phase {
        /** The primary is collecting promises. */
        PROMISES,
        /** The primary is fetching the recovered state from another replica. */
        FETCHING,
        /** A majority of the replica set is receiving the recovered state. */
        SYNCING,
        /** A majority has the recovered state, so the next term recovery will find it. */
        ACTIVE
    }

    private final RoleTable roles;
    private final Slot slot;
    private final int slotNumber;
    private Assignment assignment;
    private final Consumer<PrimaryRole> onBusy;
    private final Promises promises = new Promises();
    /** Immutable, because {@code List.of} holds two followers without an array, which saves each write a cache miss. */
    private List<Follower> followers = List.of();

    private @Nullable StoredRequestIds storedIds;
    private @Nullable GroupRole group;
    private Phase phase = Phase.PROMISES;
    private @Nullable SlotReport recovered;
    private boolean isOnDisk;
    private boolean serves;
    private boolean switchingTerm;
    private boolean holdsRequests;
    private boolean isInTransaction;
    private long lastCommitSequence;
    private long lastWriteNumber;
    private boolean awaitsTransaction;
    private int pendingReads;

    /**
     * @param onBusy adds this role to the list of roles with pending writes, where it stays until {@link #expire} finds
     *     none
     */
    public PrimaryRole(
            RoleTable roles,
            Slot slot,
            Assignment assignment,
            Disk self,
            OperationReplies replies,
            Rules rules,
            Consumer<PrimaryRole> onBusy) {
        super(assignment.voters().size(), assignment.voters().indexOf(self), replies, rules);
        this.onBusy = onBusy;
        this.roles = roles;
        this.slot = slot;
        this.slotNumber = slot.number();
        this.assignment = assignment;
    }

    public Slot slot() {
        return slot;
    }

    /** Returns the slot number without dereferencing the slot, which a read does not otherwise need. */
    public int slotNumber() {
        return slotNumber;
    }

    /**
     * Returns the slot's current role on this node. This may be a later role, or null if another node is the primary.
     */
    public @Nullable PrimaryRole current() {
        return roles.of(slotNumber);
    }

    /** Whether the slot's next term has started, here or on another node. */
    public boolean hasEnded() {
        return current() != this;
    }

    @Override
    public long nextSequence() {
        lastWriteNumber = roles.markWritten(this);
        return super.nextSequence();
    }

    /** Whether this slot's last record follows that of the other slot in this node's store. */
    public boolean wasWrittenAfter(PrimaryRole other) {
        return lastWriteNumber > other.lastWriteNumber;
    }

    @Override
    void addToBusyList() {
        onBusy.accept(this);
    }

    @Override
    public Assignment assignment() {
        return assignment;
    }

    /**
     * Replaces the assignment after a change of the pending replica set. The term and the current replica set are
     * unchanged.
     */
    public void assignment(Assignment changed) {
        InvariantViolation.require(
                changed.term() == term(), "only the pending replica set may change within a term");
        assignment = changed;
    }

    public long term() {
        return assignment.term();
    }

    /** Returns null unless the slot is part of the consistency group. */
    public @Nullable GroupRole group() {
        return group;
    }

    void group(@Nullable GroupRole newGroup) {
        group = newGroup;
    }

    public Phase phase() {
        return phase;
    }

    public boolean active() {
        return phase == Phase.ACTIVE;
    }

    /** Whether this node has requested the slot's next term. */
    public boolean switchingTerm() {
        return switchingTerm;
    }

    /**
     * Whether new requests are held because another node may become the primary, so that in-flight requests can drain.
     */
    public boolean holdsRequests() {
        return holdsRequests;
    }

    /** Whether a batch of cross-slot transactions has locked the slot, or has an intent in it (rule X3). */
    public boolean isInTransaction() {
        return isInTransaction;
    }

    /** Returns the position at which the last cross-slot transaction has committed, or the start of the term. */
    public Version lastCommit() {
        return new Version(term(), lastCommitSequence);
    }

    public void markCommit() {
        lastCommitSequence = lastSequence();
    }

    public void inTransaction(boolean isLocked) {
        isInTransaction = isLocked;
    }

    /** Whether a request of this slot has become a cross-slot transaction, which later ones must not overtake. */
    public boolean awaitsTransaction() {
        return awaitsTransaction;
    }

    public void awaitTransaction(boolean waits) {
        awaitsTransaction = waits;
    }

    public void startTermSwitch(boolean primaryChanges) {
        switchingTerm = true;
        holdsRequests = primaryChanges;
    }

    /** Continues in this term after the request for the next one was abandoned. */
    public void abortTermSwitch() {
        switchingTerm = false;
        holdsRequests = false;
    }

    public void phase(Phase next) {
        phase = next;
    }

    public List<Follower> followers() {
        return followers;
    }

    /**
     * Returns the followers, but in the consistency group those of its first slot. They have the same disks and peers, and are in the CPU
     * cache.
     */
    public List<Follower> anyFollowers() {
        return group == null ? followers : group.roles().get(0).followers;
    }

    public void followers(List<Follower> all) {
        followers = List.copyOf(all);
        slot.isOnlyReplica(all.isEmpty());
    }

    void followerSynced(Follower follower) {
        roles.newlySynced().add(follower);
    }

    public StoredRequestIds storedIds() {
        storedIds = storedIds == null ? new StoredRequestIds() : storedIds;
        return storedIds;
    }

    public boolean hasStoredIds() {
        return storedIds != null;
    }

    public Promises promises() {
        return promises;
    }

    /**
     * Whether this node serves requests, because it has the recovered state. Replies that need a majority wait until a
     * majority has that state and the write.
     */
    public boolean serves() {
        return serves;
    }

    public void serve() {
        serves = true;
    }

    /** Whether a majority of the voters has been sent the whole state of this term. */
    public boolean majorityInSync() {
        int inSync = 1;
        for (Follower follower : followers) {
            boolean counts = follower.isVoter() && follower.isComplete();
            inSync += counts ? 1 : 0;
        }
        return inSync >= majority();
    }

    /** Whether this node has the recovered state, so that other replicas can copy it. */
    boolean hasRecoveredState() {
        return phase == Phase.SYNCING || phase == Phase.ACTIVE;
    }

    /** Returns the report of the replica whose state this term started with. */
    public @Nullable SlotReport recovered() {
        return recovered;
    }

    public void recovered(SlotReport source) {
        recovered = source;
    }

    /** Returns the version of the slot's newest record, or of the start of this term. */
    public Version newest() {
        return new Version(term(), lastSequence());
    }

    /** Returns the sequence that must be committed before a reply based on this row may be sent. */
    public long sequenceToAwait(@Nullable Row row) {
        return row != null && row.term() == term() ? row.sequence() : 0;
    }

    /** Records that this node has fsynced the state with which this term started. */
    public void onDisk() {
        isOnDisk = true;
    }

    boolean isOnDisk() {
        return isOnDisk;
    }

    /** Returns the sequence of this term that every replica has, learners included; -1 while one is not in sync. */
    public long replicatedToAll() {
        long replicatedThrough = matchSequence(selfIndex());
        for (Follower follower : followers) {
            boolean inSync = follower.state() == Follower.State.IN_SYNC;
            replicatedThrough = Math.min(
                    replicatedThrough, inSync ? follower.matchSequence() : QuorumTracker.NOTHING);
        }
        return replicatedThrough;
    }

    /** Ends the term on this node. Pending writes fail with UNKNOWN (rule E5). */
    public void stepDown() {
        failPending();
        roles.end(this);
    }

    /** Returns false if so many followers have a backlog above the limit that the others do not form a majority. */
    public boolean followersKeepUp(long backlogBytesMax) {
        List<Follower> withSamePeers = anyFollowers();
        for (int i = 0; i < withSamePeers.size(); i++) {
            if (isSlow(withSamePeers.get(i).peer(), backlogBytesMax)) {
                return majorityKeepsUp(backlogBytesMax);
            }
        }
        return true;
    }

    private static boolean isSlow(Peer peer, long backlogBytesMax) {
        return peer.isDraining() || peer.inFlightBytes() > backlogBytesMax;
    }

    private boolean majorityKeepsUp(long backlogBytesMax) {
        int slow = 0;
        int fast = 1;
        for (int i = 0; i < followers.size(); i++) {
            Follower follower = followers.get(i);
            if (follower.isVoter()
                    && (follower.receivesRecords() || follower.peer().isDraining())) {
                boolean isSlow = isSlow(follower.peer(), backlogBytesMax);
                slow += isSlow ? 1 : 0;
                fast += isSlow ? 0 : 1;
            }
        }
        return slow == 0 || fast >= majority();
    }

    /** Records that a read, or a reply that reports no change, waits for its read confirmation. */
    public void readStarted() {
        pendingReads++;
    }

    public void readFinished() {
        pendingReads--;
    }

    /** Loads the first and last fields of this object into the CPU cache. The result is meaningless. */
    public long prefetch() {
        return slotNumber
                + lastSequence()
                + (serves ? 1 : 0)
                + (active() ? 1 : 0)
                + lastWriteNumber;
    }

    /** Prefetches the other objects that the commit of a write needs. */
    public long prefetchForCommit() {
        long read = prefetchForReply();
        for (int i = 0; group == null && i < followers.size(); i++) {
            read += followers.get(i).matchSequence() + followers.get(i).state().ordinal();
        }
        return read;
    }

    /** Whether no request is in flight, so that the term can end without any effect on clients. */
    public boolean isDrained() {
        return idle() && pendingReads == 0;
    }
}
