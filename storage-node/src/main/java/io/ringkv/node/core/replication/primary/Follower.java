package io.ringkv.node.core.replication.primary;

import io.ringkv.node.core.cluster.peer.Peer;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.storage.transfer.SyncedRange;
import io.ringkv.protocol.view.Disk;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * The primary's state for one other replica of its slot. The state goes from OUT_OF_SYNC to REPORT_REQUESTED, COPYING
 * and IN_SYNC. It returns to OUT_OF_SYNC when the connection breaks, or the replica refuses a message or falls too
 * far behind. Records are sent only in COPYING and IN_SYNC. An acknowledgement counts only for a replication stream
 * position at or after {@link #validFrom} (rule W0).
 */
public final class Follower {
    public enum State {
        /** Out of sync: the replica is not known to have anything of this term, and nothing is sent to it. */
        OUT_OF_SYNC,
        /** The primary has requested the replica's report. */
        REPORT_REQUESTED,
        /** A slot transfer is in progress. New records follow it on the same stream. */
        COPYING,
        /** The replica has a prefix of the slot's log and applies records as they arrive. */
        IN_SYNC
    }

    private static final int BACKOFF_DOUBLINGS_MAX = 6;

    private final PrimaryRole role;
    private final Disk voter;
    private final int index;
    private final Peer peer;
    private final List<Follower> outOfSync;
    private @Nullable GroupFollower inGroup;
    private boolean inOutOfSyncList;
    private State state = State.OUT_OF_SYNC;
    private long validFrom = Long.MAX_VALUE;
    private long sentFrom = Long.MAX_VALUE;
    private long matchSequence = -1;
    private long retryAt;
    private int refusals;
    private int timesSynced;
    private int timesQueried;
    private long syncsBefore;
    private boolean diverged;
    private @Nullable SlotTransfer transfer;
    private @Nullable SyncedRange syncedRange;

    /** @param index the position in the replica set; -1 for a learner, which does not count toward a majority */
    public Follower(
            PrimaryRole role,
            Disk voter,
            int index,
            Peer peer,
            FollowersOutOfSync followersOutOfSync) {
        this.role = role;
        this.voter = voter;
        this.index = index;
        this.peer = peer;
        this.outOfSync = followersOutOfSync.of(peer);
        GroupRole group = role.group();
        this.inGroup = group == null ? null : group.add(this);
        addToOutOfSyncList();
    }

    void leaveGroup() {
        matchSequence = matchSequence();
        inGroup = null;
        countMatch();
    }

    boolean mayCatchUp() {
        return inGroup == null || inGroup.allowsCatchUp();
    }

    /** Whether the replica gets the records of all slots of the consistency group. */
    public boolean followsGroup() {
        return inGroup != null && inGroup.getsAllRecords();
    }

    /** Whether the {@link GroupFrame}s count the replica's acknowledgements, without this object. */
    boolean countsWithGroup() {
        return inGroup != null && isVoter() && inGroup.isComplete();
    }

    /** Whether the replica is in sync, and in the consistency group also with all other slots. */
    public boolean isComplete() {
        return state == State.IN_SYNC && (inGroup == null || inGroup.counts());
    }

    private void enter(State next) {
        boolean wasInSync = state == State.IN_SYNC;
        state = next;
        if (inGroup != null && wasInSync && next != State.IN_SYNC) {
            inGroup.slotOutOfSync();
        } else if (inGroup != null && !wasInSync && next == State.IN_SYNC) {
            inGroup.slotInSync();
        }
    }

    private void addToOutOfSyncList() {
        if (!inOutOfSyncList) {
            inOutOfSyncList = true;
            outOfSync.add(this);
        }
    }

    /**
     * Returns whether the follower should stay in the out-of-sync list, because it is still out of sync. A follower
     * that leaves the list adds itself when it falls out of sync again.
     */
    boolean keepListedIfOutOfSync() {
        inOutOfSyncList = state == State.OUT_OF_SYNC && !role.hasEnded();
        return inOutOfSyncList;
    }

    public PrimaryRole role() {
        return role;
    }

    public Disk voter() {
        return voter;
    }

    public int index() {
        return index;
    }

    /** Whether the replica counts for majorities; a learner does not. */
    public boolean isVoter() {
        return index >= 0;
    }

    public Peer peer() {
        return peer;
    }

    public State state() {
        return state;
    }

    public boolean receivesRecords() {
        return state == State.IN_SYNC || state == State.COPYING || countsWithoutSync();
    }

    /** Whether the peer is connected and has the disk that the replica set names. */
    public boolean reachable() {
        return peer.ready() && peer.dataId().equals(voter.dataId());
    }

    private boolean countsWithoutSync() {
        return !role.rules().isEnabled(Rule.W0) && reachable();
    }

    void markQueried() {
        enter(State.REPORT_REQUESTED);
        timesQueried++;
    }

    /** Returns a number that changes with each query; 0 while none is open. */
    int openQuery() {
        return state == State.REPORT_REQUESTED && !role.hasEnded() ? timesQueried : 0;
    }

    /** Starts a slot transfer. Refusals from this stream position on concern that transfer. */
    void startTransferAt(long streamPosition, SlotTransfer newTransfer) {
        enter(State.COPYING);
        sentFrom = streamPosition;
        validFrom = Long.MAX_VALUE;
        transfer = newTransfer;
    }

    @Nullable
    SlotTransfer transfer() {
        return transfer;
    }

    /** Whether the replica has been sent a whole transfer, and stages new records until it has installed that. */
    boolean isInstalling() {
        return transfer != null && transfer.isSent();
    }

    /** Remembers the key range that the replica already has, so that an interrupted transfer can resume after it. */
    void syncedRange(@Nullable SyncedRange range) {
        syncedRange = range;
    }

    @Nullable
    SyncedRange syncedRange() {
        return syncedRange;
    }

    /**
     * Marks the replica as in sync. It has everything before this stream position, and acknowledgements count from
     * there on.
     */
    void inSyncFrom(long streamPosition) {
        enter(State.IN_SYNC);
        timesSynced++;
        role.followerSynced(this);
        sentFrom = Math.min(sentFrom, streamPosition);
        validFrom = streamPosition;
        syncsBefore = peer.syncs().syncsRequested();
        transfer = null;
    }

    /** Returns a number that changes whenever the replica gets in sync again; 0 while it is not in sync. */
    public int syncPeriod() {
        return isComplete() ? timesSynced : 0;
    }

    /** Whether a refusal of this stream position still matters, because no later transfer has repaired the replica. */
    public boolean isRefusalRelevant(long streamPosition) {
        return receivesRecords() && streamPosition >= sentFrom;
    }

    /**
     * Marks the replica as out of sync after a refusal. Retries back off exponentially, because a replica with a full
     * disk would otherwise get the same transfers all the time.
     */
    public void refused(long now, long pauseNanos) {
        syncedRange = null;
        outOfSync(now + (pauseNanos << Math.min(refusals++, BACKOFF_DOUBLINGS_MAX)));
    }

    /**
     * Whether the replica has again refused the last chunk of a transfer, or a term bump. Returns true at the second
     * refusal, and then less and less often.
     */
    public boolean keepsRefusingSync(long streamPosition) {
        return Integer.bitCount(refusals) == 1
                && (isInstalling() || state == State.IN_SYNC && streamPosition == validFrom);
    }

    /** Stops sending to the replica, and queries it again at the given time. */
    public void outOfSync(long retryAtNanos) {
        enter(State.OUT_OF_SYNC);
        addToOutOfSyncList();
        validFrom = Long.MAX_VALUE;
        sentFrom = Long.MAX_VALUE;
        transfer = null;
        matchSequence = -1;
        retryAt = retryAtNanos;
    }

    /**
     * Marks the replica's rows as different from this node's. It stays out of sync until a transfer has replaced them,
     * whatever it reports.
     */
    public void markDiverged() {
        diverged = true;
        outOfSync(0);
    }

    public boolean diverged() {
        return diverged;
    }

    /** Returns the time before which another request would only get the same refusal. */
    long retryAt() {
        return retryAt;
    }

    /** Handles an acknowledgement of a stream position that carried this sequence of the slot. */
    public void acknowledged(long streamPosition, long sequence) {
        if (streamPosition >= validFrom && state == State.IN_SYNC || countsWithoutSync()) {
            diverged = false;
            recordMatch(sequence);
        }
    }

    /** Records that the replica has everything up to this sequence, like the match index of Raft. */
    void recordMatch(long sequence) {
        refusals = 0;
        syncedRange = null;
        if (matchSequence < 0 && !isVoter()) {
            peer.syncs().markNeeded();
        }
        matchSequence = Math.max(matchSequence, sequence);
        countMatch();
    }

    void countMatch() {
        if (inGroup == null || inGroup.counts()) {
            role.replicatedThrough(this, matchSequence);
        }
    }

    /** Whether the replica's data survives a power failure. A learner must first have fsynced its transfer. */
    public boolean isOnDisk() {
        return isVoter() || peer.syncs().hasSyncedSince(syncsBefore);
    }

    /**
     * Whether the replica has fsynced the state with which this term started. If that is unknown, this call requests a
     * sync.
     */
    boolean hasTermOnDisk() {
        if (!isVoter() || state != State.IN_SYNC) {
            return false;
        }
        boolean covered = peer.syncs().hasSyncedSince(syncsBefore);
        if (!covered) {
            peer.syncs().markNeeded();
            peer.syncs().requestIfNeeded();
        }
        return covered;
    }

    /** Whether the replica has every write of this term, as far as this node knows. */
    public boolean isCaughtUp() {
        return matchSequence() >= role.lastSequence();
    }

    /** Returns the highest sequence of this term that the replica is known to have in sync; -1 for none. */
    public long matchSequence() {
        return countsWithGroup()
                ? Math.max(matchSequence, role.matchSequence(index))
                : matchSequence;
    }
}
