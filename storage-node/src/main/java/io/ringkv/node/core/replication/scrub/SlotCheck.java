package io.ringkv.node.core.replication.scrub;

import io.ringkv.hashing.Slots;
import io.ringkv.node.core.config.Rule;
import io.ringkv.node.core.replication.primary.Follower;
import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.node.core.storage.slot.SlotReport;
import io.ringkv.node.core.storage.slot.SlotScan;
import io.ringkv.protocol.view.Disk;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A comparison of one slot on its primary with each of its replicas. It finishes when there is a result for each of
 * them, or after a timeout. A replica that could not be compared never counts as a match (rule B2).
 */
final class SlotCheck {
    private enum Outcome {
        MATCH,
        /** The replica differs and will get a slot transfer that replaces its rows. */
        DIFFERS,
        REPAIRED
    }

    private static final long RETRY_NANOS = 500_000_000L;
    private static final long TIMEOUT_NANOS = 5_000_000_000L;
    /** The longer timeout leaves time for a slot transfer. */
    private static final long REPAIR_TIMEOUT_NANOS = 120_000_000_000L;

    private final RoleTable roles;
    private final int slot;
    private final Map<Disk, Outcome> outcomes = new LinkedHashMap<>(4);
    private @Nullable PrimaryRole role;
    private @Nullable SlotScan scan;
    private long retryAt;
    private long deadline = Long.MAX_VALUE;

    SlotCheck(RoleTable roles, int slot) {
        this.roles = roles;
        this.slot = slot;
    }

    int slot() {
        return slot;
    }

    /**
     * Starts an attempt at the slot's current log position. Returns the followers to query now. The scan of this node's
     * own rows, if one is needed, belongs to the same position.
     */
    List<Follower> begin(long now, Rows rows) {
        retryAt = now + RETRY_NANOS;
        deadline = Math.min(deadline, now + TIMEOUT_NANOS);
        scan = null;
        List<Follower> toQuery = new ArrayList<>(2);
        PrimaryRole current = roles.of(slot);
        if (current != role) {
            role = current;
            outcomes.clear();
        }
        if (current == null || !current.active()) {
            return toQuery;
        }
        boolean isFirst = outcomes.isEmpty();
        for (Follower follower : current.followers()) {
            Outcome known = outcomes.get(follower.voter());
            if (known == Outcome.DIFFERS && !follower.diverged()) {
                outcomes.put(follower.voter(), Outcome.REPAIRED);
            } else if (known == null && isInSync(follower)) {
                toQuery.add(follower);
            }
        }
        if (isFirst || !toQuery.isEmpty()) {
            scan = new SlotScan(rows, current.slot());
        }
        return toQuery;
    }

    private static boolean isInSync(Follower follower) {
        return follower.state() == Follower.State.IN_SYNC && follower.reachable();
    }

    /** Returns the time of the next attempt. */
    long retryAt() {
        return retryAt;
    }

    /** Returns the scan of this node's own rows from the last {@link #begin}; null if there was nothing to compare. */
    @Nullable
    SlotScan scan() {
        return scan;
    }

    /**
     * Compares a follower's report. Both sides must be at the same position of the same term.
     *
     * @param report null if the follower has not replied
     * @return true if the follower differs and must be brought in sync again
     */
    boolean compare(long now, Follower follower, @Nullable SlotReport report) {
        SlotScan localScan = scan;
        boolean roleUnchanged = follower.role() == role && roles.of(slot) == role;
        if (!roleUnchanged || localScan == null || report == null) {
            return false;
        }
        boolean requireSamePosition = follower.role().rules().isEnabled(Rule.B2);
        SlotReport own = requireSamePosition
                ? localScan.report()
                : follower.role().slot().report();
        if (requireSamePosition && !isAtSamePosition(report, own)) {
            return false;
        }
        boolean differs = report.digest() != own.digest();
        outcomes.put(follower.voter(), differs ? Outcome.DIFFERS : Outcome.MATCH);
        if (differs) {
            deadline = now + REPAIR_TIMEOUT_NANOS;
        }
        return differs;
    }

    private static boolean isAtSamePosition(SlotReport report, SlotReport other) {
        return report.syncedTerm() == other.syncedTerm()
                && report.position() == other.position()
                && !report.transferring()
                && !other.transferring()
                && !report.suspect();
    }

    /** Whether there is a result for each voter, or the check has timed out. */
    boolean isFinished(long now) {
        return now >= deadline || isServedHere() && unresolvedVoters() == 0;
    }

    private boolean isServedHere() {
        return role != null && role.active() && roles.of(slot) == role;
    }

    private int unresolvedVoters() {
        int unresolved = 0;
        if (role != null) {
            for (Follower follower : role.followers()) {
                Outcome known = outcomes.get(follower.voter());
                boolean isUnresolved =
                        known == null ? follower.isVoter() : known == Outcome.DIFFERS;
                unresolved += isUnresolved ? 1 : 0;
            }
        }
        return unresolved;
    }

    /** Adds the results of a finished check. A slot whose role has moved away counts as not comparable. */
    void addTo(CheckTally tally) {
        if (Slots.databaseOf(slot) == 0) {
            tally.slots++;
        } else {
            tally.databases++;
        }
        tally.match += Collections.frequency(outcomes.values(), Outcome.MATCH);
        tally.repaired += Collections.frequency(outcomes.values(), Outcome.REPAIRED);
        tally.notComparable += isServedHere() ? unresolvedVoters() : 1;
    }
}
