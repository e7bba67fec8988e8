package io.ringkv.node.core.replication.scrub;

import io.ringkv.node.core.config.StatsSource;
import io.ringkv.node.core.replication.primary.RoleTable;
import io.ringkv.node.core.storage.rows.Rows;
import io.ringkv.protocol.Reply;

import org.jspecify.annotations.Nullable;

/**
 * Checks the slots of reads at level {@code all} earlier than the scrub would, and counts the results. The reads do not
 * wait for the check. However many such reads there are, it takes no more steps in a tick than a background scrub.
 */
final class ReadRepair implements SlotChecks.CheckSource, StatsSource {
    private static final String MATCH = "read-match";
    private static final String REPAIRED = "read-repaired";
    private static final String NOT_COMPARABLE = "read-not-comparable";

    private final RoleTable roles;
    private final ReadRepairQueue queue;
    private final SlotChecks checks;

    ReadRepair(RoleTable roles, ReadRepairQueue queue, Rows rows, MismatchHandler mismatches) {
        this.roles = roles;
        this.queue = queue;
        this.checks = new SlotChecks(rows, mismatches, this);
    }

    void tick(long now) {
        checks.tick(now, SlotChecks.BACKGROUND_STEPS_PER_TICK);
    }

    @Override
    public @Nullable SlotCheck next(long now) {
        Integer slot = queue.take(now);
        return slot == null ? null : new SlotCheck(roles, slot);
    }

    @Override
    public void onFinished(long now, SlotCheck check) {
        queue.finished(now, check.slot());
    }

    @Override
    public Reply addStats(Reply stats) {
        CheckTally tally = checks.tally();
        return stats.withItem(StatsSource.count(MATCH, tally.match()))
                .withItem(StatsSource.count(REPAIRED, tally.repaired()))
                .withItem(StatsSource.count(NOT_COMPARABLE, tally.notComparable()));
    }

    /** Returns the reply with the results since the process started. */
    Reply addedTo(Reply reply) {
        CheckTally tally = checks.tally();
        return reply.with(MATCH, Long.toString(tally.match()))
                .with(REPAIRED, Long.toString(tally.repaired()))
                .with(NOT_COMPARABLE, Long.toString(tally.notComparable()));
    }
}
