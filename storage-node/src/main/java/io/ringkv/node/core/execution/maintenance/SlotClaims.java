package io.ringkv.node.core.execution.maintenance;

import io.ringkv.node.core.config.NodeBounds;
import io.ringkv.node.core.execution.write.WritePath;
import io.ringkv.node.core.replication.primary.PrimaryRole;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Queues maintenance for slots that long operations and transactions lock. They follow each other without a pause, so it would
 * never find such a slot unlocked. A claimed slot goes to maintenance before its waiting requests. Maintenance then owes
 * work for the rows that were written meanwhile, and keeps the slot locked until that is done or nothing is left.
 */
final class SlotClaims {
    /** Enough to read a row twice, delete it and purge its tombstone. */
    private static final int WORK_PER_ROW = 4;

    private static final class Claim {
        /** The work that is owed is this much less than that for all rows of the term. */
        long credit;

        /** Whether the last turn has kept requests waiting. A transaction may have reserved the slot ahead of them. */
        boolean mustYield;

        boolean isDelaying;

        /** Whether the slot was found locked since the last tick. */
        boolean isRenewed;

        Claim(PrimaryRole role) {
            credit = WORK_PER_ROW * role.lastSequence();
        }

        long debt(PrimaryRole role) {
            return WORK_PER_ROW * role.lastSequence() - credit;
        }
    }

    private final WritePath writes;
    private final long backlogBytesMax;
    private final Map<PrimaryRole, Claim> claims = new LinkedHashMap<>();
    private final Set<PrimaryRole> waiting = new LinkedHashSet<>();

    /** The slots that maintenance has locked. */
    private final Set<PrimaryRole> held = new LinkedHashSet<>();

    private long delays;

    SlotClaims(WritePath writes, NodeBounds bounds) {
        this.writes = writes;
        this.backlogBytesMax = bounds.peerBacklogBytes() / 4;
    }

    private static boolean serves(PrimaryRole role) {
        return role.active() && !role.switchingTerm() && !role.hasEnded();
    }

    /** Whether another operation has the slot. It may have staged pages, which must not be collected yet (rule C2). */
    boolean isLocked(PrimaryRole role) {
        return writes.isLocked(role) && !held.contains(role);
    }

    boolean isAvailable(PrimaryRole role) {
        return serves(role) && !isLocked(role);
    }

    /** Returns whether the slot is available and its replicas keep up. Claims it if it is locked. */
    boolean mayWriteOrClaim(PrimaryRole role) {
        if (isLocked(role)) {
            claim(role);
        }
        return isAvailable(role) && role.followersKeepUp(backlogBytesMax);
    }

    void claim(PrimaryRole role) {
        claims.computeIfAbsent(role, Claim::new).isRenewed = true;
        waiting.add(role);
    }

    /** Accounts for a step that has appended some records. Those cause no debt. */
    void worked(PrimaryRole role, int rows, long records) {
        Claim claim = claims.isEmpty() ? null : claims.get(role);
        if (claim != null) {
            claim.credit += Math.min(claim.debt(role), rows + WORK_PER_ROW * records);
        }
    }

    /** Returns the claimed slots that have been unlocked, in the order of their claims. */
    List<PrimaryRole> unlocked() {
        return waiting.isEmpty()
                ? List.of()
                : waiting.stream().filter(this::isAvailable).toList();
    }

    /** Locks a slot for the turn of maintenance. */
    void hold(PrimaryRole role) {
        waiting.remove(role);
        held.add(role);
        writes.maintenanceLocks.set(role.slotNumber());
    }

    boolean holdsAny() {
        return !held.isEmpty();
    }

    List<PrimaryRole> held() {
        return List.copyOf(held);
    }

    /**
     * Unlocks a held slot, unless work is still owed.
     *
     * @param canContinue whether the last turn has done work, and left some
     */
    void releaseUnlessOwed(PrimaryRole role, boolean canContinue) {
        Claim claim = claims.computeIfAbsent(role, Claim::new);
        if (canContinue && !claim.mustYield && claim.debt(role) > 0) {
            delays += claim.isDelaying ? 0 : 1;
            claim.isDelaying = true;
            return;
        }
        claim.mustYield = claim.isDelaying;
        claim.isDelaying = false;
        held.remove(role);
        writes.maintenanceLocks.clear(role.slotNumber());
    }

    /** Drops the claims that were not renewed. Writes to a slot that is not locked pay for their work in their own turn. */
    void tick() {
        waiting.removeIf(PrimaryRole::hasEnded);
        claims.entrySet()
                .removeIf(claim -> !claim.getValue().isRenewed
                        && !held.contains(claim.getKey())
                        && !waiting.contains(claim.getKey()));
        claims.forEach(
                (role, claim) -> claim.isRenewed = held.contains(role) || waiting.contains(role));
    }

    /** Returns how often requests had to wait for more than one turn. */
    long delays() {
        return delays;
    }
}
