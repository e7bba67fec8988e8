package io.ringkv.node.core.service.blocking;

import io.ringkv.node.core.replication.primary.PrimaryRole;
import io.ringkv.protocol.Option;
import io.ringkv.protocol.Reply;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.record.Version;
import io.ringkv.redis.session.LastCommits;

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

    /** @param takesFromAll whether the command changes several keys, so that a round cannot be repeated */
    RoundCheck(LastCommits commits, int[] slots, boolean takesFromAll) {
        this.commits = commits;
        this.slots = slots;
        this.knownBefore = new Version[slots.length];
        // Two keys of one slot can change together without a cross-slot transaction.
        Set<Integer> distinct = new LinkedHashSet<>();
        int count = 0;
        while (!takesFromAll && count < slots.length && distinct.add(slots[count])) {
            count++;
        }
        this.firstProbed = count;
    }

    /** Adds its condition to the attempt for a key. That for the first key starts a round. */
    void addCondition(int index, Request.Builder attempt) {
        if (index == 0) {
            mayBeTorn = false;
            for (int i = 1; i < firstProbed; i++) {
                knownBefore[i] = commits.of(slots[i]);
            }
        }
        if (index > 0 || firstProbed == 0) {
            attempt.option(Option.LAST_COMMIT);
        }
        Version known = knownBefore[index];
        if (known != null && !mayBeTorn) {
            attempt.option(Option.SINCE, known.toString());
        }
    }

    /** On the primary: whether the attempt has no condition, or names the slot's last transaction. */
    static boolean holds(Request attempt, PrimaryRole role) {
        return !attempt.has(Option.LAST_COMMIT)
                || role.lastCommit().toString().equals(attempt.option(Option.SINCE));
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
