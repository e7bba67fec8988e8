package io.ringkv.node.core.service.blocking;

import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.node.core.request.model.LastCommits;
import io.ringkv.node.core.request.pending.Operation;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.record.Version;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Keeps a round of attempts, one for each key of a blocking command, from seeing half of a transaction (rule X10). One
 * that this node knew of before the round is seen whole. So a later slot gives nothing if it, or a slot before it, has a
 * newer one.
 */
final class RoundCheck {
    /** After this many conflicts in a row, the command runs as a transaction, which cannot conflict. */
    private static final int CONFLICTS_MAX = 2;

    private final LastCommits commits;
    private final int[] slots;
    private final @Nullable Version[] knownBefore;

    /** The keys from this one on are only probed, and a transaction takes from them. */
    private final int firstProbed;

    private boolean mayBeTorn;
    private int conflicts;

    /** @param directMax how many of the first keys may give their data without a transaction */
    RoundCheck(LastCommits commits, int[] slots, int directMax) {
        this.commits = commits;
        this.slots = slots;
        this.knownBefore = new Version[slots.length];
        // Two keys of one slot can change together without a cross-slot transaction.
        Set<Integer> distinct = new LinkedHashSet<>();
        int count = 0;
        while (count < directMax && distinct.add(slots[count])) {
            count++;
        }
        this.firstProbed = count;
    }

    /** Returns the last transaction that the attempt for a key expects; null if it must take nothing. The first key starts a round. */
    @Nullable
    Version beginAttempt(int index) {
        if (index == 0) {
            mayBeTorn = false;
            for (int i = 1; i < firstProbed; i++) {
                knownBefore[i] = commits.of(slots[i]);
            }
        }
        return mayBeTorn ? null : knownBefore[index];
    }

    /** Whether the attempt for a key depends on that transaction at all. */
    boolean isConditional(int index) {
        return index > 0 || firstProbed == 0;
    }

    /** On the primary: whether the attempt has no condition, or names the slot's last transaction. */
    static boolean holds(Operation attempt, PrimaryRole role) {
        return !attempt.request().route().reportsLastCommit()
                || role.lastCommit().equals(attempt.waiter().since());
    }

    void observe(int index, Reply reply) {
        Version reported = commits.learn(slots[index], reply);
        mayBeTorn |= reported != null && !reported.equals(knownBefore[index]);
    }

    boolean mayBeTorn() {
        return mayBeTorn;
    }

    /** Counts a conflict at this key, and returns whether the next attempt must be a transaction. */
    boolean needsTransactionAfterConflict(int index) {
        return ++conflicts >= CONFLICTS_MAX || index >= firstProbed;
    }

    void resetConflicts() {
        conflicts = 0;
    }
}
