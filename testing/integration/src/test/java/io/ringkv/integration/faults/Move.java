package io.ringkv.integration.faults;

import io.ringkv.integration.harness.Await;
import io.ringkv.integration.harness.RealCluster;
import io.ringkv.integration.harness.RealServer;
import io.ringkv.protocol.Item;

import java.time.Duration;

/**
 * Waits for the phases of a slot migration from one node to another. Many slots move at once, so some are in each
 * phase.
 */
record Move(RealCluster cluster, RealServer source, RealServer target) {
    private static final Duration TIMEOUT = Duration.ofSeconds(240);

    @FunctionalInterface
    private interface Count {
        long now() throws Exception;
    }

    /** Waits until the target is a learner of some slots, and the source is sending data. */
    void awaitTransfers() {
        Await.until("learners on " + target.name(), TIMEOUT, () -> {
            Item targetStatus = cluster.rebalanceStatusOf(target);
            return targetStatus.longField("needed", 0) > targetStatus.longField("slots", 0);
        });
        awaitGrowth(
                "transferred bytes from " + source.name(), () -> source.stat("copy-bytes-sent"));
    }

    /** Waits until some slots have started a term whose replica set includes the target. */
    void awaitNewReplicaSet() {
        awaitGrowth(
                "slots of " + target.name(),
                () -> cluster.rebalanceStatusOf(target).longField("slots", 0));
    }

    /** Waits until the source still stores slots that have moved away. */
    void awaitStaleSlots() {
        Await.until(
                "stale slots on " + source.name(),
                TIMEOUT,
                () -> source.stat("slots-held")
                        > cluster.rebalanceStatusOf(source).longField("needed", 0));
    }

    /** Waits until the count exceeds the lowest value seen so far, because a restarted node counts from zero again. */
    private static void awaitGrowth(String what, Count count) {
        long[] minimum = {Long.MAX_VALUE};
        Await.until("more " + what, TIMEOUT, () -> {
            long now = count.now();
            minimum[0] = Math.min(minimum[0], now);
            return now > minimum[0];
        });
    }
}
