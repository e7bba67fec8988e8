package io.ringkv.node.core.replication.scrub;

import io.ringkv.node.core.replication.primary.CatchUp;
import io.ringkv.node.core.replication.primary.Follower;
import io.ringkv.node.core.storage.slot.SlotScan;
import io.ringkv.node.port.Journal;
import io.ringkv.node.port.NodeDisk;
import io.ringkv.node.port.StoreException;

/**
 * Reacts to digest mismatches, whichever check found them. A differing replica is marked out of sync and gets a slot
 * transfer that replaces its rows (rule T8). A node whose own rows differ from what it wrote repairs no replicas. It
 * exits, and restarts with a suspect store that must be resynced.
 */
final class MismatchHandler {
    private final CatchUp catchUp;
    private final NodeDisk disk;
    private final Journal journal;
    private boolean localRowsCorrupt;
    private long mismatchCount;

    MismatchHandler(CatchUp catchUp, NodeDisk disk, Journal journal) {
        this.catchUp = catchUp;
        this.disk = disk;
        this.journal = journal;
    }

    /** Returns the number of replicas whose rows differed from this node's since the process started. */
    long mismatchCount() {
        return mismatchCount;
    }

    /** Whether this node's own rows are wrong. No replica is compared with them any more. */
    boolean localRowsCorrupt() {
        return localRowsCorrupt;
    }

    /**
     * Handles a replica with different rows. Two checks of one slot may find the same difference, and one transfer is
     * enough.
     */
    void onReplicaMismatch(Follower follower) {
        if (follower.diverged() && follower.state() != Follower.State.IN_SYNC) {
            return;
        }
        journal.event("slot " + follower.role().slot().number() + " on "
                + follower.voter().node()
                + " differs from the rows on this node's disk; a slot transfer replaces it");
        follower.markDiverged();
        mismatchCount++;
        catchUp.recheckSoon();
    }

    /** Handles wrong rows on this node's own disk. They must not be transferred to other replicas. */
    void onLocalMismatch(SlotScan own) {
        localRowsCorrupt = true;
        disk.markSuspectAndExit(
                new StoreException(
                        StoreException.Kind.CORRUPT,
                        "the rows of slot " + own.expected().slot()
                                + " on this disk are not those that were"
                                + " written here up to "
                                + own.expected().syncedTerm() + "."
                                + own.expected().position()
                                + ": their digest is "
                                + Long.toHexString(own.report().digest()) + ", not "
                                + Long.toHexString(own.expected().digest())
                                + "; check this disk, then start the node again: it keeps its data, and is excluded from quorums until it has been brought in sync"));
    }
}
