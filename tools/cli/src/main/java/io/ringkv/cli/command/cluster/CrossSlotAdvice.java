package io.ringkv.cli.command.cluster;

import io.ringkv.cli.command.invocation.CommonOptions;
import io.ringkv.model.settings.CrossSlot;
import io.ringkv.protocol.Request;
import io.ringkv.protocol.Verb;

/** Tells an operator who copies data that its applications will get other guarantees from the target. */
public final class CrossSlotAdvice {
    private CrossSlotAdvice() {}

    public static void forSingleRedis(CommonOptions options) {
        try (ClusterClient target = ClusterClient.of(options)) {
            printIfDifferent(
                    options,
                    target,
                    CrossSlot.STRICT,
                    "programs written for a single Redis expect");
        }
    }

    public static void forBackup(CommonOptions options, ClusterClient target, CrossSlot ofSource) {
        printIfDifferent(options, target, ofSource, "the backup is of a cluster with");
    }

    /** An older target reports no setting, and cannot change it either. */
    private static void printIfDifferent(
            CommonOptions options, ClusterClient target, CrossSlot expected, String subject) {
        String reported = target.send(Request.of(Verb.STATUS)).field("cross-slot");
        CrossSlot actual = CrossSlot.reportedAs(reported);
        if (reported != null && actual != expected) {
            options.printMessage(subject + " cross-slot " + expected + ", but this cluster is "
                    + actual + ": " + actual.meaning()
                    + ". To change that: kv config set cross-slot " + expected);
        }
    }
}
