package io.ringkv.node.core.replication.scrub;

import io.ringkv.protocol.Reply;

/**
 * The results of a scrub so far. The first release of {@code kv} knows only the slots of database 0, so databases 1–15
 * are counted separately.
 *
 * @param slots the number of slots to check, including those of databases 1–15
 * @param databases how many of these slots belong to databases 1–15
 */
record ScrubTally(long number, int slots, int databases, CheckTally checks) {
    boolean allMatch() {
        return checks.repaired() == 0 && checks.notComparable() == 0;
    }

    Reply addedTo(Reply reply) {
        return reply.with("sweep", number)
                .with("slots", slots - databases)
                .with("checked", checks.checked())
                .with("databases", databases)
                .with("databases-checked", checks.databases())
                .with("match", checks.match())
                .with("repaired", checks.repaired())
                .with("not-comparable", checks.notComparable())
                .with("rows", checks.rows());
    }

    @Override
    public String toString() {
        return "sweep " + number + ": " + (checks.checked() + checks.databases()) + " of " + slots
                + " slots, "
                + checks.match() + " replicas match, " + checks.repaired() + " repaired, "
                + checks.notComparable() + " not comparable";
    }
}
